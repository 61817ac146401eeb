// Creates the same ACLs in Moldau and in Apache Kafka's StandardAuthorizer, and compares the decisions. Users that
// have,
// lack or are denied a permission send the same requests, for resources that exist and for resources that do not.
import { apis } from '@moldau/kafka-protocol';
import { startCluster } from '@moldau/testing';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { java } from '../../kit/clients/java.ts';
import { startKafkaCluster } from '../../kit/clusters/apache-kafka.ts';
import { commandLine, exitWithUsageError } from '../../kit/command-line.ts';
import { differenceOf, isDenied } from '../../kit/protocol/decisions.ts';
import { type Case, cases } from './cases.ts';
import { knownDifference } from './known-differences.ts';
import { absent, PASSWORD, ROOT, Side } from './side.ts';
import { PLAIN_USERS, users } from './users.ts';

const { api } = commandLine('differential:rights', {
  api: { type: 'string', array: true, describe: 'compare only this API, such as Fetch; may be repeated' },
});
const chosen = cases.filter(({ name }) => api?.some((one) => one.toLowerCase() === name.toLowerCase()) ?? true);
if (chosen.length === 0)
  exitWithUsageError(`--api must be one of ${[...new Set(cases.map(({ name }) => apis[name].name))].join(', ')}`);

const credentials = [ROOT, ...users].map((user) => `user_${user}="${PASSWORD}"`).join(' ');
const jaas = `org.apache.kafka.common.security.plain.PlainLoginModule required ${credentials};`;
const HOUR = 3_600_000;
const settings = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'sasl.enabled.mechanisms': 'PLAIN',
  'num.partitions': 1,
  'log.retention.ms': -1, // The records are old, and the two brokers would delete them at different times.
  'offsets.topic.num.partitions': 1,
  'transaction.state.log.num.partitions': 1,
  'transaction.state.log.replication.factor': 1,
  'transaction.state.log.min.isr': 1,
  'group.initial.rebalance.delay.ms': 0,
  'group.consumer.session.timeout.ms': HOUR,
  'group.consumer.max.session.timeout.ms': HOUR,
};

const kafkaVersion = await java.install();
const [forUsers, forBrokers, forVoters] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
const theirs = await startKafkaCluster(1, {
  ...settings,
  'share.coordinator.state.topic.num.partitions': 1,
  'share.coordinator.state.topic.replication.factor': 1,
  'share.coordinator.state.topic.min.isr': 1,
  'super.users': `User:${ROOT};User:ANONYMOUS`, // Kafka's broker connects to its controller as ANONYMOUS
  'controller.quorum.voters': `1@${forVoters}`,
  listeners: `PLAINTEXT://${forBrokers},SASL_PLAINTEXT://${forUsers},CONTROLLER://${forVoters}`,
  'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  'listener.name.sasl_plaintext.plain.sasl.jaas.config': jaas,
});
const ours = await startCluster({
  brokers: 1,
  settings: {
    ...settings,
    'super.users': `User:${ROOT}`,
    'log.durability': 'page-cache',
    'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT',
    'listener.name.plaintext.plain.sasl.jaas.config': jaas,
  } as never,
});
const sides = [new Side('kafka', forUsers!), new Side('moldau', ours.bootstrap)];
const stop = () => Promise.all([theirs.stop(), ours.stop()]);
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => stop().then(() => process.exit(1)));

const counts = { compared: 0, denied: 0, differ: 0, unexplained: 0 };
/** For each difference: the versions and users with which it occurred. */
const differences = new Map<string, string[]>();
try {
  const served = await Promise.all(sides.map((side) => side.prepare()));
  for (const testCase of chosen) {
    const { key, versions } = apis[testCase.name];
    const newest = testCase.version ?? Math.min(...served.map((newestOf) => newestOf.get(key)!));
    for (let version = testCase.version ?? versions.min; version <= newest; version++)
      for (const user of version === newest ? users : PLAIN_USERS)
        for (const exists of [true, false]) await compare(testCase, version, user, exists);
  }
} finally {
  for (const [difference, occurrences] of differences)
    process.stdout.write(`differs  ${difference} (${occurrences.length} times, first ${occurrences[0]})\n`);
  for (const side of sides) side.close();
  await stop();
}
const scope = `${new Set(chosen.map(({ name }) => name)).size} APIs, ${users.length} users, Kafka ${kafkaVersion}`;
const { compared, denied, differ, unexplained } = counts;
process.stdout.write(
  `${scope}: ${compared} compared, ${denied} denied, ${differ} differ, ${unexplained} unexplained\n`,
);
process.exit(unexplained > 0 ? 1 : 0);

async function compare(testCase: Case, version: number, user: string, exists: boolean): Promise<void> {
  const { name, what, build, onlyDenials } = testCase;
  const nothing = absent(counts.compared++);
  const [kafka, moldau] = await Promise.all(
    sides.map(async (side) => {
      const request = build(exists ? await side.present(name) : nothing, version);
      const response = await (await side.as(user)).request(name, request as never, version);
      if (name === 'deleteTopics' && exists && !isDenied(response)) await side.deleted();
      return response;
    }),
  );
  if (isDenied(kafka)) counts.denied++;
  const found = differenceOf(name, kafka, moldau, onlyDenials !== undefined)?.replaceAll(nothing.topic, 'absent');
  if (found === undefined) return;
  const reason = knownDifference(name, found);
  counts.differ++;
  if (reason === undefined) counts.unexplained++;
  const line = `${apis[name].name} ${what}: ${found}: ${reason ?? 'not explained yet'}`;
  differences.set(line, [
    ...(differences.get(line) ?? []),
    `version ${version}, ${user}, ${exists ? 'present' : 'absent'}`,
  ]);
}
