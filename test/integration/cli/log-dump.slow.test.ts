import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';

test('log dump warns while a journal may have records that the segments lack', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-dump-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const replica = join(directory, 'web-0');
  mkdirSync(replica);
  writeFileSync(join(replica, '00000000000000000000.log'), '');
  expect(await moldau(['log', 'dump', replica])).toMatchObject({ code: 0, stderr: '' });
  writeFileSync(join(directory, '00000001700000000000.journal'), '');
  const warned = { code: 0, stderr: expect.stringContaining('only in its journal') };
  expect(await moldau(['log', 'dump', replica])).toMatchObject(warned);
  renameSync(replica, `${replica}.1-stray`);
  writeFileSync(join(directory, '1.journal-stray'), '');
  expect((await moldau(['log', 'dump', `${replica}.1-stray`])).stderr).toContain('only in 1.journal-stray');
});
