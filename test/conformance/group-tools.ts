import { shardOf } from '@moldau/coordinator';
import { type ToolRun, toolTest } from './tool-test.ts';

const TOPIC = 'group-tools';
const GROUP = 'tools';
const RECORDS = 10;
/** The group's partition of `__consumer_offsets`, with the default partition count. */
const SHARD = shardOf(GROUP, 50);
const SAVED = 'offsets.csv';

const beside = { group: GROUP, topic: TOPIC };

const groups = (options: string, prints: RegExp, more: Partial<ToolRun> = {}): ToolRun => ({
  command: `kafka-consumer-groups ${options}`,
  main: 'consumer.group.ConsumerGroupCommand',
  api: 'DescribeGroups',
  prints,
  ...more,
});

const consume = (options: string, prints: RegExp): ToolRun => ({
  command: `kafka-console-consumer ${options}`,
  main: 'consumer.ConsoleConsumer',
  api: 'Fetch',
  prints,
});

/** Resets the offset of partition 0, after a dry run that must change nothing. */
const reset = (how: string, offset: number): ToolRun[] =>
  ['--dry-run', '--execute'].map((doing) => {
    const scope = how.startsWith('--from-file') ? '' : ` --topic ${TOPIC}:0`;
    const options = `--reset-offsets --group ${GROUP}${scope} ${how} ${doing}`;
    return groups(options, new RegExp(`^tools +group-tools +0 +${offset} *$`, 'm'), { api: 'ListOffsets' });
  });

const committed = (offset: number) => new RegExp(`^tools +group-tools +0 +${offset} +10 +${RECORDS - offset} +- `, 'm');

/** Prints the group's records in `__consumer_offsets` with one of Kafka's formatters. */
const formatted = (formatter: string, prints: RegExp) => {
  const source = `--topic __consumer_offsets --partition ${SHARD} --offset earliest --timeout-ms 2000`;
  return consume(`${source} --formatter org.apache.kafka.tools.consumer.${formatter}`, prints);
};

const runs: readonly ToolRun[] = [
  consume(
    `--topic ${TOPIC} --group ${GROUP} --from-beginning --max-messages 4`,
    /\n0\n1\n2\n3\nProcessed a total of 4 /,
  ),
  consume(`--topic ${TOPIC} --group ${GROUP} --max-messages 2`, /\n4\n5\nProcessed a total of 2 /),
  consume(
    `--topic ${TOPIC} --group since-848 --from-beginning --max-messages 1 --command-property group.protocol=consumer`,
    /0\nProcessed a total of 1 /,
  ),
  groups('--list --state --type', /^since-848 +Consumer +Empty *$/m, { api: 'ListGroups' }),
  groups('--list --state --type', /^tools +Classic +Empty *$/m, { api: 'ListGroups' }),
  groups(`--describe --group ${GROUP}`, committed(6), { api: 'OffsetFetch' }),
  groups(`--describe --group ${GROUP}`, /^tools +group-tools +0 +\d+ +10 +\d +\S+ +\/127\.0\.0\.1 +kafkajs *$/m, {
    api: 'OffsetFetch',
    beside,
  }),
  groups(
    `--describe --group ${GROUP} --members --verbose`,
    /^tools +\S+ +\/127\.0\.0\.1 +kafkajs +1 .*group-tools:0/m,
    {
      beside,
    },
  ),
  groups(`--describe --group ${GROUP} --state`, /^tools +127\.0\.0\.1:\d+ +\([123]\) +range +Stable +1 *$/m, {
    beside,
  }),
  groups(
    `--reset-offsets --group ${GROUP} --topic ${TOPIC} --to-latest --execute`,
    /can only be reset if .*inactive/s,
    {
      beside,
    },
  ),
  groups(`--delete --group ${GROUP}`, /could not be deleted due to: .*GroupNotEmpty/, { api: 'DeleteGroups', beside }),
  ...reset('--to-earliest', 0),
  ...reset('--to-latest', RECORDS),
  ...reset('--to-offset 7', 7),
  ...reset('--shift-by -2', 5),
  ...reset('--to-current', 5),
  groups(`--describe --group ${GROUP}`, committed(5), { api: 'OffsetFetch' }),
  groups(`--reset-offsets --group ${GROUP} --all-topics --to-current --export --dry-run`, /^"?group-tools"?,0,5$/m, {
    saves: SAVED,
  }),
  ...reset('--to-datetime 2020-01-01T00:00:00.000', 0),
  ...reset('--by-duration PT0S', RECORDS),
  ...reset(`--from-file ${SAVED}`, 5),
  formatted(
    'OffsetsMessageFormatter',
    /"group":"tools","topic":"group-tools","partition":0\}\},"value":\{"version":4,"data":\{"offset":5,/,
  ),
  formatted(
    'GroupMetadataMessageFormatter',
    /"group":"tools"\}\},"value":\{"version":3,"data":\{"protocolType":"consumer"/,
  ),
  {
    command: `kafka-dump-log --offsets-decoder --files node-1/__consumer_offsets-${SHARD}/00000000000000000000.log`,
    main: 'DumpLogSegments',
    prints:
      /\{"group":"tools"\}\} payload: \{"version":"3".*"topic":"group-tools","partition":0\}\} payload: \{"version":"4"/s,
  },
  {
    command: `kafka-streams-application-reset --application-id ${GROUP} --input-topics ${TOPIC} --to-earliest --dry-run`,
    main: 'StreamsResetter',
    api: 'DescribeGroups',
    prints: /Topic: group-tools Partition: 0 Offset: 0\n/,
  },
  {
    command: `kafka-consumer-perf-test --topic ${TOPIC} --group performance --num-records ${RECORDS} --timeout 10000`,
    main: 'ConsumerPerformance',
    api: 'Fetch',
    prints: /, 10, \d+\.\d+, \d+, /,
  },
  {
    command: 'kafka-groups --list',
    main: 'GroupsCommand',
    api: 'ListGroups',
    prints: /^since-848 +Consumer +consumer *$/m,
  },
  {
    command:
      'kafka-configs --alter --entity-type groups --entity-name own --add-config consumer.heartbeat.interval.ms=6000',
    main: 'ConfigCommand',
    api: 'IncrementalAlterConfigs',
    prints: /Completed updating config for group own\./,
  },
  groups(`--delete-offsets --group ${GROUP} --topic ${TOPIC}`, /^group-tools +0 +Successful/m, { api: 'OffsetDelete' }),
  groups(`--delete --group ${GROUP} --group since-848`, /\('since-848', 'tools'\) was successful/, {
    api: 'DeleteGroups',
  }),
  groups('--list', /^(?!.*(?:tools|since-848))/s, { api: 'ListGroups' }),
];

/** Runs Apache Kafka's consumer group tools, and the tools that decode `__consumer_offsets`. */
export const groupTools = toolTest('group-tools', runs, async ({ reference }) => {
  await reference.createTopic(TOPIC, { partitions: 1 });
  await reference.spread(TOPIC, RECORDS, 1);
});
