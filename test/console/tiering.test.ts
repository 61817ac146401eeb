import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { TieredCluster } from '../kit/tiering/tiered-cluster.ts';
import { cells, link, rows, shows } from './parts.ts';

test("a tiered topic's page shows what is local and what is in the store", async () => {
  await using store = await mkdtempDisposable(join(tmpdir(), 'moldau-console-store-'));
  await using tiered = await TieredCluster.start({ 'remote.log.storage.url': pathToFileURL(store.path).href });
  await tiered.create();
  await tiered.write(['a'.repeat(50_000), 'b', 'c']);
  await tiered.offloaded(3);
  await using visit = await visitConsole(`http://${tiered.cluster.http[0]}/`);
  const { page } = visit;
  await visit.click(link(page.getByRole('navigation', { name: 'Pages' }), 'Topics'));
  await visit.click(link(page.getByRole('main'), 'web'));
  await visit.click(link(page.getByRole('main'), 'Partitions'));
  await shows(page.getByRole('table', { name: 'Partitions' }), /local size\s*remote size\s*to upload/);
  const sizes = async () => (await cells(rows(page, 'Partitions')))[0]?.slice(-4, -1);
  await expect.poll(sizes).toEqual(['0 B', expect.stringMatching(/^(49|50)[.\d]* ki?B$/i), '0 B']);
  await visit.click(link(rows(page, 'Partitions'), '0'));
  await shows(page.locator('body'), /local start\s*3\s*remote end\s*3/);
  expect(await visit.axe()).toEqual([]);
});
