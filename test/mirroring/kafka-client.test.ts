import { Secret } from '@moldau/core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openKafkaClient } from '../../packages/cli/src/client/open-kafka-client.ts';
import { type ApacheKafka, KAFKA_USER, kafkaVersions, startKafka } from '../kit/clusters/apache-kafka.ts';
import { securedClientSuite } from '../kit/mirroring/secured-client-suite.ts';

/** The client authenticates again in the last fifth of a session, which must outlast a pause on a busy machine. */
const SESSION_MS = 20_000;

describe.each(kafkaVersions)('the Kafka protocol client against Apache Kafka %s', (version) => {
  let kafka: ApacheKafka;

  beforeAll(async () => {
    kafka = await startKafka({ version, secured: true, settings: { 'connections.max.reauth.ms': SESSION_MS } });
  });

  afterAll(() => kafka?.stop());

  securedClientSuite(() => kafka);

  it('keeps one connection beyond the lifetime of its SASL session', async () => {
    const sasl = {
      mechanism: 'SCRAM-SHA-512',
      username: KAFKA_USER.username,
      password: new Secret(KAFKA_USER.password),
    } as const;
    const client = openKafkaClient({ bootstrapServers: [], sasl });
    try {
      const connection = await client.connect(kafka.addressOf('SASL_PLAINTEXT'));
      for (const end = performance.now() + 1.2 * SESSION_MS; performance.now() < end; await client.sleep(200))
        expect((await connection.request('metadata', { topics: [] })).brokers).toHaveLength(1);
    } finally {
      client.close();
    }
  });

  it('does not create a topic by describing it', async () => {
    const client = openKafkaClient({ bootstrapServers: [kafka.bootstrap] });
    try {
      await client.metadata(['missing']);
      // The controller handles requests in order, so a topic from the first request would exist after the second.
      const topics = [{ name: 'later', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
      await client.request('createTopics', { topics, timeoutMs: 30_000 });
      await expect.poll(async () => [...(await client.metadata(null)).topics.keys()]).toEqual(['later']);
    } finally {
      client.close();
    }
  });
});
