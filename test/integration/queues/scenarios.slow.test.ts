import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, test } from 'vitest';
import * as scenarios from '../../kit/queues/scenarios.ts';
import { sdkWorker } from '../../kit/queues/workers.ts';

let cluster: TestCluster;
let stage: scenarios.Stage;

function useCluster(brokers: number, settings: Record<string, number> = {}): void {
  beforeAll(async () => {
    cluster = await startCluster({ brokers, settings: { 'offsets.topic.num.partitions': 1, ...settings } });
    const { bootstrap } = cluster;
    stage = {
      bootstrap,
      client: await cluster.client(),
      kill: (id) => cluster.kill(id),
      start: (id) => cluster.restart(id),
    };
  });
  afterAll(() => cluster.stop());
}

describe('when jobs and workers fail', { concurrent: true }, () => {
  useCluster(1, { 'group.consumer.stream.grace.ms': 200 });
  test('a slow record holds up no other, and keeps its lock', () =>
    scenarios.slowRecord(stage, { records: 5000, lockMs: 4000 }));
  test("a killed worker's record goes to another", () => scenarios.killedWorker(stage, sdkWorker(1)));
  test('only the record that kills its worker becomes a dead letter', () =>
    scenarios.poisonRecord(stage, { records: 60, maxAttempts: 4 }));
  test('failed records wait for a deleted dead-letter topic', () =>
    scenarios.missingDeadLetterTopic(stage, { records: 20, goneMs: 0 }));
});

describe('when nodes fail', () => {
  useCluster(3);
  test('running jobs survive the loss of the leader and of the coordinator', () =>
    scenarios.failovers(stage, { jobs: 10, jobMs: 0 }));
  test('no record is lost, and no confirmed one comes again', () =>
    scenarios.kills(stage, { records: 1500, kills: 3, workers: [sdkWorker(16, 5)] }));
  test('a delay survives a restart of all nodes', () =>
    scenarios.delayedRecords(stage, { records: 100, delayMs: 4000 }));
});
