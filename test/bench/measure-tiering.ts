// Runs tiered storage on MinIO under load and through failures. A lost or different record ends it with an error.
import { s3Programs, startS3Server } from '../kit/tiering/s3-servers.ts';
import { table } from './report.ts';
import { flippedByte, leaderFailures, outages, restore, retriedBatch } from './tiering/fault-scenarios.ts';
import { ingest, manyReaders, moveReplica, readHistory, transactions } from './tiering/load-scenarios.ts';
import { type Row, TieredBench } from './tiering/tiered-bench.ts';

export async function measureTiering(scale: number): Promise<string> {
  await using server = await startS3Server(s3Programs.MinIO);
  await using bench = new TieredBench(server, scale);
  await bench.startEmpty();
  const rows: Row[][] = [];
  for (const scenario of [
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
  ]) {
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
