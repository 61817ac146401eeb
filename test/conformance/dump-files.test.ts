import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dumpFiles } from './dump-files.ts';

const METADATA = '__cluster_metadata-0';

/** Dumps a partition's files with a tool that finds `vanishing` deleted in its first run. */
function dumpWithout(partition: string, vanishing: string, others: readonly string[]): ReturnType<typeof dumpFiles> {
  const dir = mkdtempSync(join(tmpdir(), 'moldau-dump-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, partition));
  for (const name of [vanishing, ...others]) writeFileSync(join(dir, partition, name), '');
  const path = join(dir, partition, vanishing);
  const tool = async (_name: string, words: readonly string[]) => {
    if (!words.at(-1)!.includes(path)) return { exit: 0, output: '' };
    rmSync(path);
    return { exit: 1, output: `java.nio.file.NoSuchFileException: ${path}` };
  };
  return dumpFiles({ tool }, dir, `${partition}/*`);
}

test.each([
  ['an older snapshot', '10-1.checkpoint', ['20-1.checkpoint']],
  ['a segment below the snapshot', '10.log', ['20.log', '20-1.checkpoint']],
  ['the last segment, after the download of a snapshot', '10.log', ['20-1.checkpoint']],
])('the dump is repeated without %s', async (_, vanishing, others) => {
  expect(await dumpWithout(METADATA, vanishing, others)).toMatchObject({ files: others.length });
});

test.each([
  ['the newest snapshot', METADATA, '20-1.checkpoint', ['10-1.checkpoint', '0.log']],
  ['a segment of a log without a snapshot', METADATA, '0.log', ['10.log']],
  ['a segment after the snapshot', METADATA, '20.log', ['20-1.checkpoint']],
  ['a segment that the snapshot covers in part', METADATA, '10.log', ['30.log', '20-1.checkpoint']],
  ['a segment of a topic', 'web-0', '10.log', ['20.log', '20-1.checkpoint']],
])('the dump fails without %s', async (_, partition, vanishing, others) => {
  await expect(dumpWithout(partition, vanishing, others)).rejects.toThrow('NoSuchFileException');
});
