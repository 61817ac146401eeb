import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';

export const options = {
  ...connectOptions,
  internal: { type: 'boolean', default: false, describe: 'Include internal topics, such as __consumer_offsets' },
} as const;

export const help: Help = {
  examples: [['List the topics', 'moldau topics list']],
};

export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectCluster(args);
  const { topics } = await cluster.admin.metadata({ internal: args.internal });
  const names = topics.map(({ name }) => name).sort();
  process.stdout.write(names.map((name) => `${name}\n`).join(''));
}
