// Runs third-party clients against three real nodes. Their requests must have the same results as with Apache Kafka.

import { join } from 'node:path';
import { franzGo } from '../kit/clients/franz-go.ts';
import { java } from '../kit/clients/java.ts';
import { kafkaJs } from '../kit/clients/kafkajs.ts';
import { kcat } from '../kit/clients/kcat.ts';
import { platformatic } from '../kit/clients/platformatic.ts';
import { confluentKafka, debianKafkaPython, kafkaPython } from '../kit/clients/python.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { commandLine, exitWithUsageError } from '../kit/command-line.ts';
import { aclTools } from './acl-tools.ts';
import { authentication } from './authentication.ts';
import { avroOracle } from './avro/oracle.ts';
import { clientTest } from './client-test.ts';
import { compaction } from './compaction.ts';
import { debezium } from './connect/debezium.ts';
import { debeziumOracle } from './connect/oracle.ts';
import { diskFull } from './disk-full.ts';
import { exactlyOnce } from './exactly-once.ts';
import { groupChurns } from './group-churn.ts';
import { groupTools } from './group-tools.ts';
import { kafkaDump } from './kafka-dump.ts';
import { kafkaStreams } from './kafka-streams.ts';
import { kafkaTools } from './kafka-tools.ts';
import { leaderKills } from './leader-kills.ts';
import { monitoring } from './monitoring/monitoring.ts';
import { publishedSchemas } from './published-schemas.ts';
import { quotaTools } from './quota-tools.ts';
import { ReferenceClient } from './reference-client.ts';
import { countRequests, type RequestCounts, requestsBetween } from './request-counts.ts';
import { requestTable } from './request-table.ts';
import { type Row, report, summary } from './rows.ts';
import { runTest } from './run-test.ts';
import { sarama } from './sarama/sarama.ts';
import { schemaPrintings } from './schema-registry/printings.ts';
import { schemaRegistry } from './schema-registry/schema-registry.ts';
import { secure } from './secure.ts';
import { SECURED } from './secured.ts';
import { shareConsumers } from './share/share-consumers.ts';
import { shareTools } from './share/share-tools.ts';
import { storedBytes } from './stored-bytes.ts';
import { streamsOracle } from './streams/oracle.ts';
import { voterChanges } from './voter-changes.ts';

const clients = [kcat, debianKafkaPython, kafkaPython, confluentKafka, kafkaJs, platformatic, java, franzGo];

const {
  client,
  suite,
  installOnly,
  json,
  seconds,
  megabytes,
  kills,
  quotaSeconds,
  cases,
  allowMissing,
  secure: isSecured,
} = commandLine('conformance', {
  client: { type: 'string', array: true, describe: 'run only this client or tool; may be repeated' },
  suite: {
    choices: ['clients', 'faults', 'timed', 'ecosystem'] as const,
    describe: 'run only this suite',
  },
  'install-only': {
    type: 'boolean',
    default: false,
    describe: 'install the clients and run nothing; the suite ecosystem only with --suite or --client',
  },
  json: { type: 'boolean', default: false, describe: 'print each row as JSON' },
  seconds: { type: 'number', default: 30, describe: 'how long the suite faults injects faults' },
  megabytes: { type: 'number', default: 10, describe: 'how much to produce to the compacted topic' },
  kills: { type: 'number', default: 2, describe: 'how many times a node is killed during compaction' },
  'quota-seconds': { type: 'number', default: 10, describe: 'how long the throttled producer runs' },
  cases: { type: 'number', default: 1000, describe: 'how many random topologies, or schemas of each type, are tested' },
  secure: { type: 'boolean', default: false, describe: 'run the suite faults on a secured cluster' },
  'allow-missing': { type: 'boolean', default: false, describe: 'skip clients that cannot be installed' },
});
const faults = [...groupChurns(seconds), exactlyOnce(seconds), kafkaStreams(seconds)];
const quotas = quotaTools(quotaSeconds);
const printings = schemaPrintings(cases);
/** These take minutes and need large downloads, so CI neither runs nor installs them. */
const ecosystem = [streamsOracle(cases), avroOracle, debezium, debeziumOracle, sarama, schemaRegistry, printings];
const all = [
  ...clients.map(clientTest),
  kafkaTools,
  groupTools,
  shareTools,
  voterChanges,
  quotas,
  aclTools,
  authentication,
  storedBytes(clients),
  kafkaDump,
  publishedSchemas,
  shareConsumers,
  leaderKills,
  diskFull,
  ...faults,
  compaction({ megabytes, kills }),
  monitoring,
  secure,
  ...ecosystem,
];
/** These measure rates or depend on the moment of a fault or of a token's expiry, so they need the machine to themselves. */
const timed = [quotas, authentication, leaderKills, diskFull];
const suites = {
  clients: all.filter((test) => ![...faults, ...timed, ...ecosystem].includes(test)),
  faults,
  timed,
  ecosystem,
};
if (isSecured && suite !== undefined && suite !== 'faults') exitWithUsageError('--secure runs only the suite faults');
const tests = isSecured ? faults : suite === undefined ? all : suites[suite];
const unknown = client?.filter((name) => !tests.some((test) => test.name === name)) ?? [];
if (unknown.length > 0)
  exitWithUsageError(`unknown client ${unknown.join()}; choose from ${tests.map(({ name }) => name).join(', ')}`);
