import type { Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { collectGarbage } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';

test('a timed-out request is garbage-collected while its partition still waits for the high watermark', async () => {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  cluster.broker(2).log.held = true;
  const { manager, partition } = cluster.broker(1);
  const send = () => {
    const buffers = { megabytes: 100 };
    const { topicId, topicName } = partition;
    const batches = encodeBatch({ records: [{ timestamp: 0 as Timestamp, value: Buffer.from('a') }] });
    const partitions = [{ topicId, topicName, partition: 0, batches }];
    manager.append({ acks: -1, timeoutMs: 50, partitions }, 0 as Timestamp, () => void buffers);
    return new WeakRef(buffers);
  };
  const buffers = send();
  cluster.run(100);
  await new Promise(setImmediate);
  collectGarbage();
  expect(buffers.deref()).toBeUndefined();
});
