import { randomBytes } from 'node:crypto';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT32_MAX } from '../../command.ts';
import { Exit } from '../../command-failure.ts';
import { printLine } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  rate: { type: 'number', default: 10, describe: 'The number of topics to create per second' },
  count: { type: 'number', default: 100, describe: 'The total number of topics to create' },
  partitions: { type: 'number', max: INT32_MAX, default: 1, describe: 'The number of partitions of each topic' },
} as const;

export const help: Help = {
  examples: [['Create ten topics, five per second', 'moldau perf topics --count 10 --rate 5']],
};

/** Creates topics at a fixed rate, without waiting for earlier requests, and prints the result of each. */
export async function run({ rate, count, partitions, ...args }: Arguments<typeof options>): Promise<number> {
  await using cluster = await connectCluster(args);
  const prefix = `perf-${randomBytes(3).toString('hex')}`;
  let failed = 0;
  let longestGapMs = 0;
  let lastAck = performance.now();
  const create = async (name: string) => {
    try {
      await cluster.admin.createTopic({ name, partitions });
    } catch (error) {
      // The prefix is random, so TOPIC_ALREADY_EXISTS means that a retried request had already succeeded.
      if ((error as { error?: string }).error !== 'TOPIC_ALREADY_EXISTS') {
        failed++;
        printLine(`failed ${name}: ${(error as Error).message}`);
        return;
      }
    }
    longestGapMs = Math.max(longestGapMs, performance.now() - lastAck);
    lastAck = performance.now();
    printLine(`acknowledged ${name}`);
  };
  const start = performance.now();
  const creations: Promise<void>[] = [];
  for (let i = 0; i < count; i++) {
    const wait = start + (i * 1000) / rate - performance.now();
    if (wait > 0) await new Promise((resolve) => setTimeout(resolve, wait));
    creations.push(create(`${prefix}-${i}`));
  }
  await Promise.all(creations);
  process.stdout.write(
    `longest gap ${Math.round(longestGapMs)} ms\n${count - failed} acknowledged, ${failed} failed\n`,
  );
  return failed === 0 ? 0 : Exit.failed;
}
