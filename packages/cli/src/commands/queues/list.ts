import type { MoldauError } from '@moldau/core';
import { type DescribedQueue, describedQueue } from '@moldau/operations';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { Exit } from '../../command-failure.ts';
import { printJson, printNotice, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  json: { type: 'boolean', default: false, describe: 'Print JSON' },
} as const;

export const help: Help = {
  examples: [['List the queues with their backlogs', 'moldau queues list']],
};

/** The number of queues that are described at once. */
const PAGE = 16;

export async function run(args: Arguments<typeof options>): Promise<number> {
  await using cluster = await connectCluster(args);
  const groups = await cluster.admin.listGroups({ types: ['share'] });
  const queues: DescribedQueue[] = [];
  const errors: MoldauError[] = [];
  for (let first = 0; first < groups.length; first += PAGE) {
    const page = groups
      .slice(first, first + PAGE)
      .map(({ group }) => cluster.admin.describeQueue(group, { ages: false }));
    for (const outcome of await Promise.allSettled(page)) {
      if (outcome.status === 'fulfilled') {
        queues.push(describedQueue(outcome.value));
        for (const { error } of outcome.value.partitions) if (error !== undefined) errors.push(error);
      } else if (outcome.reason.error !== 'GROUP_ID_NOT_FOUND') errors.push(outcome.reason); // else it was just deleted
    }
  }
  for (const message of new Set(errors.map((error) => error.message))) printNotice(`moldau: ${message}`);
  if (args.json) printJson({ queues });
  else if (queues.length > 0)
    printTable([
      ['queue', 'workers', 'ready', 'in flight', 'delayed', 'archiving', 'dead letters', ''],
      ...queues.map(({ group, members, ready, inflight, delayed, archiving, deadLetters, isStalled }) => {
        return [
          group,
          members.length,
          ready ?? '-',
          inflight,
          delayed,
          archiving,
          deadLetters ?? '-',
          isStalled ? 'stalled' : '',
        ];
      }),
    ]);
  return errors.length > 0 ? Exit.failed : 0;
}
