import type { NodeId, Random, StateStore, Uuid } from '@moldau/core';
import {
  encodeMetadataBatch,
  MetadataLoader,
  MIRROR_VERSION,
  REMOTE_STORAGE_VERSION,
  SAFEGUARDS_VERSION,
  SECURITY_VERSION,
} from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import {
  identityChange,
  markCompactedLogs,
  markJournal,
  markMirrors,
  markSafeguards,
  markSecurityRecords,
  markTieredStorage,
  nodeIdentity,
  storedIdentity,
  unmarkJournal,
} from './node-identity.ts';

let drawn = 0;
const random: Random = {
  next: () => 0,
  integer: () => 0,
  bytes: Buffer.alloc,
  uuid: () => `${'A'.repeat(20)}${String(++drawn).padStart(2, '0')}` as Uuid,
};

/** What one directory remembers. */
function emptyState(): StateStore {
  const values = new Map<string, unknown>();
  return {
    get: (key) => values.get(key),
    entries: () => values.entries(),
    write(changes, flushed) {
      for (const [key, value] of changes) values.set(key, value);
      flushed?.(null);
    },
    close: async () => {},
  };
}

const wanted = (nodeId: number, addresses: string[] = [], clusterId?: string) => ({
  nodeId: nodeId as NodeId,
  clusterId: clusterId as Uuid | undefined,
  voters: (addresses.length === 0 ? [nodeId] : addresses.map((address) => Number.parseInt(address, 10))) as NodeId[],
  addresses,
});

test('nodes with the same configured voters derive the same cluster id, and others do not', async () => {
  const voters = ['1@a:9093', '2@b:9093'];
  const idOf = async (nodeId: number, of: string[]) =>
    (await nodeIdentity(emptyState(), random, wanted(nodeId, of), '/data')).clusterId;
  const id = await idOf(1, voters);
  expect(id).toMatch(/^[A-Za-f][\w-]{21}$/);
  expect(await idOf(3, voters.toReversed())).toBe(id);
  expect(await idOf(1, ['1@a:9093'])).not.toBe(id);
  expect(await idOf(1, [])).not.toBe(await idOf(1, [])); // alone: a cluster of its own each time
});

test('a directory keeps its identity and rejects another node or cluster', async () => {
  const state = emptyState();
  const first = await nodeIdentity(state, random, wanted(1), '/data');
  expect(await nodeIdentity(state, random, wanted(1, ['1@elsewhere:1']), '/data')).toEqual(first);
  await expect(nodeIdentity(state, random, wanted(2), '/data')).rejects.toThrow(
    'holds the data of node 1, not of node 2',
  );
  await expect(nodeIdentity(state, random, wanted(1, [], 'B'.repeat(22)), '/data')).rejects.toThrow(
    `holds the data of cluster ${first.clusterId}`,
  );
});

test('a directory with compacted logs keeps its identity, and blocks versions that cannot read them', async () => {
  const state = emptyState();
  const first = await nodeIdentity(state, random, wanted(1), '/data');
  for (let times = 0; times < 2; times++) await markCompactedLogs(state);
  expect(await nodeIdentity(state, random, wanted(1), '/data')).toEqual(first);
  // They compare it with their own number, and show it.
  const { nodeId } = state.get('node/identity') as { nodeId: unknown };
  expect(nodeId).toBe('1 with compacted logs, which need a later version of Moldau');
});

test('a directory with users, ACLs or quotas keeps its identity, and blocks versions that cannot read them', async () => {
  const state = emptyState();
  const first = await nodeIdentity(state, random, wanted(1), '/data');
  await markCompactedLogs(state);
  const loader = new MetadataLoader();
  markSecurityRecords(state, loader);
  loader.load(
    encodeMetadataBatch([{ type: 'FeatureLevelRecord', name: SECURITY_VERSION, featureLevel: 1 }], 0 as never),
  );
  await markCompactedLogs(state);
  expect(await nodeIdentity(state, random, wanted(1), '/data')).toEqual(first);
  const { nodeId } = state.get('node/identity') as { nodeId: unknown };
  expect(nodeId).toEqual(['1 with users, ACLs or quotas, which need a later version of Moldau']);
});

test.each([
  ['mirrors', markMirrors, MIRROR_VERSION],
  ['tiered topics', markTieredStorage, REMOTE_STORAGE_VERSION],
  ['safeguard records', markSafeguards, SAFEGUARDS_VERSION],
])('a directory blocks earlier versions once it may have %s, whatever its other marks', async (what, mark, name) => {
  const state = emptyState();
  const first = await nodeIdentity(state, random, wanted(1), '/data');
  const loader = new MetadataLoader();
  mark(state, loader);
  expect(state.get('node/identity')).toEqual(first);
  await markJournal(state);
  loader.load(encodeMetadataBatch([{ type: 'FeatureLevelRecord', name, featureLevel: 1 }], 0 as never));
  await markCompactedLogs(state);
  await unmarkJournal(state);
  expect(await nodeIdentity(state, random, wanted(1), '/data')).toEqual(first);
  const { nodeId } = state.get('node/identity') as { nodeId: unknown };
  expect(String(nodeId)).toBe(`1 with ${what}, which need a later version of Moldau`);
});

