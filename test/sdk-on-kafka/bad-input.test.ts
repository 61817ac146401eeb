import { join } from 'node:path';
import { type ConnectOptions, connect, type MoldauError } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePorts } from '../../packages/testing/src/free-ports.ts';
import { makeAuthority } from '../kit/certificates.ts';
import { type ApacheKafka, startKafka } from '../kit/clusters/apache-kafka.ts';
import { listenerOptions, passwordOptions, startSecuredKafka, unsignedToken } from './secured-kafka.ts';

/** Longer than any test, so an error that comes only with the timeout fails its test. */
const timeoutMs = 3_600_000;
const MOLDAU_ONLY = /moldau (?!topics)|upgrade the brokers|majority of the controllers/;

let kafka: ApacheKafka;
beforeAll(async () => {
  kafka = await startSecuredKafka();
});
afterAll(() => kafka.stop());

const at = (listener: Parameters<typeof listenerOptions>[1]) => listenerOptions(kafka, listener);
const stranger = () => makeAuthority(join(kafka.directory, 'stranger'), 'stranger');
const plain = passwordOptions('PLAIN');

async function failureOf(options: ConnectOptions): Promise<string> {
  const message = await connect({ ...options, timeoutMs }).then(
    (client) => client.close().then(() => 'connected'),
    String,
  );
  expect(message).not.toMatch(MOLDAU_ONLY);
  return message;
}

const cases: Readonly<Record<string, readonly [options: () => ConnectOptions, cause: RegExp]>> = {
  'a controller port': [() => ({ bootstrap: kafka.addressOf('CONTROLLER') }), /is a controller listener/],
  'TLS only at the broker': [() => ({ bootstrap: kafka.addressOf('SASL_SSL') }), /requires TLS.*security\.protocol/],
  'TLS only at the client': [
    () => ({ ...at('SSL'), bootstrap: kafka.bootstrap }),
    /does not use TLS.*security\.protocol/,
  ],
  'SASL only at the broker': [() => ({ bootstrap: kafka.addressOf('SASL_PLAINTEXT') }), /require SASL/],
  'SASL only at a broker with TLS': [() => ({ ...at('SASL_SSL'), securityProtocol: 'SSL' }), /require SASL/],
  'SASL only at the client': [
    () => ({ ...at('SASL_PLAINTEXT'), ...plain, bootstrap: kafka.bootstrap }),
    /does not use SASL/,
  ],
  'a wrong PLAIN password': [() => ({ ...at('SASL_SSL'), ...plain, password: 'other' }), /wrong user name or password/],
  'a wrong SCRAM password': [
    () => ({ ...at('SASL_PLAINTEXT'), ...passwordOptions('SCRAM-SHA-256'), password: 'other' }),
    /wrong user name or password/,
  ],
  'an expired token': [() => ({ ...at('SASL_SSL'), token: unsignedToken(-60_000) }), /token is invalid or has expired/],
  'an untrusted broker': [
    () => ({ ...at('SASL_SSL'), ...plain, sslTruststoreLocation: stranger().file }),
    /is not trusted.*ssl\.truststore\.location/,
  ],
  'a missing client certificate': [() => at('SSL'), /certificate.*ssl\.keystore\.location/],
  'an untrusted client certificate': [
    () => ({ ...at('SSL'), sslKeystoreLocation: stranger().issue({ name: 'app' }).keystore }),
    /certificate.*ssl\.keystore\.location/,
  ],
};

describe.each(['auto', 'kafka'] as const)('with the protocol %s, connect names', (protocol) => {
  test.each(Object.entries(cases))('%s', async (_, [options, cause]) => {
    expect(await failureOf({ ...options(), protocol })).toMatch(cause);
  });

  test('the same cause at several brokers', async () => {
    const secured = [kafka.addressOf('SSL'), kafka.addressOf('SASL_SSL')];
    expect(await failureOf({ bootstrap: secured, protocol })).toMatch(/requires TLS/);
    const bootstrap = [kafka.bootstrap, kafka.addressOf('SASL_PLAINTEXT')];
    expect(await failureOf({ ...at('SSL'), bootstrap, protocol })).toMatch(/does not use TLS/);
  });
});

test('the protocol moldau names the one that Kafka needs', async () => {
  expect(await failureOf({ bootstrap: kafka.bootstrap, protocol: 'moldau' })).toMatch(
    /set protocol to 'auto' or 'kafka'/,
  );
});

test('the protocol kafka rejects a list with Kafka and Moldau', async () => {
  await using moldau = await startCluster({ brokers: 1 });
  for (const bootstrap of [
    [kafka.bootstrap, moldau.bootstrap],
    [moldau.bootstrap, kafka.bootstrap],
  ])
    expect(await failureOf({ bootstrap, protocol: 'kafka' })).toMatch(/belongs to cluster/);
});

describe('a second cluster, which advertises an unreachable address', () => {
  let other: ApacheKafka;
  let advertised: string;
  beforeAll(async () => {
    advertised = `127.0.0.1:${(await freePorts(1))[0]}`;
    other = await startKafka({ settings: { 'advertised.listeners': `PLAINTEXT://${advertised}` } });
  });
  afterAll(() => other.stop());

  test.each(['auto', 'kafka'] as const)('cannot share a bootstrap list with the protocol %s', async (protocol) => {
    const bootstrap = [kafka.bootstrap, other.bootstrap];
    expect(await failureOf({ bootstrap, protocol })).toMatch(/belongs to cluster .*INCONSISTENT_CLUSTER_ID/);
  });

  test.each(['auto', 'kafka'] as const)(
    'is named by a producer and a consumer with the protocol %s',
    async (protocol) => {
      await using client = await connect({ bootstrap: other.bootstrap, protocol });
      const topic = protocol;
      await client.admin.createTopic({ name: topic, partitions: 1 });
      const producer = client.producer();
      producer.send({ topic, value: 'a' }).catch(() => {});
      const consumer = client.consumer({ topics: [topic] });
      consumer.run({ handle() {} }).catch(() => {});
      const stalls = await Promise.all([
        new Promise<MoldauError>((resolve) => producer.once('stalled', resolve)),
        new Promise<MoldauError>((resolve) => consumer.once('stalled', ({ error }) => resolve(error))),
      ]);
      expect(stalls[0].message).toContain(advertised);
      for (const { message } of stalls) expect(message).toContain('advertised.listeners');
      await client.close({ timeoutMs: 0 });
    },
  );
});
