import type { Mutant } from './mutant.ts';

const reconcile = 'coordinator/src/group/consumer/reconcile.ts';
const classicGroup = 'coordinator/src/group/classic/classic-group.ts';

/** Bugs in group assignment and committed offsets. */
export const groupMutants: readonly Mutant[] = [
  {
    id: 48,
    name: 'a partition given before its last owner is done with it',
    edits: [{ file: reconcile, from: 'if (goal.isFree(topicId, partition)) {', to: 'if (partition >= 0) {' }],
    test: 'coordinator/src/group/consumer/random-groups.test.ts',
  },
  {
    id: 49,
    name: 'a commit of a former generation accepted',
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
    name: 'the last commit before another coordinator is not loaded',
    edits: [
      {
        file: 'coordinator/src/runtime/shard-loader.ts',
        from: 'if (baseOffset(batch, at) >= log.epochStart) return;',
        to: 'if (nextOffset(batch, at) >= log.epochStart) return;',
      },
    ],
  },
  {
    id: 51,
    name: 'a member that has to give up partitions is not waited for',
    edits: [{ file: reconcile, from: 'if (revoked.size > 0 && mayOwn(goal, revoked))', to: 'if (revoked.size < 0)' }],
    test: 'coordinator/src/group/consumer/random-groups.test.ts',
  },
  {
    id: 52,
    name: 'a coordinator serves before all that it has loaded is committed',
    edits: [
      {
        file: 'coordinator/src/runtime/shard-host.ts',
        from: 'if (highWatermark < epochStart) return;',
        to: 'if (highWatermark > epochStart) void 0;',
      },
    ],
    test: 'coordinator/src/runtime/shard-host.test.ts',
  },
  {
    id: 87,
    name: 'the epoch of a member rises while it has partitions to give up',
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
    name: 'partitions that a member has to give up have no owner',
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
    name: 'the place of a group follows from a setting instead of its topic',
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
    name: 'a deposed coordinator tells what was committed',
    edits: [{ file: 'coordinator/src/group/fetch-offsets.ts', from: 'proven: true', to: 'proven: false' }],
    test: 'broker/src/coordination/groups/group-coordinator.test.ts',
  },
];
