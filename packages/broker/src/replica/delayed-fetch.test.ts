import type { IoError, Offset, TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { Agenda } from './agenda.ts';
import { Audience } from './audience.ts';
import { DelayedFetch, type FetchAnswer } from './delayed-fetch.ts';
import type { Partition } from './partition.ts';

const TOPIC = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const BATCH = Buffer.alloc(1000);

/** Partitions of a broker whose memory holds only one batch, the one loaded last. */
function crowd(count: number) {
  const loads: (() => void)[] = [];
  let inMemory = -1;
  const partitions = Array.from({ length: count }, (_, index) => ({
    highWatermark: 1,
    audience: new Audience(),
    read: () =>
      inMemory === index ? { kind: 'served', batches: [BATCH], bytes: BATCH.length, next: 1 } : { kind: 'cold' },
    log: {
      startOffset: 0,
      load: (_from: Offset, _maxBytes: number, done: (error: IoError | null) => void) =>
        loads.push(() => {
          inMemory = index;
          done(null);
        }),
    },
  }));
  return { loads, partitions: partitions as unknown as Partition[] };
}

function fetch(partitions: Partition[], maxBytes: number): () => FetchAnswer[] | undefined {
  const clock = { now: () => 0, wall: () => 0 } as never;
  const agenda = new Agenda({ clock, timers: { at: () => ({ cancel() {} }) } });
  const asked = partitions.map((_, partition) => ({
    topicId: TOPIC,
    partition,
    fetchOffset: 0 as Offset,
    maxBytes: 1000,
  }));
  const request = { maxWaitMs: 0, minBytes: 1, maxBytes, partitions: asked };
  let answers: FetchAnswer[] | undefined;
  new DelayedFetch(request as never, partitions, agenda, 0, (all) => (answers = all)).start();
  return () => answers;
}

test('a fetch is answered even when what was loaded for it does not fit into memory', () => {
  const { loads, partitions } = crowd(3);
  const answers = fetch(partitions, 1_000_000);
  while (loads.length > 0) loads.shift()!();
  expect(answers()?.map(({ read }) => read.kind === 'served' && read.bytes)).toContain(1000);
});

test('no more is loaded than the answer may hold', () => {
  const { loads, partitions } = crowd(10);
  fetch(partitions, 2500);
  expect(loads).toHaveLength(3);
});
