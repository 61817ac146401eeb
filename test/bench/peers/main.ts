// Compares Moldau with Apache Kafka, using the same client and settings. Both acknowledge from the page cache.
// `report` writes the results in a JSON file into the manual instead.
import { accessSync, constants } from 'node:fs';
import { dirname, join } from 'node:path';
import { java } from '../../conformance/clients/java.ts';
import { commandLine, exitWithUsageError } from '../../kit/command-line.ts';
import { calibrate, machine, watchSteal } from '../calibration.ts';
import { calibrationLine } from '../report.ts';
import { ClusterPool, KAFKAS } from './cluster-pool.ts';
import { compareWithBest } from './compare-peers.ts';
import type { Plan } from './comparisons.ts';
import { writePage } from './page.ts';
import { addResults, inOrder, readRows } from './results.ts';
import { boundStatus, type Row } from './row.ts';
import { terminalReport } from './tables.ts';
import { type PeerWorkload, workloads } from './workloads.ts';

const options = commandLine(
  'bench:peers',
  {
    quick: { type: 'boolean', default: false, describe: 'minutes instead of hours' },
    only: {
      type: 'array',
      string: true,
      describe: 'these workloads, such as W1 C3; growth and W14 run only when named',
    },
    json: { type: 'string', describe: 'a file for the results; those of other workloads are kept' },
    seconds: { type: 'number', describe: 'length of a run (60; 10 when quick)' },
    runs: { type: 'number', describe: 'runs of each workload (5; 3 when quick, and 1 of C2 and growth)' },
    warm: { type: 'number', describe: 'seconds of load before a run counts (60; 20 when quick)' },
    kafka: { choices: ['both', 'default', 'tuned'], default: 'both', describe: 'the settings of Apache Kafka' },
    partitions: { type: 'number', default: 10_000, describe: 'number of partitions in C2' },
    minutes: { type: 'number', default: 20, describe: 'length of W14' },
    port: { type: 'number', default: 0, describe: 'the first of 203 ports; 0 takes free ones' },
    page: { type: 'string', describe: 'where `report` writes (docs/reference/benchmarks.md)' },
  },
  ['report'],
);
const { quick, json, seconds = quick ? 10 : 60, runs = quick ? 3 : 5, warm = quick ? 20 : 60 } = options;

if (options._.includes('report')) report();
else await measure(chosen(), plan());

function report(): void {
  const rows = earlierRows();
  if (rows.length === 0)
    exitWithUsageError('report: --json must name a file with results; npm run bench:peers -- --json FILE writes one');
  const page = options.page ?? join(import.meta.dirname, '../../../docs/reference/benchmarks.md');
  try {
    writePage(page, rows);
  } catch (error) {
    exitWithUsageError(`${page}: ${(error as Error).message}`);
  }
  print(rows);
}

function earlierRows(): Row[] {
  try {
    if (json !== undefined) accessSync(dirname(json), constants.W_OK);
    return json === undefined ? [] : readRows(json);
  } catch (error) {
    return exitWithUsageError(
      `--json ${json} cannot store the results (${(error as Error).message}); name another file`,
    );
  }
}

function chosen(): PeerWorkload[] {
  const all = workloads(options);
  const names = options.only?.flatMap((name) => name.split(','));
  const isNamed = ({ id }: PeerWorkload, name: string) => `${id}-`.toLowerCase().startsWith(`${name}-`.toLowerCase());
  if (names === undefined) return all.filter(({ onRequest }) => !onRequest);
  if (names.length === 0 || !names.every((name) => all.some((workload) => isNamed(workload, name))))
    exitWithUsageError(`--only must name some of ${all.map(({ id }) => id).join(', ')}`);
  return all.filter((workload) => names.some((name) => isNamed(workload, name)));
}

function plan(): Plan {
  const { partitions, minutes, kafka } = options;
  for (const [name, value] of Object.entries({ seconds, minutes }))
    if (!(value > 0)) exitWithUsageError(`--${name} must be above 0`);
  for (const [name, value] of Object.entries({ runs, partitions }))
    if (!Number.isInteger(value) || value < 1) exitWithUsageError(`--${name} must be a positive integer`);
  if (!(warm >= 0)) exitWithUsageError('--warm must not be negative');
  const kafkas = Object.entries(KAFKAS).flatMap(([settings, name]) => ([settings, 'both'].includes(kafka) ? name : []));
  return { seconds, runs, longRuns: options.runs ?? (quick ? 1 : runs), warmSeconds: warm, kafkas };
}

async function measure(list: readonly PeerWorkload[], plan: Plan): Promise<void> {
  earlierRows(); // rejects an unusable file before anything runs
  const pool = new ClusterPool(options.port);
  process.setMaxListeners(0); // each cluster adds an exit listener
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => pool.close().then(() => process.exit(1)));
  const calibration = await calibrate();
  process.stdout.write(`${machine()}\n${calibrationLine(calibration)}\n`);
  const about = `Apache Kafka ${await java.install()}, ${machine()}`;
  const rows: Row[] = [];
  for (const { id, what, metrics, notes, compare } of list) {
    const [begin, stealPercent] = [performance.now(), watchSteal()];
    try {
      const outcome = await compare(pool, plan, metrics);
      if (pool.closed) return; // a signal has stopped the clusters during their runs
      const conditions = {
        machine: about,
        calibration: calibrationLine(calibration),
        seconds,
        warmSeconds: warm,
        stealPercent: stealPercent(),
      };
      const common = { id, what, notes: [...notes, ...outcome.notes], conditions };
      const measured = metrics.map((metric) => ({ ...common, ...metric, ...compareWithBest(metric, outcome) }));
      rows.push(...measured);
      if (json !== undefined) addResults(json, { machine: machine(), calibration, rows: measured });
      printProgress(id, performance.now() - begin, measured, outcome.notes);
    } catch (error) {
      if (pool.closed) return;
      process.stderr.write(`${id} has no result: ${(error as Error).message}\n`);
      process.exitCode = 1;
      await pool.clear();
    }
  }
  await pool.close();
  if (rows.length > 0) print(rows);
}

function printProgress(id: string, tookMs: number, rows: readonly Row[], notes: readonly string[]): void {
  const bounded = rows.filter(({ least }) => least !== undefined);
  const ratios = bounded.map((row) => `${row.metric} ${row.ratio.toFixed(2)} ${boundStatus(row) ?? ''}`.trim());
  process.stderr.write(`${[`${id} took ${Math.round(tookMs / 1000)} s`, ...ratios, ...notes].join('; ')}\n`);
}

function print(rows: readonly Row[]): void {
  process.stdout.write(`\n${terminalReport(inOrder(rows))}`);
}
