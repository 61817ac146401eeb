import type { Edit, Mutant } from './mutant.ts';

const SWEEP_INHERITED: Edit = {
  file: 'tiering/src/leader/find-garbage.ts',
  from: 'of prefixesToList(context, isFull ? [] : ownKeys))',
  to: 'of ownedIds(topic).map((id) => partitionPrefix(id, replica.partition.partition)))',
};

/** Bugs that the restore drill, the full store and the redrives of a run detect. */
export const storeProcedureMutants: readonly Mutant[] = [
  {
    id: 510,
    name: 'a restore accepts an absent partition, and the take-over deletes its objects',
    knownSeed: 5,
    edits: [{ file: 'tiering/src/admin/restore-topic.ts', from: 'partition < stored;', to: 'false;' }, SWEEP_INHERITED],
    profile: 'swarm',
  },
  {
    id: 511,
    name: 'a take-over deletes the objects of a partition that its restore has skipped',
    knownSeed: 7,
    edits: [SWEEP_INHERITED],
    profile: 'swarm',
  },
  {
    id: 512,
    name: 'a restore of all topics passes over one that a drill borrows',
    knownSeed: 12,
    edits: [
      {
        file: 'operations/src/plan/plan-restore.ts',
        from: "return use !== 'tiered' && !isDeleted",
        to: "return use === '' && !isDeleted",
      },
    ],
    profile: 'swarm',
  },
  {
    id: 513,
    name: 'a leader deletes nothing while its uploads fail',
    knownSeed: 5,
    edits: [
      {
        file: 'tiering/src/leader/leader-task.ts',
        from: 'this.#sweeper.tick(this.isRetrying);',
        to: 'if (!this.isRetrying) this.#sweeper.tick(false);',
      },
    ],
    profile: 'swarm',
  },
  {
    id: 514,
    name: 'a redrive marks the letters as sent that its destination has denied',
    edits: [
      {
        file: 'client/src/redrive/ordered-sender.ts',
        from: 'return !this.#isClosed && isRecordError(error);',
        to: 'return !error.retriable;',
      },
    ],
    profile: 'swarm',
  },
];
