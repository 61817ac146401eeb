import type { Mutant } from './mutant.ts';

const localState = 'processing/src/state/local-state.test.ts';
const restores = 'simulator/src/scenarios/processing/restores.test.ts';

/** Bugs with which a topology loses state or records, or repeats a result. */
export const processingMutants: readonly Mutant[] = [
  {
    id: 550,
    name: 'a record loses its stream time in a repartition',
    edits: [
      {
        file: 'processing/src/stages/sources.ts',
        from: 'this.add({ key, value, time, streamTime, watermark: this.#watermarks',
        to: 'this.add({ key, value, time, streamTime: Math.max(...this.times), watermark: this.#watermarks',
      },
    ],
    profile: 'processing',
  },
  {
    id: 551,
    name: "a task's restore ends at the last stable offset",
    edits: [{ file: 'processing/src/runtime/log-reads.ts', from: 'readCommitted: false', to: 'readCommitted: true' }],
    test: restores,
  },
  {
    id: 552,
    name: "a task's restore waits for a record at the offset of a marker",
    edits: [
      {
        file: 'processing/src/state/changelog-reader.ts',
        from: 'for (const changelog of changelogs) state.advance(changelog, this.consumer.position(changelog) ?? 0);',
        to: 'for (const record of records) state.advance(record, record.offset + 1);',
      },
    ],
    test: restores,
  },
  {
    id: 553,
    name: 'a task keeps a checkpoint that is older than the tombstones',
    edits: [
      { file: 'processing/src/state/local-state.ts', from: 'age <= changelog.deleteRetentionMs / 2', to: 'true' },
    ],
    test: restores,
  },
  {
    id: 553,
    name: 'a task keeps a checkpoint beyond the end of its changelog',
    edits: [{ file: 'processing/src/state/local-state.ts', from: ' || offset > changelog.end', to: '' }],
    test: localState,
  },
  {
    id: 553,
    name: 'a task keeps a checkpoint of another topic id',
    edits: [
      {
        file: 'processing/src/state/local-state.ts',
        from: 'changelog?.topicId !== topicId',
        to: 'changelog === undefined',
      },
    ],
    test: localState,
  },
  {
    id: 553,
    name: 'an unfinished restore renews the time of its checkpoint',
    edits: [{ file: 'processing/src/state/local-state.ts', from: 'if (Object.keys(positions).length === 0) ', to: '' }],
    test: localState,
  },
  {
    id: 554,
    name: 'a table join writes no changelog',
    edits: [
      {
        file: 'processing/src/task/task.ts',
        from: 'return Array.from(state.stores, (',
        to: "const joins = this.#stages.stateful.filter(({ step }) => step.operator.shape.kind === 'joinTable');\nreturn Array.from([...state.stores].filter(([name]) => !joins.some(({ step }) => step.changelog === name)), (",
      },
    ],
    test: restores,
  },
  {
    id: 555,
    name: 'a restored task forgets its stream time',
    edits: [
      {
        file: 'processing/src/stages/sources.ts',
        from: 'this.#streamTime = streamTime;',
        to: 'this.#streamTime = NO_TIME;',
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
    name: 'a repartition topic has the default retention',
    edits: [{ file: 'processing/src/runtime/internal-topics.ts', from: "'retention.ms': '-1',", to: '' }],
    test: restores,
  },
  {
    id: 557,
    name: 'a repartition topic is purged beyond the committed offset',
    edits: [
      { file: 'processing/src/run/maintenance.ts', from: 'input.committedOffset >', to: 'input.offset >' },
      { file: 'processing/src/run/maintenance.ts', from: 'committedOffset: offset', to: 'offset' },
    ],
    test: restores,
  },
  {
    id: 558,
    name: 'a transaction has offsets only for the inputs that its tasks have read',
    edits: [
      {
        file: 'processing/src/run/commit-tasks.ts',
        from: '[...read, { ...own, offset: state.position(own) }]',
        to: 'read.filter(({ topic, offset }) => offset !== inputs.get(topic)!.committedOffset)',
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
