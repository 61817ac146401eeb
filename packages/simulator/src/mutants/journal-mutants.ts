import type { Mutant } from './mutant.ts';

const journal = 'storage/src/journal/journal.ts';
const replay = 'storage/src/journal/replay-journal.ts';
const durability = 'storage/src/append/log-durability.ts';
const log = 'storage/src/log/log.ts';
const writer = 'storage/src/append/log-writer.ts';
const deferredTest = 'storage/src/append/deferred-write.test.ts';
const test = 'storage/src/journal/journal.test.ts';

/** Bugs in the journal that logs share: in its commits, its replay and its trimming. */
export const journalMutants: readonly Mutant[] = [
  {
    id: 130,
    name: 'the journal is not replayed',
    edits: [{ file: replay, from: 'if (checkpoint === undefined) continue;', to: 'continue;' }],
  },
  {
    id: 131,
    name: 'the replay removes the journal before the segments are flushed',
    edits: [{ file: replay, from: 'await fdatasync(file);', to: '' }],
  },
  {
    id: 134,
    name: 'the journal is trimmed before the segments are flushed',
    edits: [{ file: journal, from: 'await member.flushEntries().catch((error: IoError) => error);', to: 'undefined;' }],
  },
  {
    id: 136,
    name: 'a commit of the journal is not flushed',
    edits: [{ file: journal, from: 'handle.fdatasync((error) => {', to: 'queueMicrotask(() => { const error = null;' }],
  },
  {
    id: 137,
    name: 'a journal entry counts as flushed before the earlier writes of its log',
    edits: [{ file: durability, from: ' && this.#journaledFrom <= flushed', to: '' }],
  },
  {
    id: 515,
    name: 'the journal is trimmed before the deferred write',
    edits: [{ file: durability, from: 'await deferred.whenWritten();', to: '' }],
  },
  {
    id: 516,
    name: 'the journal is trimmed although a full disk has kept a log from its deferred write',
    edits: [{ file: journal, from: 'if (isIncomplete) throw UNWRITTEN;', to: '' }],
    test: deferredTest,
  },
  {
    id: 517,
    name: 'a truncation on a full disk voids the journal entries of a deferred write',
    edits: [{ file: log, from: 'await this.#writer.writeDeferred();', to: '' }],
    test: deferredTest,
  },
  {
    id: 518,
    name: 'a journal entry ignores the deferred batches before it',
    edits: [{ file: writer, from: 'segment.bytes + before,', to: 'segment.bytes,' }],
  },
  {
    id: 519,
    name: 'retention deletes the segment of a deferred write',
    edits: [{ file: 'storage/src/log/log-cleanup.ts', from: ', kept())', to: ')' }],
    test: deferredTest,
  },
  {
    id: 520,
    name: 'a producer snapshot includes deferred batches',
    edits: [
      {
        file: 'storage/src/producers/producer-state.ts',
        from: 'flushedOffset, segmentsEndOffset) as',
        to: 'flushedOffset) as',
      },
    ],
    test: deferredTest,
  },
  {
    id: 521,
    name: 'a segment is rolled before its deferred write',
    edits: [{ file: writer, from: ' || this.deferred.segment !== undefined', to: '' }],
    test: deferredTest,
  },
  {
    id: 522,
    name: 'a search by time on a full disk misses deferred records',
    edits: [{ file: 'storage/src/read/disk-reader.ts', from: 'isPartial = log.hasDeferredWrite;', to: '' }],
    test: deferredTest,
  },
  {
    id: 523,
    name: 'a job starts before the deferred write',
    edits: [{ file: writer, from: 'return this.blocked === undefined;', to: 'return false;' }],
    test: deferredTest,
  },
  {
    id: 524,
    name: 'the replay takes a corrupt commit for a torn one',
    edits: [
      { file: 'storage/src/journal/read-journal-file.ts', from: ': isPadding(position + bytes);', to: ': true;' },
    ],
    test: test,
  },
  {
    id: 525,
    name: 'every small commit writes the padding again',
    edits: [{ file: journal, from: 'if (file.bytes <= file.paddedTo) return [commit];', to: '' }],
    test: test,
  },
  {
    id: 526,
    name: 'a failed write does not free the ballast',
    edits: [{ file: writer, from: 'this.#directory.journal?.makeRoom();', to: '' }],
    test: deferredTest,
  },
  {
    id: 527,
    name: 'a write is deferred although the ballast has no space for it',
    edits: [{ file: writer, from: '!this.#directory.journal!.ballast.covers(bytes.length)', to: 'false' }],
    test: deferredTest,
  },
];
