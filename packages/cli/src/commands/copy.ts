import { ClusterCopy, CopyError, type CopyReport, isCompleteCopy } from '@moldau/copy';
import { DEFAULT_TOPIC_EXCLUSION, NameFilter, PatternSyntaxError } from '@moldau/core';
import type { KafkaClientSettings } from '@moldau/kafka-client';
import { clusterAddresses, readKafkaClientFile } from '../client/kafka-client-file.ts';
import { kafkaClientPorts, openKafkaClient } from '../client/open-kafka-client.ts';
import { type Arguments, type Help, INT16_MAX } from '../command.ts';
import { CommandFailure, Exit } from '../command-failure.ts';
import { printReport, showProgress } from '../copy/print-copy.ts';
import { promotedTopics } from '../copy/promoted-topics.ts';
import { parsePatterns } from '../mirror/parse-patterns.ts';
import { editedPatterns, patterns } from '../mirror/pattern-options.ts';
import { parseDuration } from '../terminal/parse-duration.ts';
import { printJson, printNotice } from '../terminal/print.ts';
import { ProgressBar } from '../terminal/progress-bar.ts';

export const options = {
  from: { type: 'string', describe: 'Brokers of the source, as HOST:PORT,…' },
  'from-config': { type: 'string', describe: 'A Kafka client .properties file with TLS and SASL for the source' },
  to: { type: 'string', describe: 'Brokers of the target, as HOST:PORT,…' },
  'to-config': { type: 'string', describe: 'A Kafka client .properties file with TLS and SASL for the target' },
  topics: { ...patterns, describe: 'Names or patterns of the topics to copy; a pattern must match the whole name' },
  'add-exclude': { ...patterns, describe: 'Patterns of topics to leave out, besides the default of --exclude' },
  exclude: {
    ...patterns,
    describe: 'Patterns of topics to leave out; they replace the default',
    defaultDescription: '__.*',
  },
  groups: { ...patterns, describe: 'Names or patterns of the groups whose offsets are translated' },
  'exclude-groups': { ...patterns, describe: 'Patterns of groups to leave out' },
  prefix: { type: 'string', describe: 'Put this before the name of each topic on the target' },
  'replication-factor': {
    type: 'number',
    max: INT16_MAX,
    describe: 'The number of replicas of new topics',
    defaultDescription: "the target's default",
  },
  append: { type: 'boolean', default: false, describe: 'Also write to topics that hold records from elsewhere' },
  'accept-missed-deletions': {
    type: 'boolean',
    default: false,
    describe: 'Continue a compacted topic that is behind by more than delete.retention.ms; deleted keys may remain',
  },
  'accept-target-configs': {
    type: 'boolean',
    default: false,
    describe: 'Also write to topics that remove records sooner than the source, or replace their timestamps',
  },
  'after-promotion': {
    type: 'boolean',
    default: false,
    describe: 'The source was a mirror of the target: copy only the records since its promotion',
  },
  'until-end': { type: 'boolean', default: false, describe: 'Exit after the records that the source has now' },
  timeout: {
    type: 'string',
    describe: 'With --until-end, fail after this long without progress',
    defaultDescription: '2m',
  },
  name: { type: 'string', default: 'default', describe: 'Distinguishes several copies between the same clusters' },
  json: {
    type: 'boolean',
    default: false,
    describe: 'Print JSON at the end: { topics, groups, skippedOffsets, faults }',
  },
} as const;

export const help: Help = {
  notes: [
    'The exit code is 1 if a topic or partition has stopped, or with `--until-end` if retention has removed ' +
      'records before they were copied. It is 2 for a failure at the start, such as a wrong password or a name ' +
      'conflict.',
    'Group offsets are translated every 5 s. They only move forward, and only while the group has no members on ' +
      'the target. After you rewind a group on the source, delete it on the target and copy again.',
    'A share group that also reads other topics on the target keeps its configs there. `share.retry.backoff.*` is ' +
      "not copied to Kafka, where the progress of a redrive expires like any group's.",
    'At each start, the retention, cleanup policy and timestamp type of existing topics are compared. One that would ' +
      'lose records or timestamps is rejected. If its copy has already begun, it continues, and the exit code is 1.',
    'New topics get `CreateTime`, because `LogAppendTime` would replace the timestamps. ' +
      '`message.timestamp.before.max.ms` is not copied, because it would reject old records.',
    '`--after-promotion` needs the mirror, and Describe on the source cluster. It writes to the topics under ' +
      'their original names, and copies those whole that were never mirrored.',
    'If the target has an unclean election and other producers fill the lost offsets, a copy with `--append` may ' +
      'notice that only at its next start.',
  ],
  examples: [
    [
      'Copy all topics and group offsets to Apache Kafka, and keep following',
      "moldau copy --from moldau:9092 --to kafka:9092 --topics '.*' --groups '.*'",
    ],
    [
      'Copy one topic into a cluster that collects several sites, then exit',
      'moldau copy --from eu:9092 --to hub:9092 --topics orders --prefix eu. --until-end',
    ],
  ],
};

