import type { Mutant } from './mutant.ts';

const FOLLOWING_TEST = 'simulator/src/scenarios/mirrors/mirror-following.test.ts';
const OFFSETS_TEST = 'coordinator/src/group/copy-offsets.test.ts';
const COPY_OFFSETS = 'coordinator/src/group/copy-offsets.ts';
const PROMOTE_TOPICS = 'mirror/src/admin/promote-topics.ts';

/** Bugs in how a mirror follows group offsets and configs, and in the conditions of a planned promotion. */
export const mirrorSyncMutants: readonly Mutant[] = [
  {
    id: 300,
    name: 'a group offset is copied beyond the copied records',
    edits: [
      { file: 'mirror/src/sync/group-sync.ts', from: 'offset: Math.min(offset, replicatedOffset)', to: 'offset' },
    ],
    test: FOLLOWING_TEST,
  },
  {
    id: 301,
    name: 'a copied group offset has a leader epoch',
    edits: [{ file: COPY_OFFSETS, from: 'leaderEpoch: NO_EPOCH,', to: 'leaderEpoch: 57,' }],
    test: OFFSETS_TEST,
  },
  {
    id: 302,
    name: 'a copied group offset replaces one that was committed here',
    edits: [{ file: COPY_OFFSETS, from: ' || committed?.isCopied === false', to: '' }],
    test: OFFSETS_TEST,
  },
  {
    id: 303,
    name: 'the offsets of a group with members follow the source',
    edits: [{ file: COPY_OFFSETS, from: 'if (group?.hasMembers) return isEqual;', to: '' }],
    test: OFFSETS_TEST,
  },
  {
    id: 304,
    name: 'an unchanged copied group offset is not renewed',
    edits: [{ file: COPY_OFFSETS, from: ' && wall - committed.commitTimestamp < renewalMs', to: '' }],
    test: OFFSETS_TEST,
  },
  {
    id: 305,
    name: 'a cut leaves copied group offsets above it',
    edits: [
      {
        file: 'coordinator/src/group/effective-offset.ts',
        from: 'cut.leaderEpoch > committed.copiedInEpoch',
        to: 'false',
      },
    ],
    test: FOLLOWING_TEST,
  },
  {
    id: 306,
    name: "the source's default configs are not copied",
    edits: [
      {
        file: 'mirror/src/sync/topic-sync.ts',
        from: 'configs.flatMap(({ name, value }) =>',
        to: 'configs.filter((each) => each.configSource === DYNAMIC_TOPIC_CONFIG).flatMap(({ name, value }) =>',
      },
    ],
    test: FOLLOWING_TEST,
  },
  {
    id: 307,
    name: 'a promotion does not wait for open transactions',
    edits: [{ file: PROMOTE_TOPICS, from: 'return openTransactions > 0 ?', to: 'return false ?' }],
    test: FOLLOWING_TEST,
  },
  {
    id: 308,
    name: 'a promotion does not copy the last group offsets',
    edits: [
      {
        file: 'mirror/src/admin/promotion-groups.ts',
        from: 'if (!(await prepareGroups(host, mirror, true))) return;',
        to: 'return;',
      },
    ],
    test: FOLLOWING_TEST,
  },
  {
    id: 309,
    name: "a promotion goes on although the source's end has moved",
    edits: [{ file: PROMOTE_TOPICS, from: 'else if (previous !== end)', to: 'else if (false)' }],
    test: FOLLOWING_TEST,
  },
];
