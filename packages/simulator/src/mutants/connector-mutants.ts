import type { Mutant } from './mutant.ts';

const source = 'connectors/src/source/source-task.ts';
const sink = 'connectors/src/sink/sink-task.ts';

/** Bugs with which a connector's runner loses or repeats records. */
export const connectorMutants: readonly Mutant[] = [
  {
    id: 574,
    name: 'a source commits its position after its records',
    edits: [
      {
        file: source,
        from: 'records.push(positionRecord(this.partition, position, topics()));',
        to: 'if (records.length > 0) await committer.commitRecords(records.splice(0), () => this.#consumer.atOffsets([])).catch((error) => { throw this.#commitFailed(error); });\nrecords.push(positionRecord(this.partition, position, topics()));',
      },
    ],
    profile: 'connectors',
  },
  {
    id: 575,
    name: 'a source confirms a batch whose commit has failed',
    edits: [
      {
        file: source,
        from: 'throw error instanceof MoldauError ? this.#commitFailed(error) : error;',
        to: 'for (const committed of callbacks) committed();\nthrow error instanceof MoldauError ? this.#commitFailed(error) : error;',
      },
    ],
    profile: 'connectors',
  },
  {
    id: 576,
    name: "a source's transaction has no offset that fences a former owner",
    knownSeed: 5,
    edits: [{ file: source, from: '[{ ...this.partition, offset: this.#stored.end + COMMIT_OFFSETS }]', to: '[]' }],
    profile: 'connectors',
  },
  {
    id: 577,
    name: 'a sink does not wait for the acknowledgment of a dead letter',
    edits: [
      { file: sink, from: 'await deadLetters.send(', to: '((letter) => deadLetters.send(letter).catch(() => {}))(' },
    ],
    profile: 'connectors',
  },
  {
    id: 578,
    name: 'the first half of a split batch stores the offset of the whole',
    edits: [{ file: sink, from: 'before(records[half], next)', to: 'next' }],
    profile: 'connectors',
  },
  {
    id: 579,
    name: 'a sink takes a write with a temporary error for a success',
    edits: [
      {
        file: sink,
        from: 'if (!(cause instanceof InvalidDataError) ||',
        to: 'if (cause instanceof RetriableError) { this.#position = next; this.#committing ??= this.#commit(); return; }\nif (!(cause instanceof InvalidDataError) ||',
      },
    ],
    profile: 'connectors',
  },
];
