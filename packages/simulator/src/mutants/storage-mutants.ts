import type { Mutant } from './mutant.ts';

const durability = 'storage/src/append/log-durability.ts';
const parts = 'storage/src/read/read-parts.test.ts';
const recovery = 'storage/src/recovery/recover-log.ts';

/** Bugs in log storage and recovery. */
export const storageMutants: readonly Mutant[] = [
  {
    id: 15,
    name: 'the epoch cache is not truncated with the log',
    edits: [{ file: 'storage/src/log/log.ts', from: 'this.#epochs.truncateFromEnd(offset);', to: '' }],
    test: 'storage/src/log/log.test.ts',
  },
  {
    id: 25,
    name: 'fdatasync is skipped',
    edits: [
      { file: durability, from: 'handle.fdatasync((error) => {', to: 'queueMicrotask(() => { const error = null;' },
    ],
  },
  {
    id: 26,
    name: 'an fdatasync error is ignored',
    edits: [
      {
        file: durability,
        from: 'if (error) directory.fail(error);\n      else if (isOpen',
        to: 'if (isOpen',
      },
    ],
  },
  {
    id: 27,
    name: 'the directory is not flushed when a segment is created',
    edits: [
      {
        file: 'storage/src/directory/replica-files.ts',
        from: 'segment.file.use(() => this.#directory.files.syncDirectory(this.path))',
        to: 'segment.file.use(async () => {})',
      },
    ],
  },
  {
    id: 28,
    name: 'recovery truncates at the first corrupt batch, even below the flushed offset',
    edits: [
      { file: recovery, from: 'if (corruption !== undefined) return corruption;', to: '' },
      { file: recovery, from: 'if (this.#endOffset < this.#flushedOffset) {', to: 'if (this.#endOffset < 0) {' },
    ],
    test: 'storage/src/directory/log-manager.test.ts',
  },
  {
    id: 29,
    name: 'an index entry is used without verification',
    edits: [
      {
        file: 'storage/src/read/cold-read.ts',
        from: 'position === start.position && !start.matches(bytes)',
        to: 'false',
      },
    ],
    test: 'storage/src/directory/log-manager.test.ts',
  },
  {
    id: 30,
    name: 'a short write is treated as complete',
    edits: [
      {
        file: 'server/src/io/disk/system-file.ts',
        from: 'if (rest.length === 0) done(null);',
        to: 'if (bytes > 0) done(null);',
      },
    ],
    test: 'server/src/io/disk/system-file.test.ts',
  },
  {
    id: 33,
    name: 'retention deletes uncommitted records',
    edits: [{ file: 'storage/src/log/retention.ts', from: 'segment.nextOffset > highWatermark || ', to: '' }],
    test: 'storage/src/log/retention.test.ts',
  },
  {
    id: 67,
    name: 'a segment keeps its maximum timestamp after a truncation',
    edits: [{ file: 'storage/src/segment/log-segment.ts', from: 'this.maxTimestamp = found.maxTimestamp;', to: '' }],
  },
  {
    id: 74,
    name: 'a lookup by timestamp skips the segment with that maximum timestamp',
    edits: [
      {
        file: 'storage/src/read/search-by-time.ts',
        from: 'segment.maxTimestamp < wanted',
        to: 'segment.maxTimestamp <= wanted',
      },
    ],
  },
  {
    id: 56,
    name: 'a completed flush ignores the log generation',
    edits: [{ file: durability, from: 'isOpen && generation === this.#writer.generation', to: 'isOpen' }],
    test: 'storage/src/append/log-writer.slow.test.ts',
  },
  {
    id: 60,
    name: 'data found after a crash is treated as flushed',
    edits: [
      { file: recovery, from: 'if (end > middle) await rewriteRange(file, middle, end, pause);', to: '' },
      { file: recovery, from: 'if (end < to || end > middle) await fdatasync(file);', to: '' },
    ],
  },
  {
    id: 110,
    name: 'regions extend to the log end offset',
    edits: [
      {
        file: 'storage/src/read/log-reader.ts',
        from: '|| read(this.#log.highWatermark);',
        to: '|| read(this.#log.endOffset);',
      },
    ],
    test: parts,
  },
  {
    id: 111,
    name: 'pages evicted from the page cache are sent without verification',
    edits: [
      { file: 'storage/src/read/read-parts.ts', from: '!handle.pages.has(position, end - position)', to: 'false' },
      {
        file: 'storage/src/segment/segment-region.ts',
        from: 'this.file.pages?.has(position, end - position) === true',
        to: 'true',
      },
    ],
    test: parts,
  },
  {
    id: 112,
    name: 'pages that the kernel read ahead count as verified',
    edits: [{ file: 'storage/src/segment/watched-file.ts', from: ' + READ_AHEAD_BYTES)', to: ')' }],
    test: parts,
  },
  {
    id: 113,
    name: 'a file is truncated under its regions',
    edits: [{ file: 'storage/src/segment/truncate-segment-file.ts', from: 'size >= old.lentBytes', to: 'true' }],
    test: parts,
  },
];
