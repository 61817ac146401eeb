// Sends the same requests to Moldau and to Apache Kafka in every version of every API, and compares the responses.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Errors } from '@moldau/core';
import { type ApiName, apis } from '@moldau/kafka-protocol';
import { java } from '../kit/clients/java.ts';
import { startKafkaCluster } from '../kit/clusters/apache-kafka.ts';
import { startMoldau } from '../kit/clusters/start-moldau.ts';
import { commandLine, exitWithUsageError } from '../kit/command-line.ts';
import { Peer } from '../kit/protocol/peer.ts';
import { until } from '../kit/until.ts';
import { type Comparison, compareApi } from './compare-api.ts';
import { changeBroker } from './fixture.ts';
import { scenarios } from './scenarios.ts';
import { caseNameOf, reasonOf, type Served, supportPage } from './support-page.ts';

const DIFFERING_MAX = 0.01;
/** These APIs report leader epochs, so they are compared again after a restart, which begins a new epoch. */
const reportEpochs: ReadonlySet<ApiName> = new Set(['fetch', 'listOffsets', 'offsetForLeaderEpoch']);
/** Requests go to the first node, unless a case is for the follower. */
const NODES = 2;
/** One broker coordinates all groups and transactions, and a new group does not wait for more members. */
const settings = {
  'offsets.topic.num.partitions': 1,
  'transaction.state.log.num.partitions': 1,
  'share.coordinator.state.topic.num.partitions': 1,
  'share.coordinator.state.topic.replication.factor': NODES,
  'group.initial.rebalance.delay.ms': 0,
};
const withAuthorizer = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
};
const page = join(import.meta.dirname, '../../docs/reference/kafka-protocol.md');

const { api, json, authorizer } = commandLine('differential', {
  api: { type: 'string', array: true, describe: 'compare only this API, such as Fetch; may be repeated' },
  authorizer: {
    type: 'boolean',
    default: false,
    describe: 'with --api: enable the authorizers, and send the requests as a super user',
  },
  json: { type: 'boolean', default: false, describe: 'print each comparison as JSON' },
});
const wanted = api?.map((name) => name.toLowerCase());
const chosen = scenarios.filter(({ name }) => wanted?.includes(name.toLowerCase()) ?? true);
if (chosen.length === 0 || chosen.length < (wanted?.length ?? 0)) {
  exitWithUsageError(`--api must be one of ${scenarios.map(({ name }) => apis[name].name).join(', ')}`);
}

if (authorizer && wanted === undefined) exitWithUsageError('--authorizer needs --api, such as --api CreateAcls');

const given = { ...settings, ...(authorizer && withAuthorizer) };
const kafkaVersion = await java.install();
const systems = await Promise.all([startKafkaCluster(NODES, given), startMoldau(NODES, 'page-cache', given)]);
const stop = () => Promise.all(systems.map((system) => system.stop()));
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => stop().then(() => process.exit(1)));

const comparisons: Comparison[] = [];
try {
  const [kafka, moldau] = systems.map(({ name, bootstrap }) => new Peer(name, bootstrap)) as [Peer, Peer];
  const served = { kafka: await servedBy(kafka), moldau: await servedBy(moldau) };
  await Promise.all([kafka, moldau].map(changeBroker));
  for (const scenario of chosen) {
    const { key, versions } = apis[scenario.name];
    const ranges = [served.kafka.get(key)!, served.moldau.get(key)!];
    const first = Math.max(versions.min, ...ranges.map(({ minVersion }) => minVersion));
    const last = Math.min(...ranges.map(({ maxVersion }) => maxVersion));
    for (let version = first; version <= last; version++) {
      const results = await compareApi({ kafka, moldau }, scenario, version);
      for (const result of results) report(result);
      comparisons.push(...results);
    }
  }
  const restart = async () => {
    for (const peer of [kafka, moldau]) peer.close();
    await Promise.all(systems.map((system) => system.restart()));
  };
  for (const scenario of chosen.filter(({ name }) => reportEpochs.has(name))) {
    const results = await compareApi({ kafka, moldau }, scenario, apis[scenario.name].versions.max, restart);
    for (const result of results) report(result);
    comparisons.push(...results);
  }
  if (wanted === undefined) writeFileSync(page, supportPage(kafkaVersion, served, comparisons));
} finally {
  await stop();
}

const failed = comparisons.filter(({ failure }) => failure !== undefined);
const differing = comparisons.filter(({ differences }) => differences.length > 0);
const unexplained = differing.filter((comparison) => reasonOf(comparison) === undefined);
process.stdout.write(`${comparisons.length} compared, ${differing.length} differ, ${failed.length} failed\n`);
const isTooMuch = wanted === undefined && differing.length > DIFFERING_MAX * comparisons.length;
process.exit(failed.length > 0 || unexplained.length > 0 || isTooMuch ? 1 : 0);

/** Waits until a newly started cluster is ready, and returns the API versions that it supports. */
async function servedBy(peer: Peer): Promise<Served> {
  const client = { clientSoftwareName: 'differential', clientSoftwareVersion: '1' };
  const producer = () => peer.request('initProducerId', { transactionalId: null, transactionTimeoutMs: 1000 }, 5);
  await until(`${peer.name} has producer ids`, async () => (await producer()).errorCode === Errors.NONE);
  await until(`the other broker of ${peer.name} responds`, () => peer.other!.request('apiVersions', client, 4));
  const { apiKeys } = await until(`${peer.name} responds`, () => peer.request('apiVersions', client, 4));
  return new Map(apiKeys.map(({ apiKey, ...range }) => [apiKey, range]));
}

function report(comparison: Comparison): void {
  const { api, version, differences, failure } = comparison;
  if (json) {
    process.stdout.write(`${JSON.stringify({ ...comparison, reason: reasonOf(comparison) })}\n`);
    return;
  }
  const request = `${apis[api].name} ${version}, ${caseNameOf(comparison)}`;
  if (failure !== undefined) process.stdout.write(`failed   ${request}: ${failure}\n`);
  for (const { path, kafka, moldau } of differences.slice(0, 1)) {
    const [theirs, ours] = [kafka, moldau].map((value) => JSON.stringify(value)?.slice(0, 100));
    const reason = reasonOf(comparison) ?? 'not explained yet';
    process.stdout.write(`differs  ${request}: ${path}: Kafka ${theirs}, Moldau ${ours} (${reason})\n`);
  }
}
