// Compares the PostgreSQL source with exactly-once Debezium. A missing or repeated record ends it with an error.
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { exitWithUsageError } from '../kit/command-line.ts';
import { installDebezium } from '../kit/connect/debezium.ts';
import { installPostgres, Postgres } from '../kit/postgres/postgres.ts';
import { type Spread, spread } from '../kit/statistics.ts';
import { measureCapture, type Result, ROWS_PER_TRANSACTION } from './connectors/capture-run.ts';
import { startDebezium, startSourceWorker } from './connectors/contenders.ts';
import { type BenchOptions, whole } from './processing/processing-bench.ts';
import { table } from './report.ts';

const ROWS = 100_000;
const EVENTS = 100;

const MEASUREMENTS: readonly [name: string, of: (result: Result) => number | undefined, target?: string][] = [
  ['Stream, rows/s', ({ stream }) => stream.rowsPerSecond, 'ratio ≥ 1'],
  ['Stream, CPU µs per row', ({ stream }) => stream.cpuMicrosPerRow],
  ['Snapshot, rows/s', ({ snapshot }) => snapshot.rowsPerSecond, 'ratio ≥ 1'],
  ['Snapshot, CPU µs per row', ({ snapshot }) => snapshot.cpuMicrosPerRow],
  ['Bytes per record', ({ bytesPerRow }) => bytesPerRow],
  ['Peak resident memory, MB', ({ peakBytes }) => peakBytes / 1e6, 'ratio ≤ 0.7'],
  ['Outbox table, median ms', ({ outboxTableMs }) => outboxTableMs, '≤ 50 ms'],
  ['`sendOutbox`, median ms', ({ sendOutboxMs }) => sendOutboxMs, '≤ 50 ms'],
];

/** Yields a line for each run, and then the table of medians. A failure keeps the logs. */
export async function* measureConnectors(options: BenchOptions): AsyncGenerator<string> {
  if (!(options.runs >= 1 && options.scale > 0)) exitWithUsageError('--runs must be at least 1, and --scale above 0');
  yield `Debezium ${await installDebezium()}, PostgreSQL ${await installPostgres()}`;
  const cluster = await ProcessCluster.up(['--nodes', String(options.nodes)]);
  try {
    yield* compare(cluster, options);
  } catch (cause) {
    await cluster.close({ keep: true });
    throw new Error(`the benchmark has failed; see the logs in ${cluster.directory}`, { cause });
  }
  await cluster.close();
}

async function* compare(cluster: ProcessCluster, { scale, runs }: BenchOptions): AsyncGenerator<string> {
  const rows = Math.ceil((ROWS * scale) / ROWS_PER_TRANSACTION) * ROWS_PER_TRANSACTION;
  const events = Math.max(10, Math.round(EVENTS * scale));
  await using postgres = await Postgres.start({ settings: { autovacuum: 'off', max_slot_wal_keep_size: '20GB' } });
  await using moldau = await startSourceWorker(cluster);
  await using debezium = await startDebezium(cluster);
  const workload = { client: await cluster.connect(), postgres, rows, events };
  const results: Record<typeof moldau.name, Result[]> = { Moldau: [], Debezium: [] };
  for (let run = 0; run <= runs; run++) {
    for (const contender of [moldau, debezium]) {
      const result = await measureCapture(workload, contender, `${contender.name.toLowerCase()}${run}`);
      if (run > 0) results[contender.name].push(result);
      const rates = `stream ${whole(result.stream.rowsPerSecond)}, snapshot ${whole(result.snapshot.rowsPerSecond)} rows/s`;
      yield `${run === 0 ? 'warm-up' : `run ${run}`}, ${contender.name}: ${rates}; all ${whole(2 * rows)} rows arrived once`;
    }
  }
  const lines = MEASUREMENTS.map(([name, of, target = '']) => {
    const ours = spread(results.Moldau.flatMap((result) => of(result) ?? []));
    const theirs = spread(results.Debezium.flatMap((result) => of(result) ?? []));
    const comparison =
      theirs.runs.length > 0 ? [cell(theirs), (ours.median / theirs.median).toFixed(2)] : ['not run', ''];
    return [name, cell(ours), ...comparison, target];
  });
  yield `\n${table(['Measurement', 'Moldau', 'Debezium', 'Ratio', 'Target'], lines, 1)}`;
}

function cell({ median, min, max }: Spread): string {
  return whole(min) === whole(max) ? whole(median) : `${whole(median)} (${whole(min)}-${whole(max)})`;
}
