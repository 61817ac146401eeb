// A queue on a topic whose records are only in the object store.

import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Job } from '@moldau/client';
import { WAIT } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { lagOf } from '../../kit/queues/scenarios.ts';
import { TieredCluster } from '../../kit/tiering/tiered-cluster.ts';
import { until } from '../../kit/until.ts';

test('a queue delivers, retries and dead-letters the records that have left the local disk', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  await using tiered = await TieredCluster.start({
    'remote.log.storage.url': `file://${directory.path}`,
    'offsets.topic.num.partitions': '1',
    'transaction.state.log.num.partitions': '1',
  });
  const { client, cluster } = tiered;
  await tiered.create();
  await client.admin.createQueue({ group: 'mail', topics: ['web'] });
  await tiered.write(['accepted', 'rejected', 'retried']);
  await using producer = client.producer({ transactionalId: 'aborts' });
  const aborted = producer.transaction(async (transaction) => {
    await transaction.send({ topic: 'web', value: 'aborted' });
    throw new Error('abort');
  });
  await expect(aborted).rejects.toThrow('abort');
  await tiered.write(['later']);
  await tiered.offloaded(6);
  expect(await lagOf({ client }, 'mail')).toBe(6);

  const seen: string[] = [];
  async function work(group: string, settle: (job: Job, value: string) => Promise<void>, count: number) {
    await using queue = client.queue({ group, topics: ['web'], signal: AbortSignal.timeout(WAIT.timeout) });
    for await (const job of queue) {
      await settle(job, String(job.record.value));
      if (seen.push(`${job.record.value}#${job.attempt}`) === count) break;
    }
  }
  await work('mail', (job, value) => (value === 'rejected' ? job.reject() : job.ack()), 2);
  await until('the dead letter is written', async () => (await tiered.values('dlq.mail')).length > 0);
  expect(await tiered.values('dlq.mail')).toEqual(['rejected']);

  // The next leader compares the stored end offset with a log that has no local record there.
  await cluster.kill(1);
  await cluster.restart(1);
  await work('mail', (job, value) => (value === 'retried' && job.attempt === 1 ? job.release() : job.ack()), 5);
  expect(seen.splice(0).sort()).toEqual(['accepted#1', 'later#1', 'rejected#1', 'retried#1', 'retried#2']);
  await expect.poll(() => lagOf({ client }, 'mail')).toBe(0);

  for (const [group, reset] of Object.entries({ all: 'earliest', recent: 'by_duration:PT1H' })) {
    await client.admin.alterConfigs({ type: 'group', name: group }, { set: { 'share.auto.offset.reset': reset } });
    await work(group, (job) => job.ack(), 1);
    expect(seen.splice(0)).toEqual(['accepted#1']);
  }
});
