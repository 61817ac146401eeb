import {
  type Instant,
  type LeaderEpoch,
  noMetrics,
  type Offset,
  StoppedParts,
  silentLogger,
  type Timestamp,
  type TopicId,
} from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { ClusterImage, encodeMetadataBatch, encodeSnapshot, MetadataLoader } from '@moldau/metadata';
import { VirtualTime, WAIT } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { MetadataFollower } from './metadata-follower.ts';

function registerPorts() {
  const clock = new VirtualTime();
  const ports = { clock, timers: clock, logger: silentLogger, metrics: noMetrics };
  return { ...ports, stoppedParts: new StoppedParts(ports) };
}

test('thousands of new partitions are published over several event-loop iterations, and count as applied after the last', () => {
  const topicId = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
  const partitions = Array.from({ length: 1200 }, (_, partitionId) =>
    metadataRecord('PartitionRecord', { topicId, partitionId, replicas: [1], isr: [1], leader: 1 } as never),
  );
  const batch = encodeMetadataBatch(
    [metadataRecord('TopicRecord', { name: 'web', topicId }), ...partitions],
    0 as Timestamp,
  );
  const loader = new MetadataLoader(500);
  const published: number[] = [];
  loader.listen((_, delta) => published.push([...delta.partitions()].length));
  const turns: (() => void)[] = [];
  const options = {
    loader,
    log: { readCommitted: () => batch },
    clock: { now: () => 0 as Instant },
    timers: { at: (_: Instant, turn: () => void) => turns.push(turn) },
    snapshotBytes: Number.POSITIVE_INFINITY,
    checkpoint() {},
  };
  const applied: number[] = [];
  let commit = (_: Offset) => {};
  const quorum = {
    applied: (offset: Offset) => applied.push(offset),
    subscribe: ({ onCommitted }: { onCommitted: typeof commit }) => (commit = onCommitted),
  };
  new MetadataFollower({ ...options, stoppedParts: registerPorts().stoppedParts } as never).follow(quorum as never);
  commit(1201 as Offset);
  expect([published, applied]).toEqual([[500], [0]]);
  while (turns.length > 0) turns.shift()!();
  expect([published, applied]).toEqual([
    [500, 500, 200],
    [0, 1201],
  ]);
});

test('a change is checkpointed once it is flushed locally, but a no-op record is not', () => {
  const offsets = { endOffset: 0, flushedOffset: 0 };
  const append = (...records: Parameters<typeof encodeMetadataBatch>[0]) => {
    const baseOffset = offsets.endOffset as Offset;
    offsets.endOffset += records.length;
    batch = encodeMetadataBatch(records, 0 as Timestamp, { baseOffset });
    commit(offsets.endOffset as Offset);
  };
  let batch: Buffer;
  let commit = (_: Offset) => {};
  const log = {
    readCommitted: () => batch,
    get flushedOffset() {
      return offsets.flushedOffset;
    },
  };
  const quorum = {
    applied() {},
    subscribe: ({ onCommitted }: { onCommitted: typeof commit }) => (commit = onCommitted),
  };
  const checkpoint = vi.fn();
  const options = { loader: new MetadataLoader(), log, snapshotBytes: Number.POSITIVE_INFINITY, checkpoint };
  new MetadataFollower({ ...options, stoppedParts: registerPorts().stoppedParts } as never).follow(quorum as never);
  const idle = metadataRecord('NoOpRecord', {});
  append(idle);
  append(metadataRecord('TopicRecord', { name: 'web', topicId: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId }));
  expect(checkpoint).not.toHaveBeenCalled();
  offsets.flushedOffset = 2; // on a slow disk
  append(idle);
  append(idle);
  expect(checkpoint).toHaveBeenCalledTimes(1);
});

