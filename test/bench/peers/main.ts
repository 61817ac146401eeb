// Compares Moldau with Apache Kafka, using the same client and settings.
// `report` writes the results in a JSON file into the manual and the README instead.
import { accessSync, constants } from 'node:fs';
import { dirname, join } from 'node:path';
import { java } from '../../kit/clients/java.ts';
import { commandLine, exitWithUsageError } from '../../kit/command-line.ts';
import { calibrate, machine, watchSteal } from '../calibration.ts';
import { calibrationLine } from '../report.ts';
import { installMoldau } from '../systems/installed-moldau.ts';
import { againstBaseline, prepareBaseline } from './baseline.ts';
import { type Baseline, ClusterPool, KAFKAS } from './cluster-pool.ts';
import { compareWithBest, overloadNotes } from './compare-peers.ts';
import type { Plan } from './comparisons.ts';
import { writePage } from './page.ts';
import { PUBLISHED } from './published.ts';
import { writeReadme } from './readme.ts';
import { addResults, inOrder, readRows } from './results.ts';
import { boundStatus, type Row } from './row.ts';
import { terminalReport } from './tables.ts';
import type { PeerWorkload } from './workload.ts';
import { isNamed, THREE_NODES_RATE, workloads } from './workloads.ts';

const options = commandLine(
  'bench:peers',
  {
    quick: { type: 'boolean', default: false, describe: 'minutes instead of hours' },
    only: {
      type: 'array',
      string: true,
      describe: 'these workloads, such as everyday failover-leader; growth and soak run only when named',
    },
    published: { type: 'boolean', conflicts: 'only', describe: 'the workloads of the results page' },
    json: { type: 'string', describe: 'a file for the results; those of other workloads are kept' },
    seconds: { type: 'number', describe: 'length of a run (60; 10 when quick)' },
    runs: { type: 'number', describe: 'runs of each workload (5; 3 when quick, and 1 of many-partitions and growth)' },
    warm: { type: 'number', describe: 'least seconds of load before a run of Kafka counts (60; 20 when quick)' },
    'warm-limit': {
      type: 'number',
      describe: 'most further seconds per workload and node while Kafka gets faster (twice --warm)',
    },
    baseline: { type: 'string', describe: 'compare with the Moldau in this checkout instead of Kafka' },
    'baseline-flags': {
      type: 'string',
      describe: 'compare with a node that has exactly these flags of Node instead of Kafka; an empty value means none',
    },
    beside: {
      type: 'string',
      conflicts: ['baseline', 'baseline-flags'],
      describe: 'also measure the Moldau in this checkout, in the same rounds as Kafka',
    },
    'flush-seconds': { type: 'number', default: 60, describe: 'length of a run of durable-flushes' },
    kafka: { choices: ['both', 'default', 'tuned'], default: 'both', describe: 'the settings of Apache Kafka' },
    partitions: { type: 'number', default: 10_000, describe: 'number of partitions in many-partitions' },
    scale: { type: 'number', describe: 'size of the backlogs in catch-up and compaction (1; less below --seconds 10)' },
    minutes: { type: 'number', default: 20, describe: 'length of soak' },
    'three-nodes-rate': { type: 'number', default: THREE_NODES_RATE, describe: 'records per second in three-nodes' },
    port: { type: 'number', default: 0, describe: 'the first of 258 ports; 0 takes free ones' },
    page: { type: 'string', describe: 'where `report` writes (docs/reference/benchmarks.md and README.md)' },
  },
  ['report'],
);
const { quick, json, seconds = quick ? 10 : 60, runs = quick ? 3 : 5, warm = quick ? 20 : 60 } = options;
const { scale = Math.min(1, seconds / 10) } = options;

if (options._.includes('report')) report();
else await measure(chosen(), plan(), await baseline());

function report(): void {
  const rows = earlierRows();
  if (rows.length === 0)
    exitWithUsageError('report: --json must name a file with results; npm run bench:peers -- --json FILE writes one');
  const root = join(import.meta.dirname, '../../..');
  const write = (writer: typeof writePage, file: string) => {
    try {
      writer(file, rows);
    } catch (error) {
      exitWithUsageError(`${file}: ${(error as Error).message}`);
    }
  };
  write(writePage, options.page ?? join(root, 'docs/reference/benchmarks.md'));
  if (options.page === undefined) write(writeReadme, join(root, 'README.md'));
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
  const all = workloads({ ...options, scale });
  if (options.published) return all.filter(({ id }) => id in PUBLISHED);
  const names = options.only?.flatMap((name) => name.split(','));
  if (names === undefined) return all.filter(({ onRequest }) => !onRequest);
  if (names.length === 0 || !names.every((name) => all.some((workload) => isNamed(workload, name))))
    exitWithUsageError(`--only must name some of ${all.map(({ id }) => id).join(', ')}`);
  return all.filter((workload) => names.some((name) => isNamed(workload, name)));
}

