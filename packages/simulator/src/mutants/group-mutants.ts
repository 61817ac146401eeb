import type { Mutant } from './mutant.ts';

/** Bugs in group assignment and committed offsets. */
export const groupMutants: readonly Mutant[] = [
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
];
