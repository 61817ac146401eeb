import { shardOf } from '@moldau/coordinator';
import { ShareGroupClient } from '../../kit/protocol/share-group-client.ts';
import { type ToolRun, toolTest } from '../tool-test.ts';

const TOPIC = 'share-tools';
const GROUP = 'sharing';
/** Its member never sends another heartbeat, and so stays for the session timeout. */
const BUSY_GROUP = 'sharing-busy';
const RECORDS = 10;

const groups = (options: string, api: string, prints: RegExp): ToolRun => ({
  command: `kafka-share-groups ${options}`,
  main: 'consumer.group.ShareGroupCommand',
  api,
  prints,
});

const consume = (options: string, prints: RegExp): ToolRun => ({
  command: `kafka-console-share-consumer --topic ${TOPIC} --group ${GROUP} ${options}`,
  main: 'consumer.ConsoleShareConsumer',
  api: 'ShareFetch',
  prints,
});

const progress = (startOffset: number) =>
  groups(
    `--describe --group ${GROUP}`,
    'DescribeShareGroupOffsets',
    new RegExp(`^sharing +share-tools +0 +${startOffset} +${RECORDS - startOffset} *$`, 'm'),
  );

const runs: readonly ToolRun[] = [
  groups(
    `--describe --members --group ${BUSY_GROUP}`,
    'ShareGroupDescribe',
    /^sharing-busy +busy +.* share-tools:0 *$/m,
  ),
  groups(`--describe --state --group ${BUSY_GROUP}`, 'ShareGroupDescribe', /^sharing-busy +.* Stable +1 *$/m),
  {
    command: `kafka-configs --alter --entity-type groups --entity-name ${GROUP} --add-config share.auto.offset.reset=earliest`,
    main: 'ConfigCommand',
    api: 'IncrementalAlterConfigs',
    prints: /Completed updating config for group sharing\./,
  },
  consume('--max-messages 4', /0\n1\n2\n3\nProcessed a total of 4 /),
  progress(4),
  consume('--max-messages 2 --reject --formatter-property print.delivery=true', /Delivery:2\t4\nDelivery:2\t5\n/),
  progress(6),
  groups('--list --state', 'ListGroups', /^sharing +Empty *$/m),
  { command: 'kafka-groups --list', main: 'GroupsCommand', api: 'ListGroups', prints: /^sharing +Share +share *$/m },
  groups(
    `--reset-offsets --group ${GROUP} --topic ${TOPIC} --to-earliest --execute`,
    'AlterShareGroupOffsets',
    /^sharing +share-tools +0 +0 *$/m,
  ),
  progress(0),
  {
    command: `kafka-share-consumer-perf-test --topic ${TOPIC} --group ${GROUP} --num-records ${RECORDS} --timeout 30000`,
    main: 'ShareConsumerPerformance',
    api: 'ShareFetch',
    prints: /, 10, \d+$/m,
  },
  {
    command: `kafka-console-consumer --topic __consumer_offsets --partition ${shardOf(GROUP, 50)} --offset earliest --timeout-ms 2000 --formatter org.apache.kafka.tools.consumer.ShareGroupMessageFormatter`,
    main: 'consumer.ConsoleConsumer',
    api: 'Fetch',
    prints: /"type":10,"data":\{"groupId":"sharing".*"subscribedTopicNames":\["share-tools"\]/,
  },
  groups(`--delete-offsets --group ${GROUP} --topic ${TOPIC}`, 'DeleteShareGroupOffsets', /^share-tools +Successful/m),
  groups(`--delete --group ${GROUP}`, 'DeleteGroups', /\('sharing'\) was successful/),
];

/** Runs Apache Kafka's share group tools. */
export const shareTools = toolTest('share-tools', runs, async ({ cluster, reference }) => {
  await reference.createTopic(TOPIC, { partitions: 1 });
  await reference.spread(TOPIC, RECORDS, 1);
  const busy = new ShareGroupClient(cluster.bootstrap, BUSY_GROUP);
  await busy.configure({ 'share.session.timeout.ms': '60000' });
  await busy.join('busy', TOPIC);
});
