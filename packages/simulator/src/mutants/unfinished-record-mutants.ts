import type { Mutant } from './mutant.ts';

const run = 'client/src/consumer/transactional-run.ts';
const retrier = 'client/src/consumer/retrier.ts';

/** Bugs with which the SDK commits a record that the application has not finished. */
export const unfinishedRecordMutants: readonly Mutant[] = [
  {
    id: 231,
    name: 'a poll takes records that are not decoded',
    edits: [{ file: 'client/src/consumer/record-decoder.ts', from: 'return ready;', to: 'return ahead.length;' }],
    test: 'client/src/topic/typed-topics.test.ts',
  },
  {
    id: 232,
    name: 'a handler that returns after its timeout has succeeded',
    edits: [
      {
        file: 'client/src/consumer/handler-timeout.ts',
        from: '(timedOut === undefined ? resolve(result) : reject(timedOut))',
        to: 'resolve(result)',
      },
    ],
    test: 'client/src/consumer/retrier.test.ts',
  },
  {
    id: 233,
    name: 'a handler that returns because close has aborted its signal has succeeded',
    edits: [{ file: retrier, from: 'if (signal?.aborted && (', to: 'if (failure && signal?.aborted && (' }],
    test: 'client/src/consumer/retrier.test.ts',
  },
  {
    id: 234,
    name: 'a record of a stream finishes all earlier ones',
    edits: [
      {
        file: 'client/src/consumer/group/partition-progress.ts',
        from: 'this.#markedTo = this.#unfinished.first ?? end;',
        to: 'this.#markedTo = offset + 1;',
      },
    ],
    test: 'client/src/consumer/consumer-stream.test.ts',
  },
  {
    id: 235,
    name: 'a transactional run counts the uncommitted rest of a poll as processed',
    edits: [{ file: run, from: 'settleLastPoll(this.#committed === this.#polled.length)', to: 'settleLastPoll(true)' }],
    test: '../test/integration/client/transactional-run.slow.test.ts',
  },
  {
    id: 236,
    name: 'a transactional run writes the output of an attempt that has timed out',
    edits: [
      { file: run, from: 'if (work.current === context) work.outputs = outputs;', to: 'work.outputs ??= outputs;' },
    ],
    test: '../test/integration/client/transactional-run.slow.test.ts',
  },
];
