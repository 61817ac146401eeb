import { counted, MoldauError, topicSettings } from '@moldau/core';
import { isFileName } from '../../client/client-settings.ts';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT16_MAX, INT32_MAX, repeatable } from '../../command.ts';
import { noteWithoutEffect } from '../../terminal/note-without-effect.ts';
import { parseSettings } from '../../terminal/parse-settings.ts';
import { printLine } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  partitions: {
    type: 'number',
    max: INT32_MAX,
    describe: 'The number of partitions',
    defaultDescription: "the cluster's num.partitions",
  },
  'replication-factor': {
    type: 'number',
    max: INT16_MAX,
    describe: 'The number of replicas of each partition',
    defaultDescription: "the cluster's default.replication.factor",
  },
  config: { ...repeatable, describe: 'A topic setting, as name=value, or the path of a Kafka client .properties file' },
  'if-not-exists': { type: 'boolean', default: false, describe: 'Succeed if the topic already exists' },
} as const;

export const help: Help = {
  positionals: { name: 'The topic name' },
  examples: [
    ['Create a topic with six partitions', 'moldau topics create orders --partitions 6 --replication-factor 3'],
    ['Create a compacted topic', 'moldau topics create customers --config cleanup.policy=compact'],
  ],
};

/** Returns when every partition has a leader that accepts requests. */
export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  const { name, partitions, replicationFactor } = args;
  const configs = parseSettings(
    'config',
    args.config.filter((word) => !isFileName(word)),
    topicSettings,
  );
  await using cluster = await connectCluster(args);
  try {
    const topic = await cluster.admin.createTopic({
      name,
      configs,
      ...(partitions !== undefined && { partitions }),
      ...(replicationFactor !== undefined && { replicationFactor }),
    });
    if (cluster.protocol === 'moldau') noteWithoutEffect(configs);
    printLine(
      `created ${name}: ${counted(topic.partitions, 'partition')}, ${counted(topic.replicationFactor, 'replica')} each`,
    );
  } catch (error) {
    const exists = error instanceof MoldauError && error.error === 'TOPIC_ALREADY_EXISTS';
    if (!exists || !args.ifNotExists) throw error;
    printLine(`${name} exists`);
  }
}
