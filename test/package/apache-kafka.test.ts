// The installed packages against Apache Kafka 4.4.
import { connect } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type ApacheKafka, KAFKA_USER, startKafka } from '../kit/clusters/apache-kafka.ts';
import { copyExample, serveTwoOrders } from './example-service.ts';
import { isFullRun } from './full-run.ts';
import { builds, roundTrip } from './round-trip.ts';
import { sharedProject } from './shared-project.ts';

describe.runIf(isFullRun)('on Apache Kafka', () => {
  const project = sharedProject();
  let kafka: ApacheKafka;
  beforeAll(async () => {
    kafka = await startKafka({ secured: true });
  });
  afterAll(() => kafka?.stop());

  test('the example service runs unchanged, and invoices each order once over a restart', async () => {
    const example = copyExample().project;
    await using registry = await startCluster({ brokers: 1, schemaRegistry: true });
    await serveTwoOrders(example, kafka.bootstrap, registry.schemaRegistryUrl);
    await serveTwoOrders(example, kafka.bootstrap, registry.schemaRegistryUrl);
    await using client = await connect({ bootstrap: kafka.bootstrap });
    expect(client.protocol).toBe('kafka');
    expect(await client.admin.groupOffsets('invoicing')).toMatchObject([{ offset: 4 }]);
    const centsIn = async (topic: string) => {
      const consumer = client.consumer({ topics: [topic], from: 'beginning' });
      const cents: number[] = [];
      while (consumer.lag() !== 0)
        for (const { value } of await consumer.poll({ timeoutMs: 100 }))
          cents.push(JSON.parse(value!.toString('utf8', 5)).cents);
      return cents;
    };
    expect(await centsIn('invoices')).toEqual([500_000, 500, 500_000, 500]);
    expect(await centsIn('invoices.failed')).toEqual([500_000, 500_000]);
  });

  // In CommonJS, the keys, the password and the errors pass between two copies of `core`.
  test.each(builds)(
    'TLS, SASL and host names work, and their failures are MoldauErrors: %s of %s',
    async (...build) => {
      const named = (listener: 'SSL' | 'SASL_SSL') => kafka.addressOf(listener).replace('127.0.0.1', 'localhost');
      const trust = { sslTruststoreType: 'PEM', sslTruststoreLocation: kafka.authority.file } as const;
      const { keystore } = kafka.authority.issue({ name: 'shop' });
      const mutual = {
        bootstrap: named('SSL'),
        securityProtocol: 'SSL',
        sslKeystoreType: 'PEM',
        sslKeystoreLocation: keystore,
      } as const;
      const sasl = {
        bootstrap: named('SASL_SSL'),
        securityProtocol: 'SASL_SSL',
        saslMechanism: 'SCRAM-SHA-512',
        ...trust,
        ...KAFKA_USER,
      } as const;
      for (const options of [{ ...mutual, ...trust }, sasl])
        expect(await roundTrip(project, build, options)).toMatchObject({ protocol: 'kafka', value: 'drop' });
      const rejected = await roundTrip(project, build, { ...sasl, password: 'not-the-password' });
      expect(rejected).toMatchObject({ error: 'SASL_AUTHENTICATION_FAILED' });
      expect(rejected.message).not.toContain('not-the-password');
      expect(await roundTrip(project, build, { ...mutual, protocol: 'kafka' })).toMatchObject({
        error: 'INVALID_CONFIG',
        message: expect.stringContaining('ssl.truststore'),
      });
    },
  );
});
