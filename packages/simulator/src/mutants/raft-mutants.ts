import type { Mutant } from './mutant.ts';

/** Bugs in the metadata quorum. */
export const raftMutants: readonly Mutant[] = [
  {
    id: 1,
    name: 'a vote is not persisted',
    edits: [{ file: 'server/src/quorum/vote-table.ts', from: '[[KEY, vote]]', to: '[]' }],
  },
  {
    id: 2,
    name: 'a vote is sent before it is on disk',
    model: 'raft',
    edits: [
      {
        file: 'raft/src/quorum-state.ts',
        from: "effects.push({ type: 'persistVote', vote: this.#vote, thenSend: outbox });",
        to: "effects.push({ type: 'persistVote', vote: this.#vote, thenSend: [] }, ...outbox);",
      },
    ],
  },
  {
    id: 3,
    name: 'a leader commits records of an earlier epoch by counting replicas',
    model: 'raft',
    edits: [
      {
        file: 'raft/src/high-watermark.ts',
        from: 'heldByMajority !== undefined && heldByMajority > epochStart',
        to: 'heldByMajority !== undefined && heldByMajority + epochStart >= 0',
      },
    ],
  },
  {
    id: 5,
    name: 'a leader without followers does not resign',
    edits: [
      {
        file: 'raft/src/transition.ts',
        from: 'expiresAt: quorum.isOnlyVoter ? NEVER : instantAfter(now, fetchTimeoutMs),',
        to: 'expiresAt: NEVER,',
      },
    ],
  },
  {
    id: 6,
    name: 'the metadata log is deleted before its snapshot is durable',
    edits: [
      {
        file: 'raft/src/quorum-replica.ts',
        from: 'writeChunks(log, id, chunks, (error) => {',
        to: 'log.deleteBefore(id.endOffset); writeChunks(log, id, chunks, (error) => {',
      },
    ],
  },
  {
    id: 73,
    name: 'the last part of a snapshot is recognized by its own size',
    edits: [
      {
        file: 'raft/src/snapshot-copier.ts',
        from: 'copy.position + bytes.length >= copy.size',
        to: 'bytes.length >= copy.size',
      },
    ],
  },
];
