import type { MirrorChanges, MirrorSecurity } from '@moldau/client';
import { logEdgeOf } from '@moldau/core';
import { connectOptions } from '../client/connect-options.ts';
import { clusterAddresses, readKafkaClientFile } from '../client/kafka-client-file.ts';
import { type Arguments, INT16_MAX } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import { parseByteSize } from '../terminal/byte-size.ts';
import { readTime } from '../terminal/parse-time.ts';
import { printNotice } from '../terminal/print.ts';
import { parsePatterns } from './parse-patterns.ts';
import { patterns } from './pattern-options.ts';

/** The options of `moldau mirror create` and `alter`. */
export const mirrorOptions = {
  ...connectOptions,
  source: { type: 'string', describe: 'Brokers of the source, as HOST:PORT,…' },
  'source-config': { type: 'string', describe: 'A Kafka client .properties file with TLS and SASL for the source' },
  topics: { ...patterns, describe: 'Names or patterns of the topics to copy; a pattern must match the whole name' },
  exclude: {
    ...patterns,
    describe: 'Patterns of topics to leave out; they replace the default',
    defaultDescription: '__.*',
  },
  groups: { ...patterns, describe: 'Patterns of the groups whose offsets are copied', defaultDescription: '.*' },
  'exclude-groups': { ...patterns, describe: 'Patterns of groups to leave out' },
  'replication-factor': { type: 'number', max: INT16_MAX, describe: 'The number of replicas of new topics' },
  'max-rate': {
    type: 'string',
    describe: 'The bytes per second that each broker may fetch, such as 50MB; 0: no limit',
  },
  start: {
    type: 'string',
    describe: 'Where the topics that this command adds begin: earliest, latest or a time; later ones are copied whole',
    defaultDescription: 'earliest',
  },
  adopt: {
    type: 'boolean',
    default: false,
    describe: 'Turn existing topics into mirror topics, and delete the offsets that groups have committed for them',
  },
  yes: {
    type: 'boolean',
    default: false,
    describe: "With --adopt, delete those offsets, and the records below the source's log start, without a prompt",
  },
  'dry-run': { type: 'boolean', default: false, describe: 'Check the source and show the plan, but change nothing' },
  wait: {
    type: 'boolean',
    default: false,
    describe: 'Show a progress bar until the records so far and a round of group offsets are copied',
  },
  json: { type: 'boolean', default: false, describe: 'Print JSON: { sourceClusterId, topics, groups, warnings }' },
} as const;

export type MirrorArguments = Arguments<typeof mirrorOptions, { readonly name: string }>;

/**
 * Returns only the options that were given. `--source` overrides the `bootstrap.servers` of `--source-config`. With
 * `keepsSecurity` and without that file, the caller must check an address that promises TLS against the stored settings.
 */
export async function mirrorChanges(args: MirrorArguments, { keepsSecurity = false } = {}): Promise<MirrorChanges> {
  const { source, sourceConfig, replicationFactor, maxRate, start } = args;
  if (args.wait && args.dryRun) throw new CommandFailure('usage', '--wait cannot be combined with --dry-run');
  const file = sourceConfig === undefined ? undefined : readKafkaClientFile(sourceConfig, '--source-config');
  const unused = (['clientId', 'requestTimeoutMs', 'connectionSetupTimeoutMs'] as const).some((name) => file?.[name]);
  if (unused) printNotice(`--source-config ${sourceConfig}: a mirror chooses its own client id and timeouts`);
  const bootstrapServers = clusterAddresses('source', source, file, file ? file.tls !== undefined : keepsSecurity);
  const lists = (['topics', 'exclude', 'groups', 'excludeGroups'] as const).flatMap((field) =>
    args[field] === undefined ? [] : [[field, parsePatterns(args[field])]],
  );
  return {
    ...Object.fromEntries(lists),
    ...(bootstrapServers.length > 0 && { bootstrapServers }),
    ...(file !== undefined && { security: securityOf(file) }),
    ...(replicationFactor !== undefined && { replicationFactor }),
    ...(maxRate !== undefined && { maxRate: parseByteSize('max-rate', maxRate) }),
    ...(start !== undefined && { start: parseStart(start) }),
  };
}

/** The plan has a warning if the time is in the future. */
function parseStart(text: string): 'earliest' | 'latest' | number {
  const edge = logEdgeOf(text);
  if (edge === undefined) return readTime('start', text);
  return edge === 'beginning' ? 'earliest' : 'latest';
}

function securityOf({ tls, sasl }: ReturnType<typeof readKafkaClientFile>): MirrorSecurity {
  return {
    tls: tls && { ...tls, key: tls.key?.reveal() },
    sasl: sasl && { ...sasl, password: sasl.password.reveal() },
  };
}
