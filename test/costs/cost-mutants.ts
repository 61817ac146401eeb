import type { Edit } from '../../packages/simulator/src/mutants/mutant.ts';

/** An inefficiency that changes no response, so that only a cost test can detect it. */
export interface CostMutant {
  readonly name: string;
  readonly edits: readonly Edit[];
  /** Matches the name of a test that must fail. */
  readonly test: RegExp;
}

const ONE_CALL = "process.getBuiltinModule('node:fs').fstatSync(0);";

function before(file: string, from: string, statement: string): Edit[] {
  return [{ file, from, to: `${statement} ${from}` }];
}

const REGIONS = 'if (fetch.takesRegions && log.reader.readParts)';
const FOLLOWER = 'let response = records as unknown as LeaderResponse;';

export const costMutants: readonly CostMutant[] = [
  {
    name: 'produce copies the batches of a request',
    edits: [
      {
        file: 'broker/src/api/records/produce.ts',
        from: 'records ?? NO_BYTES',
        to: 'Buffer.from(records ?? NO_BYTES)',
      },
    ],
    test: /of produce .* in copies/,
  },
  {
    name: 'produce makes one more system call',
    edits: before(
      'broker/src/api/records/produce.ts',
      'if (transactionalId === null) return append(remainingMs);',
      ONE_CALL,
    ),
    test: /of produce .* in system calls/,
  },
  {
    name: 'the cache keeps objects for each small batch',
    edits: [{ file: 'storage/src/read/batch-cache.ts', from: 'growing?.next === from &&', to: 'false &&' }],
    test: /of small batches .*in objects/,
  },
  {
    name: 'a fetch response does not release its frames',
    edits: [{ file: 'broker/src/api/records/fetch.ts', from: 'context.releaseWhenSent?.(holds);', to: ';' }],
    test: /of small batches .*in memory/,
  },
  {
    name: 'fetch copies from the cache instead of using sendfile',
    edits: [{ file: 'replication/src/leader/read-partition.ts', from: REGIONS, to: 'if (false)' }],
    test: /of fetch .* in copies/,
  },
  {
    name: 'fetch makes one more system call',
    edits: before('replication/src/leader/read-partition.ts', REGIONS, ONE_CALL),
    test: /of fetch .* in system calls/,
  },
  {
    name: 'a follower copies the fetched records, byte by byte',
    edits: before(
      'replication/src/follower/replica-fetcher.ts',
      FOLLOWER,
      `const copy = Buffer.allocUnsafeSlow(records.records.length);
      for (let at = 0; at < copy.length; at++) copy[at] = records.records[at];
      records = { ...records, records: copy };`,
    ),
    test: /of replication .* in copies/,
  },
  {
    name: 'a follower makes one more system call',
    edits: before(
      'replication/src/follower/replica-fetcher.ts',
      FOLLOWER,
      `if (records.records.length > 0) ${ONE_CALL}`,
    ),
    test: /of replication .* in system calls/,
  },
];
