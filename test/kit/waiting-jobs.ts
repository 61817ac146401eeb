// A running scheduler with waiting jobs, for the tests of `moldau jobs` and of the console's tab.
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { type ScheduledJob, scheduler } from '@moldau/processing';
import { start } from './connectors/runners.ts';

export const HOUR_MS = 3_600_000;
/** It has markup, an escape sequence, and characters that mean something in a URL. */
export const HOSTILE = '~<img src=x onerror=alert(1)>\x1b[2J/../?#%';

export interface RunningScheduler extends AsyncDisposable {
  /** Schedules jobs for the topic `NAME-out`, whose values default to their ids, and waits until they are stored. */
  schedule(jobs: readonly (Omit<ScheduledJob, 'record'> & { readonly record?: object })[]): Promise<void>;
  /** Waits until the scheduler has applied all requests. */
  catchUp(): Promise<void>;
}

/** Creates `NAME-out`, and runs a scheduler with two tasks until it is disposed of. */
export async function startScheduler(client: Cluster, name: string): Promise<RunningScheduler> {
  const [jobs, topic] = [scheduler(name, { partitions: 2 }), `${name}-out`];
  await client.admin.createTopic({ name: topic, partitions: 1 });
  await jobs.createTopics(client);
  const stack = new AsyncDisposableStack();
  const folder = stack.use(await mkdtempDisposable(join(tmpdir(), 'moldau-jobs-')));
  const producer = stack.use(client.producer());
  const run = stack.use(start(({ signal }) => jobs.run(client, { stateDir: folder.path, signal })));
  const catchUp = async () => {
    await run.until(async () => {
      const { partitions } = (await client.admin.groupLag([name]))[0]!;
      const requests = partitions.filter((partition) => partition.topic === `${name}.requests`);
      return requests.length === 2 && requests.every(({ lag }) => lag === 0);
    });
  };
  return {
    async schedule(list) {
      const complete = list.map((job) => ({ ...job, record: { topic, value: job.id, ...job.record } }));
      await Promise.all(complete.map((job) => jobs.schedule(producer, job)));
      await catchUp();
    },
    catchUp,
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}
