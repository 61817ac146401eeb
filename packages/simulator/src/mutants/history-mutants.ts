import type { Mutant } from './mutant.ts';

const file = 'simulator/src/history/client-history.ts';

/** These bugs falsify the recorded client history of a correct cluster, to prove that the history checks notice. */
export const historyMutants: readonly Mutant[] = [
  {
    id: 55,
    name: 'an acknowledged record is missing in the history',
    edits: [
      {
        file,
        from: 'check.finalRead?.(contents)',
        to: 'check.finalRead?.({ ...contents, records: contents.records.slice(1) })',
      },
    ],
  },
  {
    id: 55,
    name: "adjacent records in the history have each other's offset",
    edits: [
      {
        file,
        from: 'check.acknowledged?.(send, offset)',
        to: 'check.acknowledged?.(send, offset < 0 ? offset : offset ^ 1)',
      },
    ],
  },
];