describe('the mark for a journal', () => {
  const KEY = 'node/identity';
  const JOURNALED = '1 with a journal: start the later version of Moldau that wrote it, and stop that node cleanly';
  const marks = {
    journal: markJournal,
    compaction: markCompactedLogs,
    async security(state: StateStore): Promise<void> {
      const loader = new MetadataLoader();
      markSecurityRecords(state, loader);
      loader.load(
        encodeMetadataBatch([{ type: 'FeatureLevelRecord', name: SECURITY_VERSION, featureLevel: 1 }], 0 as never),
      );
    },
  };
  const COMPACTED = '1 with compacted logs, which need a later version of Moldau';
  const SECURED = ['1 with users, ACLs or quotas, which need a later version of Moldau'];

  test.each<[order: (keyof typeof marks)[], remainingNodeId: unknown]>([
    [['journal'], 1],
    [['journal', 'journal'], 1],
    [['journal', 'compaction'], COMPACTED],
    [['compaction', 'journal'], COMPACTED],
    [['journal', 'security'], SECURED],
    [['security', 'journal'], SECURED],
    [['compaction', 'journal', 'security'], SECURED],
    [['security', 'journal', 'compaction'], SECURED],
  ])('blocks older versions after %j, and its removal keeps the other marks', async (order, remainingNodeId) => {
    const state = emptyState();
    const first = await nodeIdentity(state, random, wanted(1), '/data');
    for (const name of order) await marks[name](state);
    // An older version compares either the node id or the voters, and prints what it found.
    expect(state.get(KEY)).toMatchObject({ nodeId: [JOURNALED], voters: [JOURNALED] });
    expect(await nodeIdentity(state, random, wanted(1), '/data')).toEqual(first);

    for (let times = 0; times < 2; times++) await unmarkJournal(state);
    expect(state.get(KEY)).toEqual({ ...first, nodeId: remainingNodeId });
  });

  test('still lets a directory reject another node and other voters', async () => {
    const state = emptyState();
    await nodeIdentity(state, random, wanted(1), '/data');
    await markJournal(state);
    await expect(nodeIdentity(state, random, wanted(2), '/data')).rejects.toThrow('of node 1, not of node 2');
    await expect(nodeIdentity(state, random, wanted(1, ['1@a:1', '2@b:1']), '/data')).rejects.toThrow(
      'of the voters 1, not of 1, 2',
    );
  });
});

describe('a directory with a quorum id', () => {
  const quorumId = 'found-AAAAAAAAAAAAAAAA' as Uuid;
  const MARK = expect.stringContaining('with a quorum id and changing voters, which need a later version of Moldau');

  test('blocks older versions with and without a journal, and keeps the real identity', async () => {
    const state = emptyState();
    const first = await nodeIdentity(state, random, wanted(1, ['1@a:1', '2@b:1']), '/data');
    await markJournal(state);
    state.write(identityChange(state, { quorumId }));
    // The versions that know the journal read `actual`.
    expect(state.get('node/identity')).toMatchObject({ actual: { nodeId: [MARK], voters: [MARK] } });
    await unmarkJournal(state);
    await markCompactedLogs(state);
    expect(state.get('node/identity')).toMatchObject({ nodeId: [MARK], voters: [MARK] });
    expect(storedIdentity(state)).toEqual({ ...first, quorumId });
  });

  test('accepts another voter list only at level 1', async () => {
    const state = emptyState();
    await nodeIdentity(state, random, wanted(1, ['1@a:1', '2@b:1']), '/data');
    state.write(identityChange(state, { quorumId }));
    await expect(nodeIdentity(state, random, wanted(1), '/data')).rejects.toThrow('of the voters 1, 2, not of 1');
    state.write(identityChange(state, { operationsVersion: 1 }));
    expect((await nodeIdentity(state, random, wanted(1), '/data')).voters).toEqual([1, 2]);
  });
});

describe('the voters of a directory', () => {
  const three = ['1@a:9093', '2@b:9093', '3@c:9093'];

  test('may move, and come in any order', async () => {
    const state = emptyState();
    const first = await nodeIdentity(state, random, wanted(1, three), '/data');
    expect(await nodeIdentity(state, random, wanted(1, ['3@c:1', '2@elsewhere:9093', '1@a:9093']), '/data')).toEqual(
      first,
    );
  });

  test.each([
    ['none', [], '1'],
    ['fewer', ['1@a:9093', '2@b:9093'], '1, 2'],
    ['others', ['1@a:9093', '2@b:9093', '4@c:9093'], '1, 2, 4'],
    ['more', [...three, '4@d:9093'], '1, 2, 3, 4'],
  ])('cannot be %s', async (_, addresses, theirs) => {
    const state = emptyState();
    await nodeIdentity(state, random, wanted(1, three), '/data');
    await expect(nodeIdentity(state, random, wanted(1, addresses), '/data')).rejects.toThrow(
      `/data belongs to a metadata quorum of the voters 1, 2, 3, not of ${theirs}; set controller.quorum.voters=1@host:port,2@host:port,3@host:port (`,
    );
  });
});
