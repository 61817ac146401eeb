import type { Mutant } from './mutant.ts';

const CONTROL = 'controller/src/recovery/recovery-control.ts';
const CONTROL_TEST = 'controller/src/recovery/recovery-control.test.ts';
const PROCEDURE_TEST = 'server/src/recovery/quorum-recovery.test.ts';

/** Bugs in `moldau quorum recover`. */
export const recoveryMutants: readonly Mutant[] = [
  {
    id: 180,
    name: 'a recovery chooses the newest log, even if it lacks committed records',
    edits: [
      {
        file: 'server/src/recovery/choose-log.ts',
        from: 'if (log.committedOffset >= committedOffset) return true;',
        to: 'if (log.committedOffset >= 0) return true;',
      },
    ],
    test: 'server/src/recovery/choose-log.test.ts',
  },
  {
    id: 181,
    name: 'a recovery skips no producer ids',
    edits: [
      {
        file: CONTROL,
        from: 'brokerEpoch: -1, nextProducerId }',
        to: 'brokerEpoch: -1, nextProducerId: image.nextProducerId }',
      },
    ],
    test: CONTROL_TEST,
  },
  {
    id: 182,
    name: 'two restores from the same backups continue with the same leader epoch',
    edits: [
      {
        file: CONTROL,
        from: 'Math.max(highestEpoch + EPOCHS_SKIPPED, lowestEpoch)',
        to: '(highestEpoch + EPOCHS_SKIPPED)',
      },
    ],
    test: CONTROL_TEST,
  },
  {
    id: 183,
    name: 'a recovery ignores a log that the metadata has moved away',
    edits: [
      {
        file: 'controller/src/recovery/surviving-copies.ts',
        from: 'longestOf(copies, partition.replicas);',
        to: 'longestOf(copies.filter(({ node }) => partition.replicas.includes(node)), partition.replicas);',
      },
    ],
    test: CONTROL_TEST,
  },
  {
    id: 184,
    name: 'a recovery compares the logs as they were before the freeze',
    edits: [
      {
        file: 'server/src/recovery/quorum-recovery.ts',
        from: 'const survivors = await this.#whenStopped(running, attempt);',
        to: 'const survivors = running;',
      },
    ],
    test: PROCEDURE_TEST,
  },
  {
    id: 185,
    name: 'the chosen node commits a recovery that is being canceled',
    edits: [
      {
        file: 'server/src/recovery/recovery-steps.ts',
        from: 'if (progress.isCanceling && decision.chosen === nodeId) return CANCELED;',
        to: '',
      },
    ],
    test: PROCEDURE_TEST,
  },
  {
    id: 186,
    name: 'a recovery is canceled after its commit point',
    edits: [
      {
        file: 'server/src/recovery/recovery-steps.ts',
        from: "case 'abandon':",
        to: "case 'abandon': if (isDecided) return progress;",
      },
    ],
    test: PROCEDURE_TEST,
  },
  {
    id: 187,
    name: 'a recovered cluster serves the requests of lost machines',
    edits: [
      {
        file: 'server/src/recovery/history-guard.ts',
        from: 'duringUpgrade : reject',
        to: 'accept : accept',
      },
    ],
    test: 'server/src/recovery/history-guard.test.ts',
  },
];
