// The command reads the reports that write-format-20.ts has left, and a scheduler reads the requests.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { scheduler } from '@moldau/processing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { start } from '../kit/connectors/runners.ts';
import { moldau } from '../kit/programs/moldau.ts';
import { clockFrom, HALF_HOUR, NODE_SETTINGS, WRITTEN_AT } from './format-14-application.ts';

async function startArchive(nodes: NodeCluster): Promise<void> {
  // On the real date, retention would delete the reports, and the jobs would be due.
  const clock = vi.spyOn(Date, 'now').mockImplementation(clockFrom(WRITTEN_AT + HALF_HOUR));
  onTestFinished(() => clock.mockRestore());
  execFileSync('tar', ['-xzmf', join(import.meta.dirname, 'format-20.tar.gz'), '-C', nodes.directory]);
  await nodes.startReady([1]);
}

test('the reports of format 20 give the kind, the state and the error of each application', async () => {
  await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
  await startArchive(nodes);
  const apps = async (...words: string[]) =>
    JSON.parse((await moldau(['apps', ...words, '--json'], '', nodes.address(1))).stdout);
  const reportedAt = expect.closeTo(WRITTEN_AT, -6);
  expect((await apps('list')).applications).toMatchObject([
    { name: 'check', kind: 'topology', state: 'failed', reportedAt },
    { name: 'feed', kind: 'source', state: 'stopped', reportedAt },
    { name: 'jobs', kind: 'scheduler', state: 'stopped', reportedAt },
    { name: 'store', kind: 'sink', state: 'stopped', reportedAt },
  ]);
  expect(await apps('describe', 'check')).toMatchObject({
    errors: [{ code: 'INVALID_RECORD', message: expect.stringContaining('too small') }],
    steps: [{ topic: 'numbers' }, { label: "map after stream 'numbers'", parents: [0] }, { topic: 'checked' }],
  });
  expect((await apps('describe', 'feed')).counts).toEqual({ processed: 3, late: 0, deadLetters: 0 });
});

test('a request of format 20 runs a job only if it names the time of that job', async () => {
  await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
  await startArchive(nodes);
  const client = await nodes.client([1]);
  const stateDir = join(nodes.directory, 'state');
  await using run = start(({ signal }) => scheduler('jobs').run(client, { stateDir, signal }));
  const values = async (topic: string) => (await readTopic(client, topic)).map(({ value }) => String(value));
  await run.until(async () => (await values('mail')).length > 0);
  await run.stop();
  expect([await values('mail'), await values('jobs.failed')]).toEqual([['run'], []]);
  const { stdout } = await moldau(['jobs', 'list', 'jobs', '--json'], '', nodes.address(1));
  expect(JSON.parse(stdout).jobs).toMatchObject([{ id: 'kept', due: WRITTEN_AT + 48 * HALF_HOUR }]);
});
