// `npm run bench:clients`: compares the SDK with other JavaScript clients on Apache Kafka, or with the SDK of another
// checkout on Moldau.
import { rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { CONFLUENT_VERSION } from '../../kit/clients/install-confluent.ts';
import { java } from '../../kit/clients/java.ts';
import { platformatic } from '../../kit/clients/platformatic.ts';
import { commandLine, exitWithUsageError } from '../../kit/command-line.ts';
import { projectWith } from '../../kit/package/new-project.ts';
import { root, tarballs } from '../../kit/package/tarballs.ts';
import { machine, watchSteal } from '../calibration.ts';
import { Load } from '../load/load.ts';
import { prepareBaseline } from '../peers/baseline.ts';
import { ClusterPool, KAFKAS } from '../peers/cluster-pool.ts';
import { MOLDAU } from '../peers/compare-peers.ts';
import { replaceMarked } from '../peers/marked-part.ts';
import { Admin } from '../systems/admin.ts';
import { installMoldau } from '../systems/installed-moldau.ts';
import { compareAwaitedSends, compareConnects, compareThroughput, warmUp } from './compare-clients.ts';
import { clientTable, missedTargets } from './report.ts';

const options = commandLine('bench:clients', {
  baseline: { type: 'string', describe: 'compare with the SDK of this checkout, on Moldau' },
  seconds: { type: 'number', describe: 'timed length of a run (2; 1 with --baseline)' },
  runs: { type: 'number', default: 5, describe: 'runs of each client in each workload' },
  warm: { type: 'number', describe: 'seconds of load on the node before the first run (50; 5 with --baseline)' },
  bytes: { type: 'array', number: true, default: [100, 1024], describe: 'the sizes of the values' },
  publish: { type: 'boolean', default: false, describe: 'write the results into docs/reference/benchmarks.md' },
});
const onKafka = options.baseline === undefined;
const { runs, bytes: sizes, publish, seconds = onKafka ? 2 : 1, warm = onKafka ? 50 : 5 } = options;
if (!(seconds > 0)) exitWithUsageError('--seconds must be above 0');
if (!Number.isInteger(runs) || runs < 1) exitWithUsageError('--runs must be a positive integer');
if (sizes.length === 0 || !sizes.every((size) => Number.isInteger(size) && size >= 8))
  exitWithUsageError('--bytes must be integers of at least 8, because each value begins with its number');
if (publish && !onKafka) exitWithUsageError('--publish is for the comparison on Apache Kafka; omit --baseline');

const others = onKafka ? [Load.kafkaJs(), await Load.platformatic(), await Load.confluent()] : [await baselineSdk()];
const clients = [await installedSdk('SDK', root), ...others];
const progress = (line: string) => void process.stderr.write(`${line}\n`);
const plan = { clients, seconds, runs, warmSeconds: warm, sizes, progress };
const pool = new ClusterPool(0);
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => pool.close().then(() => process.exit(1)));
try {
  const { system } = await pool.shared(onKafka ? KAFKAS.tuned : MOLDAU, 1);
  await new Admin(system).untilHealthy();
  await warmUp(system, plan);
  const stealPercent = watchSteal();
  const rows = await compareThroughput(system, plan);
  rows.push(...(await (onKafka ? compareAwaitedSends : compareConnects)(system, plan)));
  const names = clients.map(({ name }) => name);
  const report = `${await describeConditions(stealPercent())}\n${clientTable(names, rows)}`;
  const missed = missedTargets(names, rows).map((line) => `Missed: ${line}.\n`);
  process.stdout.write(`${report}\n${missed.join('') || 'The SDK meets every target.\n'}`);
  if (publish) replaceMarked(join(root, 'docs/reference/benchmarks.md'), report, 'bench:clients');
} finally {
  await pool.close();
}

async function baselineSdk(): Promise<Load> {
  const { name, checkout } = await prepareBaseline(options.baseline, undefined).catch((error: Error) =>
    exitWithUsageError(`--baseline ${options.baseline}: ${error.message}`),
  );
  return await installedSdk(name.replace('Moldau', 'SDK'), checkout);
}

/** The checkout's package of the SDK, as a user installs it. */
async function installedSdk(name: string, checkout: string): Promise<Load> {
  await installMoldau(checkout);
  const project = projectWith([tarballs(checkout)[1]!]);
  process.once('exit', () => rmSync(project, { recursive: true, force: true }));
  return Load.sdk(name, join(project, 'node_modules/@moldau/client/lib/index.js'));
}

async function describeConditions(stealPercent: number): Promise<string> {
  const { version } = createRequire(import.meta.url)('kafkajs/package.json') as { version: string };
  const peers = async () =>
    `KafkaJS ${version}, @platformatic/kafka ${await platformatic.install()}, @confluentinc/kafka-javascript ${CONFLUENT_VERSION}`;
  const about = onKafka ? `Apache Kafka ${await java.install()}, ${await peers()}` : 'one node of Moldau';
  const command = `\`npm run bench:clients\` with \`--runs\` ${runs}, \`--seconds\` ${seconds} and \`--warm\` ${warm}`;
  return `Measured by ${command}: ${about}, ${machine()}.\nSteal time was ${stealPercent.toFixed(1)} %.\n`;
}
