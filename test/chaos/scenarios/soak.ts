import { appendFileSync, chmodSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { SeededRandom } from '@moldau/simulator';
import { startKafka } from '../../kit/clusters/apache-kafka.ts';
import { FormerVersion } from '../../kit/clusters/former-version.ts';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { installPostgres } from '../../kit/postgres/postgres.ts';
import { s3Programs, startS3Server } from '../../kit/tiering/s3-servers.ts';
import { s3Settings } from '../../kit/tiering/s3-settings.ts';
import { within } from '../../kit/until.ts';
import type { Scenario, ScenarioContext } from '../scenario.ts';
import { startChurn } from '../soak/churn.ts';
import { startConnectors } from '../soak/connectors.ts';
import { Faults } from '../soak/faults.ts';
import { measureGrowth, type Sample } from '../soak/growth.ts';
import { Monitor, TIMEOUT_MS } from '../soak/monitor.ts';
import { Nodes } from '../soak/nodes.ts';
import { startRegistry } from '../soak/registry.ts';
import { runRound } from '../soak/run-round.ts';
import { startLedgers, startMirror, startQueue, startTiering, startTopology } from '../soak/sequences.ts';
import { takeSample } from '../soak/take-sample.ts';
import type { Finish, Soak } from '../soak/workload.ts';

/** The format of release e009f1e. */
const FORMER_FORMAT = 16;
const MINUTE_MS = 60_000;
const ROUND_MINUTES = 3;
const CHECKED_FROM_MINUTES = 120;
const WATCH_MS = 3000;
/** Each server and application has a listener that kills it when this process exits. */
const EXIT_LISTENERS_MAX = 20;
/** Ends a round or a final check that hangs in a call without a limit of its own. */
const HANG_MS = 20 * MINUTE_MS;

/** All features on one secured cluster, under faults and through an upgrade. docs/development/soak.md has the method. */
export const soak: Scenario = {
  name: 'soak',
  onRequest: true,
  async run(context) {
    process.setMaxListeners(EXIT_LISTENERS_MAX);
    await installPostgres();
    const cluster = context.cluster();
    await using resources = new AsyncDisposableStack();
    using monitor = new Monitor(cluster, context.log);
    monitor.report(`seed ${context.seed}; soak.log, samples.jsonl and all other files are in ${cluster.directory}`);
    resources.defer(redirectTemporaryFiles(cluster));
    const former = resources.use(new FormerVersion(FORMER_FORMAT));
    const minio = resources.adopt(await startS3Server(s3Programs.MinIO), (server) => server.stop());
    const settings = { 'log.roll.ms': MINUTE_MS, 'log.retention.check.interval.ms': MINUTE_MS };
    const kafka = resources.adopt(await startKafka({ settings }), (broker) => broker.kill());
    const nodes = new Nodes(cluster, monitor, context.port, s3Settings(minio.endpoint));
    await nodes.found(resources, former.moldau);
    const soak: Soak = { nodes, monitor, resources, applications: [] };
    const workloads = {
      ledgers: await startLedgers(soak, former),
      mirror: await startMirror(soak, kafka.bootstrap),
      tiering: await startTiering(soak),
      queue: await startQueue(soak),
      churn: startChurn(soak),
      registry: startRegistry(soak),
    };
    const summary = await runRounds(soak, context, workloads).catch((error) =>
      monitor.fail('the soak ended early', error),
    );
    await nodes.scanLogs();
    if (monitor.problems.size > 0)
      throw new Error(Array.from(monitor.problems, (problem) => problem.join(': ')).join('; '));
    return summary!;
  },
};

async function runRounds(
  soak: Soak,
  { minutes, seed }: ScenarioContext,
  workloads: Record<string, Finish>,
): Promise<string> {
  const { nodes, monitor } = soak;
  const rounds = 2 * Math.max(2, Math.round(minutes / ROUND_MINUTES / 2));
  const [start, roundMs, upgradeRound] = [performance.now(), (minutes * MINUTE_MS) / rounds, Math.ceil(rounds / 16)];
  const effects = new Map<string, number>();
  let round = 1;
  const { samples, stop } = watch(soak, () => round);
  for (; round <= rounds; round++) {
    const checked = runRound(soak, round, async (listener) => {
      const faults = new Faults(soak, new SeededRandom(seed).fork(`round ${round}`), listener);
      // The upgrade takes the time that the other rounds leave between their faults.
      await faults.inject(roundMs, round === upgradeRound ? 0 : start + round * roundMs);
      if (round === upgradeRound) {
        await nodes.upgrade();
        workloads.topology = await startTopology(soak);
        workloads.connectors = await startConnectors(soak);
      }
      for (const [kind, count] of faults.effects) effects.set(kind, (effects.get(kind) ?? 0) + count);
      return faults.effects;
    });
    await within(`round ${round}`, checked, HANG_MS);
  }
  await stop();
  const finish = ([name, check]: [string, Finish]) =>
    within(name, check(), HANG_MS).catch((error) => monitor.fail(`the final check of ${name}`, error));
  await Promise.all(Object.entries(workloads).map(finish));
  for (const name of monitor.progress.idle) monitor.fail(`the progress of ${name}`, 'it has done nothing');
  monitor.report(`at the end: ${monitor.progress}`);

  const isChecked = minutes >= CHECKED_FROM_MINUTES;
  for (const { name, description, isExcessive } of measureGrowth(samples, rounds)) {
    monitor.report(`growth in the second half: ${description}`);
    if (isChecked && isExcessive) monitor.fail(`the growth of ${name}`, description);
  }
  const verdict = isChecked ? 'the growth is within its limits' : 'THE RUN WAS TOO SHORT TO EVALUATE THE GROWTH';
  return `${rounds} rounds without an anomaly; ${Array.from(effects, ([kind, count]) => `${count} ${kind}`).join(', ')}; ${verdict}`;
}

/** Samples the measured node, looks for errors and stalls, and prints the progress each minute. */
function watch({ nodes, monitor }: Soak, round: () => number): { samples: Sample[]; stop: () => Promise<unknown> } {
  const samples: Sample[] = [];
  const megabytes = (bytes = 0) => `${(bytes / 1e6).toFixed(1)} MB`;
  monitor.progress.watch('samples', () => samples.length);
  const stops = [
    monitor.repeat('sampling', WATCH_MS, () =>
      monitor.until('the node is measured', async () => {
        const sample = await takeSample(nodes, round());
        appendFileSync(
          join(nodes.cluster.directory, 'samples.jsonl'),
          `${JSON.stringify({ at: new Date(), ...sample })}\n`,
        );
        return samples.push(sample);
      }),
    ),
    monitor.repeat('watching', WATCH_MS, async () => {
      for (const name of monitor.progress.stalled())
        monitor.fail(`the progress of ${name}`, `it has stalled for ${TIMEOUT_MS / 1000} s: ${monitor.progress}`);
      await nodes.scanLogs();
    }),
    monitor.repeat('reporting', MINUTE_MS, () => {
      if (samples.length === 0) return;
      const { residentBytes, openFiles, diskBytes, metadataBytes } = samples.at(-1)!.series;
      const usage = `memory ${megabytes(residentBytes)}, ${openFiles} open files, disk ${megabytes(diskBytes)}, metadata ${megabytes(metadataBytes)}`;
      monitor.report(
        `round ${round()}, ${monitor.problems.size} problems, load ${loadavg()[0]!.toFixed(1)}; ${usage}; harness ${megabytes(process.memoryUsage.rss())}; ${monitor.progress}`,
      );
    }),
  ];
  return { samples, stop: () => Promise.all(stops.map((stop) => stop())) };
}

/** Puts the files of all servers into the cluster's directory, to be kept or removed with it. Returns the undo. */
function redirectTemporaryFiles(cluster: ProcessCluster): () => void {
  const [before, { directory }] = [tmpdir(), cluster];
  chmodSync(directory, 0o711); // PostgreSQL runs as another user.
  process.env.TMPDIR = directory;
  // After a signal, the servers can write until this process exits.
  cluster.onClose((keep) => {
    if (!keep) process.once('exit', () => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
  });
  return () => {
    process.env.TMPDIR = before;
  };
}