function plan(): Plan {
  const { partitions, minutes, kafka, flushSeconds, threeNodesRate, warmLimit = 2 * warm } = options;
  for (const [name, value] of Object.entries({ seconds, scale, minutes, 'flush-seconds': flushSeconds }))
    if (!(value > 0)) exitWithUsageError(`--${name} must be above 0`);
  for (const [name, value] of Object.entries({ runs, partitions, 'three-nodes-rate': threeNodesRate }))
    if (!Number.isInteger(value) || value < 1) exitWithUsageError(`--${name} must be a positive integer`);
  for (const [name, value] of Object.entries({ warm, 'warm-limit': warmLimit }))
    if (!(value >= 0)) exitWithUsageError(`--${name} must not be negative`);
  const rivals = Object.entries(KAFKAS).flatMap(([settings, name]) => ([settings, 'both'].includes(kafka) ? name : []));
  return {
    seconds,
    runs,
    longRuns: options.runs ?? (quick ? 1 : runs),
    warmSeconds: warm,
    warmLimitSeconds: warmLimit,
    rivals,
    beside: [],
  };
}

async function baseline(): Promise<Baseline | undefined> {
  const [option, path] = options.beside === undefined ? ['baseline', options.baseline] : ['beside', options.beside];
  if (path === undefined && options.baselineFlags === undefined) return undefined;
  return await prepareBaseline(path, options.baselineFlags).catch((error: Error) =>
    exitWithUsageError(`--${option} ${path ?? '.'}: ${error.message}`),
  );
}

async function measure(list: readonly PeerWorkload[], planned: Plan, other?: Baseline): Promise<void> {
  earlierRows(); // rejects an unusable file before anything runs
  const pool = new ClusterPool(options.port, other);
  const replacesKafka = other !== undefined && options.beside === undefined;
  const plan = { ...planned, ...(other && (replacesKafka ? { rivals: [other.name] } : { beside: [other.name] })) };
  process.setMaxListeners(0); // each cluster adds an exit listener
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => pool.close().then(() => process.exit(1)));
  const calibration = await calibrate();
  await installMoldau();
  process.stdout.write(`${machine()}\n${calibrationLine(calibration)}\n`);
  const about = `Apache Kafka ${await java.install()}, ${machine()}`;
  const rows: Row[] = [];
  for (const { id, what, metrics, notes, compare } of replacesKafka ? list.map(againstBaseline) : list) {
    const [begin, stealPercent] = [performance.now(), watchSteal()];
    try {
      const outcome = await compare(pool, plan, metrics);
      if (pool.closed) return; // a signal has stopped the clusters during their runs
      const conditions = {
        machine: about,
        calibration: calibrationLine(calibration),
        seconds,
        warmSeconds: warm,
        ...(outcome.warmedSeconds && { warmedSeconds: outcome.warmedSeconds }),
        stealPercent: stealPercent(),
      };
      const measured = metrics.map((metric) => {
        const compared = compareWithBest(metric, outcome);
        const all = [...overloadNotes(outcome, compared.rival), ...outcome.notes, ...notes];
        return { id, what, notes: all, conditions, ...metric, ...compared };
      });
      rows.push(...measured);
      if (json !== undefined) addResults(json, { machine: machine(), calibration, rows: measured });
      printProgress(id, performance.now() - begin, measured, notes);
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

function printProgress(id: string, tookMs: number, rows: readonly Row[], usualNotes: readonly string[]): void {
  const notes = new Set(rows.flatMap((row) => row.notes).filter((note) => !usualNotes.includes(note)));
  const warmed = Object.entries(rows[0]!.conditions.warmedSeconds ?? {}).map(
    ([name, time]) => `${name} warmed ${time} s`,
  );
  const bounded = rows.filter(({ least }) => least !== undefined);
  const ratios = bounded.map((row) => `${row.metric} ${row.ratio.toFixed(2)} ${boundStatus(row) ?? ''}`.trim());
  process.stderr.write(`${[`${id} took ${Math.round(tookMs / 1000)} s`, ...warmed, ...ratios, ...notes].join('; ')}\n`);
}

function print(rows: readonly Row[]): void {
  process.stdout.write(`\n${terminalReport(inOrder(rows))}`);
}
