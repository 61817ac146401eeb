// The command reads the reports that write-format-20.ts has left.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { moldau } from '../kit/programs/moldau.ts';
import { clockFrom, HALF_HOUR, NODE_SETTINGS, WRITTEN_AT } from './format-14-application.ts';

test('the reports of format 20 give the kind, the state and the error of each application', async () => {
  // On the real date, retention would delete them.
  const clock = vi.spyOn(Date, 'now').mockImplementation(clockFrom(WRITTEN_AT + HALF_HOUR));
  onTestFinished(() => clock.mockRestore());
  await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
  execFileSync('tar', ['-xzmf', join(import.meta.dirname, 'format-20.tar.gz'), '-C', nodes.directory]);
  await nodes.startReady([1]);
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
