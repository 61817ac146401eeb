// A topology with several offsets in a partition continues from the topics and files that write-format-18.ts has left.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { WAIT } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { clockFrom, HALF_HOUR, NODE_SETTINGS, WRITTEN_AT } from './format-14-application.ts';
import { defineShop, order, results } from './format-18-application.ts';

/** Midnight in the Azores, an hour after that of UTC. */
const MIDNIGHT_MS = 2 * HALF_HOUR;
const EXPECTED = [
  ['10 Ann green', '20 Dan green', '30 Ann green'],
  ['40 Dan green', '50 Ann green', '60 Anna black', '70 Dan black', '80 Anna black'],
  ['2025-12-31T01:00:00.000Z..2026-01-01T01:00:00.000Z 10 20 30 40 50 60 70 80'],
].flat();

test.each([
  ['its state directory', true],
  ['its topics alone', false],
])('an application of format 18 continues from %s', async (_, hasFiles) => {
  // On the real date, the files would be too old to use, and retention would delete the input.
  const clock = vi.spyOn(Date, 'now').mockImplementation(clockFrom(WRITTEN_AT + MIDNIGHT_MS));
  onTestFinished(() => clock.mockRestore());
  await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
  execFileSync('tar', ['-xzmf', join(import.meta.dirname, 'format-18.tar.gz'), '-C', nodes.directory]);
  await nodes.startReady([1]);
  const client = await nodes.client([1]);
  const stateDir = join(nodes.directory, hasFiles ? 'state' : 'empty');
  const values = async () => (await readTopic(client, results)).map(({ value }) => value);
  const ticks = [0, 1, 2, 3].map((partition) => ({ ...order('ann', MIDNIGHT_MS), value: '', partition }));
  await client.producer().sendMany([order('dan', 70), order('ann', 80), ...ticks]);

  const [shop, ending] = [defineShop(), new AbortController()];
  const done = shop.run(client, { stateDir, signal: ending.signal, idleMs: Number.POSITIVE_INFINITY });
  await Promise.race([done, vi.waitFor(async () => expect(await values()).toEqual(EXPECTED), WAIT)]);
  // A file lacks at most the last transaction marker of each of the four changelogs.
  expect(shop.status().tasks.every(({ restore }) => restore!.total <= 4)).toBe(hasFiles);
  ending.abort();
  await done;
  expect(await values()).toEqual(EXPECTED);
});