test('a snapshot may come while old metadata is still read from the disk', async () => {
  const image = new ClusterImage();
  image.advance({ offset: 99 as Offset, epoch: 1 as LeaderEpoch });
  const snapshot = Buffer.concat([...encodeSnapshot(image, 0 as Timestamp)]);
  const reads: number[] = [];
  let loaded = () => {};
  let finish = (_: Buffer) => {};
  const options = {
    loader: new MetadataLoader(),
    log: {
      readCommitted: (from: Offset) => void reads.push(from),
      load: (_: Offset, done: (error: null) => void) => {
        loaded = () => done(null);
      },
    },
    snapshots: { readWhole: () => new Promise<Buffer>((resolve) => (finish = resolve)) },
    clock: { now: () => 0 as Instant },
    timers: { at: () => {} },
    snapshotBytes: Number.POSITIVE_INFINITY,
  };
  const quorum = { applied: () => {}, subscribe: vi.fn() };
  new MetadataFollower({ ...options, stoppedParts: registerPorts().stoppedParts } as never).follow(quorum as never);
  const listener = quorum.subscribe.mock.calls[0]![0];
  listener.onCommitted(10);
  listener.onSnapshot({ endOffset: 100, epoch: 1 }); // the log begins at 100 now
  listener.onCommitted(101);
  loaded();
  expect(reads).toEqual([0]);
  finish(snapshot);
  await vi.waitFor(() => expect(reads).toEqual([0, 100]), WAIT);
});

test.each([
  ['succeeds', null],
  ['fails', { code: 'EBADF', message: 'the file is closed' }],
])('a node that stops does not halt when a pending read of its metadata log %s', (_, error) => {
  const log = { readCommitted: vi.fn(), load: vi.fn() };
  const halt = vi.fn();
  const quorum = { applied() {}, subscribe: vi.fn() };
  const follower = new MetadataFollower({
    loader: new MetadataLoader(),
    log,
    halt,
    stoppedParts: registerPorts().stoppedParts,
  } as never);
  follower.follow(quorum as never);
  quorum.subscribe.mock.calls[0]![0].onCommitted(10);
  follower.close();
  log.load.mock.calls[0]![1](error);
  expect(log.readCommitted).toHaveBeenCalledTimes(1);
  expect(halt).not.toHaveBeenCalled();
});

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const EMFILE = { code: 'EMFILE', message: 'too many open files' };

/** A follower whose log has one committed record, which is not cached. */
function followerOfColdLog(snapshotBytes: number) {
  const ports = registerPorts();
  const batch = encodeMetadataBatch([metadataRecord('TopicRecord', { name: 'web', topicId: WEB })], 0 as Timestamp);
  const log = { readCommitted: vi.fn(), load: vi.fn() };
  const quorum = { applied() {}, subscribe: vi.fn(), writeSnapshot: vi.fn() };
  const loader = new MetadataLoader();
  const options = { ...ports, loader, log, snapshotBytes, halt: vi.fn(), checkpoint() {} };
  new MetadataFollower(options as never).follow(quorum as never);
  const commit = () => quorum.subscribe.mock.calls[0]![0].onCommitted(1);
  return { ...options, quorum, commit, cache: () => log.readCommitted.mockReturnValue(batch) };
}

test('a read of the metadata log that lacks a file descriptor is repeated', () => {
  const { log, loader, clock, stoppedParts, halt, commit, cache } = followerOfColdLog(Number.POSITIVE_INFINITY);
  commit();
  log.load.mock.calls[0]![1](EMFILE);
  expect(stoppedParts.list()).toMatchObject([{ part: 'metadata loader' }]);
  clock.advance(100);
  cache();
  log.load.mock.calls[1]![1](null);
  expect([loader.loadedOffset, stoppedParts.list(), halt.mock.calls]).toEqual([1, [], []]);
});

test('a failed snapshot is named, and written again after a backoff instead of at each commit', () => {
  const { quorum, loader, clock, stoppedParts, commit, cache } = followerOfColdLog(1);
  cache();
  commit();
  quorum.writeSnapshot.mock.calls[0]![2](EMFILE);
  commit();
  expect(quorum.writeSnapshot).toHaveBeenCalledTimes(1);
  expect(stoppedParts.list()).toMatchObject([{ part: 'metadata snapshot writer' }]);
  clock.advance(100);
  quorum.writeSnapshot.mock.calls[1]![2](null);
  expect([loader.bytesSinceSnapshot, stoppedParts.list()]).toEqual([0, []]);
});