type Copy = Arguments<typeof options>;

const EXIT_INTERRUPTED = 130;
const PROGRESS_INTERVAL_MS = 200;

/** Copies topics between any two clusters that speak the Kafka protocol. */
export async function run(args: Copy): Promise<number> {
  checkUsage(args);
  const untilEnd = args.untilEnd ? { timeoutMs: parseDuration('timeout', args.timeout ?? '2m') } : undefined;
  const excluded = [...(args.exclude ?? [DEFAULT_TOPIC_EXCLUSION]), ...editedPatterns('add-exclude', args.addExclude)];
  const from = await clusterSettings('from', args.from, args.fromConfig);
  const to = await clusterSettings('to', args.to, args.toConfig);
  const [source, target] = [openKafkaClient(from), openKafkaClient(to)];
  using bar = new ProgressBar();
  let progressTimer: NodeJS.Timeout | undefined;
  let isInterrupted = false;
  try {
    const copy = new ClusterCopy({
      source,
      target,
      untilEnd,
      clock: kafkaClientPorts.clock,
      random: kafkaClientPorts.random,
      name: args.name,
      prefix: args.prefix ?? '',
      replicationFactor: args.replicationFactor,
      topics: new NameFilter(parsePatterns(args.topics ?? []), parsePatterns(excluded)),
      groups: args.groups && new NameFilter(parsePatterns(args.groups), parsePatterns(args.excludeGroups ?? [])),
      mayAppend: args.append,
      mayMissDeletions: args.acceptMissedDeletions,
      acceptsTargetConfigs: args.acceptTargetConfigs,
      findPromoted: args.afterPromotion ? (clusterId) => promotedTopics(from, clusterId) : undefined,
      notify(message) {
        bar.end();
        printNotice(message);
      },
    });
    for (const signal of ['SIGINT', 'SIGTERM'])
      process.once(signal, () => {
        isInterrupted = true;
        copy.stop();
      });
    progressTimer = setInterval(showProgress(bar, copy), PROGRESS_INTERVAL_MS);
    const report = await copy.run();
    bar.end();
    if (args.json) printJson(report);
    else printReport(report);
    return exitCodeOf(report, args.untilEnd, isInterrupted);
  } catch (error) {
    if (error instanceof PatternSyntaxError) throw new CommandFailure('rejected', error.message);
    throw error instanceof CopyError
      ? new CommandFailure(error.isRejection ? 'rejected' : 'failed', error.message)
      : error;
  } finally {
    clearInterval(progressTimer);
    source.close();
    target.close();
  }
}

function checkUsage({ topics, groups, excludeGroups, timeout, untilEnd, prefix, name, replicationFactor }: Copy): void {
  const usage = (message: string) => new CommandFailure('usage', message);
  if (parsePatterns(topics ?? []).length === 0) throw usage("--topics is required; write '.*' for all topics");
  if (groups !== undefined && parsePatterns(groups).length === 0)
    throw usage("--groups is empty; write '.*' for all groups");
  if (excludeGroups !== undefined && groups === undefined) throw usage('--exclude-groups requires --groups');
  if (timeout !== undefined && !untilEnd) throw usage('--timeout requires --until-end');
  if (replicationFactor === 0) throw usage('--replication-factor must be at least 1');
  const characters = "may contain only letters, digits, '.', '_' and '-'";
  if (!/^[\w.-]*$/.test(prefix ?? '')) throw usage(`--prefix '${prefix}' ${characters}`);
  if (!/^[\w.-]+$/.test(name)) throw usage(`--name '${name}' ${characters}`);
}

/** The option overrides the `bootstrap.servers` of the file. There is no default, because the command writes. */
async function clusterSettings(side: string, servers?: string, path?: string): Promise<KafkaClientSettings> {
  const file = readKafkaClientFile(path, `--${side}-config`);
  const bootstrapServers = clusterAddresses(side, servers, file);
  if (bootstrapServers.length === 0)
    throw new CommandFailure('usage', `--${side} is required, unless --${side}-config sets bootstrap.servers`);
  return { ...file, clientId: file.clientId ?? 'moldau-copy', bootstrapServers };
}

/** A copy that follows its source can only be stopped, and its groups may be ahead of it. Neither is a failure. */
function exitCodeOf(report: CopyReport, untilEnd: boolean, isInterrupted: boolean): number {
  if (report.faults.length > 0) return Exit.failed;
  if (!untilEnd) return 0;
  if (isInterrupted) return EXIT_INTERRUPTED;
  return isCompleteCopy(report) ? 0 : Exit.failed;
}
