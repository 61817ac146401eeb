// Real applications that have committed once and stopped, for the tests of what the command and the console know of them.
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, json, text, topic } from '@moldau/client';
import { runSource } from '@moldau/connectors';
import { scheduler, type Topology, topology } from '@moldau/processing';
import { NumberSource, start } from './connectors/runners.ts';

export const codecs = { key: text, value: json<number>() };
export const sum = { state: codecs.value, initial: () => 0, add: (total: number, value: number) => total + value };

/** Runs a topology until each task has committed, and rejects if the run does. Only a run that is `reported` waits for its first report. */
export async function runOnce(client: Cluster, app: Topology, status?: 'reported' | 'silent'): Promise<void> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'moldau-applications-'));
  const options = { stateDir: folder.path, status: status === 'silent' ? false : undefined } as const;
  await using run = start(({ signal }) => app.run(client, { ...options, signal }));
  await run.until(async () => {
    const { tasks } = app.status();
    if (tasks.length === 0 || tasks.some(({ phase }) => phase !== 'running')) return false;
    const offsets = await client.admin.groupOffsets(app.name);
    return offsets.filter((offset) => offset.topic === `${app.name}.tasks`).length === tasks.length;
  });
  const end = { topic: `${app.name}.moldau-status`, partition: 0, at: 'end' } as const;
  if (status === 'reported') await run.until(async () => (await client.admin.listOffsets([end]))[0]!.offset > 0);
  await run.stop();
}

/** Creates `NAME-in` with two partitions and `NAME-out`, and returns a topology whose step `total` adds up each key. */
export async function summing(client: Cluster, name: string): Promise<Topology> {
  const [input, output] = [topic(`${name}-in`, codecs), topic(`${name}-out`, codecs)];
  await client.admin.createTopics([input, output].map((each) => ({ ...each, partitions: 2 })));
  const app = topology(name);
  app.stream(input).aggregate('total', sum).to(output);
  return app;
}

/** Leaves the topology `sums`, the scheduler `jobs` with two tasks, and the source `feed`, which writes to `numbers`. */
export async function leaveApplications(client: Cluster): Promise<void> {
  await runOnce(client, await summing(client, 'sums'));
  await runOnce(client, scheduler('jobs', { partitions: 2 }));
  await client.admin.createTopic({ name: 'numbers', partitions: 1 });
  const source = new NumberSource('numbers', 2);
  await using run = start((options) => runSource(client, 'feed', source, options));
  await run.until(() => source.confirmed === 2);
}
