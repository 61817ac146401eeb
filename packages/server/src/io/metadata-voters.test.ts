import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import {
  defaultConfiguration,
  FramePool,
  type LeaderEpoch,
  MemoryBudget,
  type NodeId,
  type Offset,
  resolveTopicConfiguration,
  type Timestamp,
  type TopicId,
  type Uuid,
} from '@moldau/core';
import { ClusterImage, encodeSnapshot, encodeVotersBatch, MetadataLoader, type QuorumVoter } from '@moldau/metadata';
import { type QuorumListener, type SnapshotId, VoterSet } from '@moldau/raft';
import { LogManager } from '@moldau/storage';
import { noMetrics, silentLogger, WAIT } from '@moldau/test-kit';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { MetadataFollower } from '../quorum/metadata-follower.ts';
import { MetadataLog } from '../quorum/metadata-log.ts';
import { SnapshotFiles } from '../quorum/snapshot-files.ts';
import { LmdbStateStore } from './disk/state-store.ts';
import { systemPorts } from './system-ports.ts';

const epoch = 1 as LeaderEpoch;
const voters = (...ids: number[]): QuorumVoter[] =>
  ids.map((id) => ({ id: id as NodeId, directoryId: `${id}`.padEnd(22, 'A') as Uuid, address: `host-${id}:9093` }));
const halt = (reason: string) => {
  throw new Error(reason);
};

let path: string;
let log: MetadataLog;
let snapshots: SnapshotFiles;
let close: () => Promise<void>;

async function open(): Promise<void> {
  const state = await LmdbStateStore.open(path);
  const own = { state, logger: silentLogger, metrics: noMetrics, halt };
  const ports = systemPorts({
    ...own,
    frames: undefined as never,
    memory: undefined as never,
    transport: undefined as never,
  });
  const settings = resolveTopicConfiguration(defaultConfiguration(), new Map());
  const logs = await LogManager.open({
    ...ports,
    frames: new FramePool(ports),
    memory: new MemoryBudget(ports),
    path,
    settings,
  });
  const replica = { topicId: 'AAAAAAAAAAAAAAAAAAAAAQ' as TopicId, topicName: '__cluster_metadata', partition: 0 };
  snapshots = await SnapshotFiles.open(ports.files, join(path, '__cluster_metadata-0'));
  log = new MetadataLog(logs.restore({ ...replica, settings }), snapshots, ports.clock, halt);
  await log.restoreVoters();
  close = () => logs.close().then(() => state.close());
}

async function restart(): Promise<void> {
  await vi.waitUntil(() => log.flushedOffset === log.endOffset, WAIT);
  await close();
  await open();
}

/** Writes a snapshot in parts that end in the middle of its batches. */
async function writeSnapshot(id: SnapshotId, chunks: Iterable<Buffer>): Promise<void> {
  const bytes = Buffer.concat([...chunks]);
  const writer = log.writeSnapshot(id);
  for (let at = 0; at < bytes.length; at += 17) await promisify(writer.append)(bytes.subarray(at, at + 17));
  await promisify(writer.finish)();
}

const newest = () => log.voterHistory.latest?.voters.voters;

beforeEach(() => {
  path = mkdtempSync(join(tmpdir(), 'moldau-metadata-voters-'));
  return open();
});
afterEach(async () => {
  await close();
  rmSync(path, { recursive: true });
});

test('a set applies from its append, and truncation undoes it (R16)', () => {
  log.appendVoters(epoch, new VoterSet(voters(1)));
  expect(newest()).toEqual(voters(1));
  const fetched = encodeVotersBatch(voters(1, 2), 0 as Timestamp, { baseOffset: 1 as Offset, leaderEpoch: epoch });
  expect([log.appendFetched(fetched), newest()]).toEqual([undefined, voters(1, 2)]);
  log.truncateTo(1 as Offset);
  expect(newest()).toEqual(voters(1));
});

test('a restarted node knows the sets that are not committed yet', async () => {
  log.appendVoters(epoch, new VoterSet(voters(1)));
  log.appendVoters(epoch, new VoterSet(voters(1, 2)));
  await restart();
  expect([newest(), log.voterHistory.previous?.voters]).toEqual([voters(1, 2), voters(1)]);
});

test("the leader's snapshot replaces all sets, also after a restart", async () => {
  log.appendVoters(epoch, new VoterSet(voters(1)));
  const image = new ClusterImage();
  image.setVoters(voters(4, 5, 6));
  const id = { endOffset: 50 as Offset, epoch };
  await writeSnapshot(id, encodeSnapshot(image, 0 as Timestamp));
  log.resetToSnapshot(id);
  expect(newest()).toEqual(voters(4, 5, 6));
  await restart();
  expect(newest()).toEqual(voters(4, 5, 6));
});

test('a snapshot holds the set at its end offset, not a newer one that may be truncated', async () => {
  log.appendVoters(epoch, new VoterSet(voters(1)));
  log.appendVoters(epoch, new VoterSet(voters(1, 2)));
  const written: Promise<void>[] = [];
  const quorum = {
    applied() {},
    subscribe: (listener: QuorumListener) => listener.onCommitted?.(1 as Offset),
    writeSnapshot: (id: SnapshotId, chunks: Iterable<Buffer>) => written.push(writeSnapshot(id, chunks)),
  };
  const options = { log, snapshots, loader: new MetadataLoader(), clock: { wall: () => 0 }, snapshotBytes: 1 };
  new MetadataFollower({
    ...options,
    stoppedParts: { track: () => ({ clear() {} }) },
    checkpoint() {},
  } as never).follow(quorum as never);
  await Promise.all(written);
  log.truncateTo(1 as Offset);
  await restart();
  expect([snapshots.latest?.endOffset, newest()]).toEqual([1, voters(1)]);
});
