import { MoldauError, topicSettings } from '@moldau/core';
import { isFileName } from '../../client/client-settings.ts';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, INT16_MAX, INT32_MAX } from '../../command.ts';
import { noteWithoutEffect } from '../../terminal/note-without-effect.ts';
import { parseSettings } from '../../terminal/parse-settings.ts';
import { printLine } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  partitions: { type: 'number', max: INT32_MAX, describe: 'Number of partitions [num.partitions of the cluster]' },
  'replication-factor': { type: 'number', max: INT16_MAX, describe: 'Replicas of each [default.replication.factor]' },
  config: {
    type: 'array',
    string: true,
    default: [] as string[],
    describe: 'A setting of the topic: name=value; or the file of client settings',
  },
  'if-not-exists': { type: 'boolean', default: false, describe: 'A topic of this name is no error' },
} as const;

/** Returns when every partition has a leader that serves. */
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
    noteWithoutEffect(configs);
    printLine(`created ${name}: ${topic.partitions} partitions, ${topic.replicationFactor} replicas each`);
  } catch (error) {
    const exists = error instanceof MoldauError && error.error === 'TOPIC_ALREADY_EXISTS';
    if (!exists || !args.ifNotExists) throw error;
    printLine(`${name} exists`);
  }
}
