import type { Mutant } from '../mutants/mutant.ts';
import { mutants } from '../mutants/mutants.ts';
import type { ModelName } from './models.ts';

/** A deliberate bug (a mutant) that the search of `model` must detect. */
export type ModelMutant = Pick<Mutant, 'name' | 'edits'> & { readonly model: ModelName };

/** For each model, the ids of the mutants that it must detect in addition to the seeded simulation. */
const alsoFoundBy: Record<ModelName, readonly number[]> = {
  'founding-seeds': [],
  'founding-all': [],
  'founding-majority': [],
  raft: [],
  'raft-three-nodes': [],
  'raft-four-nodes-short': [],
  'raft-rival-changes': [],
  'raft-four-nodes': [],
  replication: [11, 13, 14, 57, 62],
  'replication-page-cache': [13, 57],
  transactions: [],
  shares: [],
  'shares-four-requests': [],
};

// Only types may be imported from the models, because edits do not apply to modules that are already loaded.
const modelNames = Object.keys(alsoFoundBy) as ModelName[];

export const modelMutants: readonly ModelMutant[] = [
  ...mutants.flatMap(({ id, name, edits, model: only }) => {
    const models = modelNames.filter((model) => model === only || alsoFoundBy[model].includes(id));
    return models.map((model) => ({ model, name, edits }));
  }),
  {
    model: 'raft',
    name: 'a voter votes twice in one epoch',
    edits: [
      {
        file: 'raft/src/voting.ts',
        // Either condition alone still prevents the second vote.
        from: 'return free && isSame && quorum.leader',
        to: 'return quorum.leader',
      },
    ],
  },
  {
    model: 'raft',
    name: 'a candidate that lacks records gets a vote',
    edits: [
      {
        file: 'raft/src/voting.ts',
        from: 'return candidate.lastEpoch - log.lastEpoch || candidate.lastEpochEndOffset - log.endOffset;',
        to: 'return candidate === undefined || log === undefined ? 1 : 0;',
      },
    ],
  },
  {
    model: 'raft',
    name: 'a follower reports unflushed records',
    edits: [
      {
        file: 'raft/src/fetching.ts',
        from: 'return log.flushedOffset === log.endOffset;',
        to: 'return log.endOffset >= 0;',
      },
    ],
  },
];
