import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import { type ApacheKafka, kafkaVersions, startKafka } from '../kit/apache-kafka.ts';
import { SESSION_MS, securedClientSuite } from '../kit/secured-client-suite.ts';

describe.each(kafkaVersions)('the Kafka protocol client against Apache Kafka %s', (version) => {
  let kafka: ApacheKafka;

  beforeAll(async () => {
    kafka = await startKafka({ version, secured: true, settings: { 'connections.max.reauth.ms': SESSION_MS } });
  });

  afterAll(() => kafka?.stop());

  securedClientSuite(() => kafka);

  it('does not create a topic by describing it', async () => {
    const client = openKafkaClient({ bootstrapServers: [kafka.bootstrap] });
    try {
      await client.metadata(['missing']);
      // The controller handles requests in order, so a topic from the first request would exist after the second.
      const topics = [{ name: 'later', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
      await client.request('createTopics', { topics, timeoutMs: 30_000 });
      await expect
        .poll(async () => [...(await client.metadata(null)).topics.keys()], { timeout: 30_000 })
        .toEqual(['later']);
    } finally {
      client.close();
    }
  });
});