const omitted = installOnly && suite === undefined ? ecosystem : [];
const chosen = tests.filter((test) => client?.includes(test.name) ?? !omitted.includes(test));
const rows: Row[] = [];
const durations: string[] = [];
const requests = new Map<string, RequestCounts>();
process.env.PYTHONPATH = join(import.meta.dirname, '../kit/clients');
// Install all clients concurrently while the cluster starts, because most of the time is spent on downloads.
const installations = chosen.map((test) => ({ test, version: test.install() }));
for (const { version } of installations) version.catch(() => {}); // failures are reported below
if (installOnly) {
  const results = await Promise.allSettled(installations.map(({ version }) => version));
  const failures = results.filter((result) => result.status === 'rejected');
  for (const { reason } of failures) process.stderr.write(`${reason}\n`);
  process.stdout.write(`${results.length - failures.length} installed, ${failures.length} failed\n`);
  process.exit(failures.length === 0 || allowMissing ? 0 : 1);
}
/** These settings let even a short test see a metadata snapshot and the expiry of a crashed member's session. */
const SETTINGS = [
  'metadata.log.max.record.bytes.between.snapshots=10000',
  'group.consumer.min.session.timeout.ms=6000',
  'group.consumer.session.timeout.ms=6000',
  'group.consumer.min.heartbeat.interval.ms=1000',
  'group.consumer.heartbeat.interval.ms=1000',
];

const cluster = await ProcessCluster.up(
  SETTINGS.flatMap((setting) => ['--set', setting]),
  { schemaRegistry: chosen.includes(schemaRegistry) || chosen.includes(printings) },
);
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void cluster.close().then(() => process.exit(1)));
let hasPassed = false;
try {
  if (isSecured) {
    await cluster.command('secure');
    Object.assign(process.env, { [SECURED]: cluster.directory });
  }
  await using reference = await ReferenceClient.connect(cluster.bootstrap);
  for (const { test, version } of installations) {
    const [before, start] = [await countRequests(cluster.nodes), performance.now()];
    for await (const row of runTest(test, version, { cluster, reference, allowMissing })) {
      rows.push(row);
      process.stdout.write(report(row, json));
    }
    durations.push(`${test.name} ${Math.round((performance.now() - start) / 1000)} s`);
    if (clients.some(({ name }) => name === test.name))
      requests.set(test.name, requestsBetween(before, await countRequests(cluster.nodes)));
  }
  hasPassed = rows.every(({ result }) => result !== 'failed');
} finally {
  await cluster.close({ keep: !hasPassed });
  if (!hasPassed) process.stderr.write(`logs and data of the nodes: ${cluster.directory}\n`);
}
if (requests.size > 0 && !json) process.stdout.write(requestTable(requests));
if (!json) process.stdout.write(`${durations.join(', ')}\n`);
// Repeat the failures, because CI keeps only the end of its log.
if (!json) for (const row of rows) if (row.result === 'failed') process.stdout.write(report(row, json));
process.stdout.write(`${summary(rows)}\n`);
process.exit(hasPassed ? 0 : 1); // a client may have left sockets open
