import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { LmdbStateStore } from './state-store.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-usable-'));
});
afterEach(() => {
  chmodSync(directory, 0o755);
  rmSync(directory, { recursive: true });
});

/** The output of a process that runs as a user without write permission. */
function openAsOther(path: string): string {
  const program = `import { usableDirectory } from '${new URL('usable-directory.ts', import.meta.url)}';
    if (process.getuid() === 0) process.setuid(65534);
    try { usableDirectory(process.argv[1], 'state.mdb'); } catch (error) { process.stdout.write(error.message); }`;
  const words = ['--input-type=module', '--eval', program, path];
  return spawnSync(process.execPath, words, { encoding: 'utf8' }).stdout;
}

test('the error for a missing write permission names the user and the remedy', () => {
  chmodSync(directory, 0o555);
  const remedy = (path: string) =>
    `make ${path} a directory of this user \\(chown -R \\d+ ${path}\\), or name another directory \\(log.dirs\\)$`;
  expect(openAsOther(directory)).toMatch(
    new RegExp(`^user \\d+ may not write ${directory} \\(EACCES\\); ${remedy(directory)}`),
  );
  const inside = `${directory}/node`;
  expect(openAsOther(inside)).toMatch(
    new RegExp(`^user \\d+ may not create ${inside} \\(EACCES\\); ${remedy(inside)}`),
  );
});

test('a file in place of the directory is named', async () => {
  const file = join(directory, 'file');
  writeFileSync(file, '');
  for (const path of [file, `${file}/node`])
    await expect(LmdbStateStore.open(path)).rejects.toThrow(
      `${path} is not a directory; name another directory (log.dirs)`,
    );
});

test('the data of Apache Kafka is left as it is', async () => {
  writeFileSync(join(directory, 'meta.properties'), 'version=1\nnode.id=1\n');
  for (const replica of ['__cluster_metadata-0', 'orders-0']) mkdirSync(join(directory, replica));
  const before = readdirSync(directory);
  await expect(LmdbStateStore.open(directory)).rejects.toThrow(`${directory} holds the data of Apache Kafka`);
  expect(readdirSync(directory)).toEqual(before);
});
