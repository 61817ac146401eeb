import type { Mutant } from './mutant.ts';

const reconcile = 'coordinator/src/group/consumer/reconcile.ts';
const classicGroup = 'coordinator/src/group/classic/classic-group.ts';

/** Bugs in group assignment and committed offsets. */
export const groupMutants: readonly Mutant[] = [
  {
    id: 48,
    name: 'a partition is assigned before its previous owner has released it',
    edits: [{ file: reconcile, from: 'if (goal.isFree(topicId, partition)) {', to: 'if (partition >= 0) {' }],
    test: 'coordinator/src/group/consumer/random-groups.test.ts',
  },
  {
    id: 49,
    name: 'an offset commit of a previous generation is accepted',
    edits: [
      {
        file: classicGroup,
        from: 'if (epoch !== this.generation || !hasGeneration)',
        to: 'if (epoch > this.generation || !hasGeneration)',
      },
    ],
    test: 'coordinator/src/group/classic/classic-groups.test.ts',
  },
  {
    id: 50,
    name: 'a new coordinator does not load the last commit of its predecessor',
    edits: [
      {
        file: 'coordinator/src/runtime/shard-loader.ts',
        from: 'if (baseOffset(batch, at) >= log.loadEndOffset) return;',
        to: 'if (nextOffset(batch, at) >= log.loadEndOffset) return;',
      },
    ],
  },
  {
    id: 51,
    name: 'the coordinator does not wait for a member to revoke its partitions',
    edits: [{ file: reconcile, from: 'if (revoked.size > 0 && mayOwn(goal, revoked))', to: 'if (revoked.size < 0)' }],
    test: 'coordinator/src/group/consumer/random-groups.test.ts',
  },
  {
    id: 52,
    name: 'a coordinator serves before everything it loaded is committed',
    edits: [
      {
        file: 'coordinator/src/runtime/shard-host.ts',
        from: 'if (highWatermark < loadEndOffset) return;',
        to: 'if (highWatermark > loadEndOffset) void 0;',
      },
    ],
    test: 'coordinator/src/runtime/shard-host.test.ts',
  },
  {
    id: 87,
    name: "a member's epoch advances while it has partitions to revoke",
    edits: [
      {
        file: reconcile,
        from: '      epoch,\n      previousEpoch: epoch,',
        to: '      epoch: goal.epoch,\n      previousEpoch: epoch,',
      },
    ],
    test: 'coordinator/src/group/consumer/random-groups.test.ts',
  },
  {
    id: 88,
    name: 'partitions that are pending revocation have no owner',
    edits: [
      {
        file: 'coordinator/src/group/consumer/group-state.ts',
        from: 'this.owners.add(memberId, pendingRevocation);',
        to: '',
      },
    ],
    test: 'coordinator/src/group/consumer/random-groups.test.ts',
  },
  {
    id: 89,
    name: "a group's coordinator partition follows from a setting instead of the topic",
    edits: [
      {
        file: 'coordinator/src/runtime/shards.ts',
        from: 'shardOf(key, topic.partitions.length)',
        to: 'shardOf(key, 50)',
      },
    ],
  },
  {
    id: 90,
    name: 'a deposed coordinator returns committed offsets',
    edits: [{ file: 'coordinator/src/group/fetch-offsets.ts', from: 'proven: true', to: 'proven: false' }],
    test: 'broker/src/coordination/groups/group-coordinator.test.ts',
  },
  {
    id: 458,
    name: 'a coordinator responds to a query from state that is not committed',
    edits: [
      { file: 'core/src/replicated-machine.ts', from: ' && this.#options.log.endOffset <= this.#committed;', to: ';' },
    ],
    test: 'coordinator/src/runtime/shard-host.test.ts',
  },
];
