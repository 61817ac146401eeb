import type { Mutant } from './mutant.ts';

/** Bugs with which a topology loses state or records, repeats a result, or takes records out of order. */
export const processingMutants: readonly Mutant[] = [
  {
    id: 550,
    name: 'a record loses its stream time in a repartition',
    edits: [
      {
        file: 'processing/src/stages/repartition-source.ts',
        from: 'this.add({ key, value, time, streamTime, ',
        to: 'this.add({ key, value, time, streamTime: Math.max(...this.#watermarks.own), ',
      },
    ],
    profile: 'processing',
  },
  {
    id: 555,
    name: 'a restored task forgets its stream time',
    edits: [
      {
        file: 'processing/src/stages/input-source.ts',
        from: 'const [streamTime = NO_TIME, idleMs = 0] =',
        to: 'const streamTime = NO_TIME;\nconst [, idleMs = 0] =',
      },
    ],
    profile: 'processing',
  },
  {
    id: 556,
    name: 'a left join reports no match before its timer',
    edits: [
      {
        file: 'processing/src/operators/joins.ts',
        from: 'const count = countIn(',
        to: "if (isLeft && own === 'L' && mark === UNMATCHED) { emit(value, undefined, item, time, state); mark = MATCHED; }\nconst count = countIn(",
      },
    ],
    profile: 'processing',
  },
  {
    id: 556,
    name: 'a join closes by the faster of its inputs',
    edits: [
      {
        file: 'processing/src/stages/stateless-stages.ts',
        from: '{ ...watermarks.takeProgress(), items }',
        to: '{ ...watermarks.takeProgress(), watermark: Math.max(...watermarks.own), items }',
      },
    ],
    profile: 'processing',
  },
  {
    id: 557,
    name: 'a record behind a keyBy does not wait for a sender that is behind',
    edits: [
      {
        file: 'processing/src/stages/repartition-source.ts',
        from: '.find((each) => !this.#hasReached(catchUp, each))',
        to: '.find(() => false)',
      },
    ],
    profile: 'processing',
  },
  {
    id: 558,
    name: 'a transaction has offsets only for the inputs that its tasks have read',
    edits: [
      {
        file: 'processing/src/run/commit-tasks.ts',
        from: '[...read, ...own]',
        to: 'tasks.flatMap(({ inputs }) => [...inputs.values()]).flatMap(({ topic, partition, offset, committedOffset }) => offset === committedOffset ? [] : { topic, partition, offset })',
      },
    ],
    profile: 'processing',
  },
  {
    id: 559,
    name: 'a checkpoint lacks the deletions',
    edits: [
      {
        file: 'processing/src/state/local-state.ts',
        from: '[name, store.beginFlush()]',
        to: '[name, new Map([...store.beginFlush()].filter(([, entry]) => entry !== null))]',
      },
    ],
    profile: 'processing',
  },
];
