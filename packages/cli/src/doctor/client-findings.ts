import type { Cluster } from '@moldau/client';
import { mapConcurrently, pushAll } from '@moldau/core';
import {
  balancerFindings,
  type Findings,
  findingLine,
  findingsOf,
  hasLeaderImbalance,
  leaderImbalanceFinding,
  listApplications,
  marksApplication,
  mirrorFindings,
  mirrorRow,
  noEffectFindings,
  securityFindings,
  settingsFindings,
  shellWord,
  singleReplicaFindings,
  storageFindings,
  surveyTopics,
  throttledTopics,
  transactionMinIsrFindings,
  unmatchableFindings,
  voterFindings,
} from '@moldau/operations';
import { applicationLookup } from '../client/application-lookup.ts';
import { hasQuorum } from '../client/has-quorum.ts';
import { unreachableBrokers } from '../client/unreachable-brokers.ts';
import { countHiddenReplicas } from './count-hidden-replicas.ts';
import { examineBroker } from './examine-broker.ts';

/** The timeout of each check. It is long enough for a controller election to finish. */
const TIMEOUT_MS = 5000;
const QUEUES_AT_ONCE = 16;
const MAYBE_HIDDEN =
  'only the topics that you may describe were checked: without Describe on the cluster, it is unknown whether there are others';

/** The checks that a client can make. A cluster may be insecure on purpose, so security findings are only warnings. */
export async function clientFindings(cluster: Cluster, print: (line: string) => void): Promise<Findings> {
  const { clusterId, controllerId, brokers, topics } = await cluster.admin.metadata({ internal: true });
  const [hasActiveController, lost, disks, features] = await Promise.all([
    hasQuorum(cluster, TIMEOUT_MS),
    unreachableBrokers(brokers),
    cluster.admin.describeLogDirs({ timeoutMs: TIMEOUT_MS }),
    cluster.admin.describeFeatures({ timeoutMs: TIMEOUT_MS }).catch(() => ({})), // older brokers lack the method
  ]);
  const partitions = topics.reduce((sum, topic) => sum + topic.partitions.length, 0);
  print(`cluster ${clusterId}: ${brokers.length} brokers, ${partitions} partitions`);
  const survey = await surveyTopics(cluster, brokers, topics);
  const hasController = controllerId >= 0 && hasActiveController;
  const names = topics.map(({ name }) => name);
  const blocked = names.includes('__consumer_offsets') ? blockedDeadLetters(cluster) : [];
  const applications = names.some(marksApplication) ? applicationWarnings(cluster) : [];
  // A failure is ignored here, because its cause, such as an unreachable broker, is reported separately.
  const throttled = await throttledTopics(cluster, names, { timeoutMs: TIMEOUT_MS }).catch(() => []);
  const hiddenReplicas = hasController ? await countHiddenReplicas(cluster, topics, TIMEOUT_MS) : 0;
  const health = { hasController, brokers, lost, survey, disks, throttled, hiddenReplicas: hiddenReplicas ?? 0 };
  const findings = findingsOf(health).map(findingLine);
  if (hasController) pushAll(findings, await balancerFindings(cluster));
  // Older brokers lack the method, and a missing permission is reported with the brokers' settings.
  const described = await cluster.admin.describeMirrors({ timeoutMs: TIMEOUT_MS }).catch(() => []);
  const mirrors = mirrorFindings(described.map(mirrorRow));
  pushAll(findings, mirrors.problems);
  const storage = await examineStorage(cluster);
  pushAll(findings, storage.problems);
  const reached = brokers.filter(({ id, state }) => state === 'active' && !lost.some((broker) => broker.id === id));
  const examined = await Promise.all(reached.map((broker) => examineBroker(cluster, broker, TIMEOUT_MS)));
  const responding = examined.filter((broker) => broker !== undefined);
  const open = securityFindings(responding, new Date());
  pushAll(findings, settingsFindings(responding, brokers.length, names));
  const unseen = reached.filter((_, index) => examined[index] === undefined).map(({ id }) => id);
  if (unseen.length > 0)
    open.push(
      `the security settings of broker ${unseen.join(', ')} were not checked: it did not respond, or DescribeConfigs on the cluster was denied`,
    );
  const unmatchable = await unmatchableFindings(cluster, examined, TIMEOUT_MS);
  // Only a warning: leaders are imbalanced for a while after every restart, and one sample does not show for how long.
  const { what, command } = leaderImbalanceFinding(survey);
  const warnings = [
    ...(hasController ? await voterFindings(cluster) : []),
    ...(hasLeaderImbalance(survey) ? [`${what}: run ${command}`] : []),
    ...(hiddenReplicas === undefined ? [MAYBE_HIDDEN] : []),
    ...mirrors.warnings,
    ...storage.warnings,
    ...(await blocked),
    ...(await applications),
    ...open,
    ...unmatchable,
    ...singleReplicaFindings({ brokers, topics }),
    ...(await transactionMinIsrFindings(cluster, topics, responding, TIMEOUT_MS)),
    ...noEffectFindings(responding, features),
  ];
  return { problems: findings, warnings };
}

/** A broker waits some seconds for a silent store. Older brokers lack the method, and a missing permission is reported elsewhere. */
function examineStorage(cluster: Cluster): Promise<Findings> {
  const status = cluster.admin.storage.status({ timeoutMs: 2 * TIMEOUT_MS });
  return status.then(storageFindings, () => ({ problems: [], warnings: [] }));
}

/** Only warnings, because a rolling restart waits for the exit code. They omit the cause, which a bundle must not quote. */
async function applicationWarnings(cluster: Cluster): Promise<string[]> {
  const listed = await listApplications(applicationLookup(cluster)).catch(() => undefined);
  if (listed === undefined) return ['the applications were not checked: run moldau apps list'];
  return listed.applications
    .filter(({ state }) => state !== 'running')
    .map(
      ({ name, kind, state }) =>
        `${kind} '${name}' has the state ${state}: run moldau apps describe ${shellWord(name)}`,
    );
}

/** Only warnings, because one sample does not show for how long. A queue that cannot be described in time is left out. */
async function blockedDeadLetters({ admin }: Cluster): Promise<string[]> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const groups = await admin.listGroups({ types: ['share'], signal }).catch(() => []);
  const queues = await mapConcurrently(groups, QUEUES_AT_ONCE, ({ group }) =>
    admin.describeQueue(group, { ages: false, signal }).catch(() => []),
  );
  return queues
    .flat()
    .filter(({ partitions }) => partitions.some(({ deadLetterFault }) => deadLetterFault))
    .map(
      ({ group }) => `queue '${group}' cannot write its dead letters: run moldau queues describe ${shellWord(group)}`,
    );
}
