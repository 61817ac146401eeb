import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { startReady } from '../../kit/configured-nodes.ts';
import { inSync } from '../../kit/replica-bytes.ts';
import { until } from '../../kit/until.ts';
import { type Row, secondsOf, type TieredBench, WAIT_MS } from './tiered-bench.ts';

const THREE = [
  [1, 2, 3],
  [2, 3, 1],
  [3, 1, 2],
];
const SLOW = { timeoutMs: WAIT_MS };

/** Runs `fault` while a producer writes to the topic at 5 MB/s. */
async function underLoad(bench: TieredBench, topic: string, fault: () => Promise<unknown>): Promise<void> {
  let isOver = false;
  const end = () => {
    isOver = true;
  };
  await Promise.all([bench.write(topic, 5e6 * Math.min(1, 4 * bench.scale), () => isOver), fault().finally(end)]);
}

/** A node restarts during each outage, and a consumer of the history waits for its end. */
export async function outages(bench: TieredBench): Promise<Row[]> {
  const { server } = bench;
  const kinds = [
    ['stopped', () => server.stop(), () => server.start()],
    ['frozen', () => server.signal('SIGSTOP'), () => server.signal('SIGCONT')],
  ] as const;
  const rows: Row[] = [];
  await bench.create('steady', THREE);
  for (const [name, begin, end] of kinds) {
    await begin();
    const reading = bench.verify('history');
    await underLoad(bench, 'steady', async () => {
      const outage = sleep(120_000 * bench.scale);
      await bench.nodes[0]!.end('SIGINT');
      await startReady(bench.nodes[0]!);
      await Promise.all([inSync(bench.client, 'steady'), outage]);
    });
    await end();
    rows.push([
      `The backlog is gone after the store was ${name}`,
      await secondsOf(() => bench.settled('steady')),
      '90 s',
    ]);
    await reading;
  }
  await bench.verify('steady');
  return rows;
}

export async function leaderFailures(bench: TieredBench): Promise<Row[]> {
  const { admin } = bench.client;
  const rounds = Math.max(2, Math.round(20 * bench.scale));
  await bench.create('shaken', THREE);
  await underLoad(bench, 'shaken', async () => {
    for (let round = 0; round < rounds; round++) {
      const due = await until(
        'an upload is due',
        async () => (await bench.describe('shaken')).find(({ remote }) => remote?.lagBytes),
        WAIT_MS,
        10,
      );
      const { topics } = await admin.metadata({ topics: ['shaken'] });
      const node = bench.nodes[topics[0]!.partitions[due.partition]!.leader - 1]!;
      if (round % 2 === 0) await node.end().then(() => startReady(node));
      else {
        process.kill(node.pid, 'SIGSTOP');
        await sleep(8000).finally(() => process.kill(node.pid, 'SIGCONT'));
      }
      await inSync(bench.client, 'shaken');
    }
  });
  await bench.settled('shaken');
  await bench.verify('shaken');
  const isClean = async () =>
    (await admin.storage.check({ ...SLOW, topics: ['shaken'], full: true })).every(
      ({ problems }) => problems.length === 0,
    );
  const swept = await secondsOf(() => until('the store has no orphan and no hole', isClean, WAIT_MS, 2000));
  const { remoteId } = (await admin.storage.status()).topics.find(({ name }) => name === 'shaken')!;
  await admin.deleteTopics(['shaken']);
  const isGone = async () => (await admin.storage.list(SLOW)).every((topic) => topic.remoteId !== remoteId);
  return [
    [`No orphan is left after ${rounds} kills and pauses of leaders`, swept, 'after a sweep'],
    [
      'The prefix of a deleted topic is empty',
      await secondsOf(() => until('it is empty', isGone, WAIT_MS, 500)),
      '60 s',
    ],
  ];
}

export async function restore(bench: TieredBench): Promise<Row[]> {
  const ends = (await bench.describe('history')).map(({ remote }) => remote!.endOffset);
  await bench.startEmpty();
  const { admin } = bench.client;
  const seconds = await secondsOf(async () => {
    for (const { remoteId, name } of await admin.storage.list(SLOW))
      if (name !== '') await admin.storage.restore(remoteId, { ...SLOW, takeOver: true });
    await using producer = bench.client.producer();
    await producer.send({ topic: 'steady', value: 'new' });
  });
  await bench.verify('history', ends);
  await using producer = bench.client.producer();
  for (const [partition, end] of ends.entries())
    assert.equal((await producer.send({ topic: 'history', partition, value: 'new' })).offset, end);
  return [['An empty cluster restores all topics and accepts a record', seconds, '30 s']];
}
