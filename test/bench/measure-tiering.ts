// Runs tiered storage on MinIO under load and through failures. A lost or different record ends it with an error.
import { s3Programs, startS3Server } from '../kit/tiering/s3-servers.ts';
import { table } from './report.ts';
import { flippedByte, leaderFailures, outages, restore, retriedBatch } from './tiering/fault-scenarios.ts';
import { ingest, manyReaders, moveReplica, readHistory, transactions } from './tiering/load-scenarios.ts';
import { produceLatency } from './tiering/produce-latency.ts';
import { type Row, TieredBench } from './tiering/tiered-bench.ts';

/** `only` can select the comparison of produce latencies, which has `runs` of about `seconds` for each topic. */
export async function measureTiering(scale: number, { only = '', runs = 3, seconds = 15 } = {}): Promise<string> {
  if (only !== '' && only !== 'latency') throw new Error(`tiering has no part named ${only}; use --only latency`);
  await using server = await startS3Server(s3Programs.MinIO);
  await using bench = new TieredBench(server, scale);
  await bench.startEmpty();
  const rows: Row[][] = [];
  const latency = () => produceLatency(bench, runs, seconds);
  const others = [
    ingest,
    readHistory,
    transactions,
    manyReaders,
    moveReplica,
    retriedBatch,
    flippedByte,
    outages,
    leaderFailures,
    restore,
  ];
  for (const scenario of [latency, ...(only === '' ? others : [])]) {
    rows.push(await scenario(bench));
    process.stderr.write(
      `${scenario.name}: ${rows
        .at(-1)!
        .map(([, measured]) => measured)
        .join('; ')}\n`,
    );
  }
  return table([`tiered storage at scale ${scale}`, 'measured', 'target at scale 1'], rows.flat(), 3);
}
