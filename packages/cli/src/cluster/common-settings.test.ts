import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resolveConfiguration } from '@moldau/core';
import { expect, onTestFinished, test } from 'vitest';
import { writeCommonSettings } from './common-settings.ts';

const DELAY = 'group.initial.rebalance.delay.ms';

test.each([
  [[], 0],
  [[`${DELAY}=500`], 500],
])('with %j a new group waits %i ms for further members', async (given, ms) => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-settings-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const machine = { brokers: 3, rack: undefined };
  const { file, sets } = await writeCommonSettings(directory, machine, { file: undefined, sets: given });
  expect(resolveConfiguration({ properties: readFileSync(file, 'utf8'), sets }).configuration[DELAY]).toBe(ms);
});

test('only the owner can read the settings, even if the file already existed', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-settings-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'cluster.properties'), '', { mode: 0o644 });
  const { file } = await writeCommonSettings(directory, { brokers: 1, rack: undefined }, { file: undefined, sets: [] });
  expect(statSync(file).mode & 0o777).toBe(0o600);
});

test('git ignores a new cluster directory, but not one that existed', async () => {
  const existing = mkdtempSync(join(tmpdir(), 'moldau-settings-'));
  onTestFinished(() => rmSync(existing, { recursive: true }));
  for (const directory of [existing, join(existing, 'data')])
    await writeCommonSettings(directory, { brokers: 1, rack: undefined }, { file: undefined, sets: [] });
  expect(readFileSync(join(existing, 'data/.gitignore'), 'utf8')).toBe('*\n');
  expect(existsSync(join(existing, '.gitignore'))).toBe(false);
});

test.each([
  ['log.retention.ms=-1', [], ['log.retention.ms=-1']],
  ['log.retention.hours=1000', [], ['log.retention.ms=3600000000']],
  ['log.cleanup.policy=compact', [], ['log.cleanup.policy=compact']],
  ['offsets.retention.minutes=99999', [], ['offsets.retention.minutes=99999']],
  ['log.cleaner.min.compaction.lag.ms=99999', [], ['log.cleaner.min.compaction.lag.ms=99999']],
  ['log.cleaner.enable=false', [], ['log.cleaner.enable=false']],
  ['log.cleaner.threads=0', [], ['log.cleaner.threads=0']],
  ['log.cleaner.threads=2', [], []],
  ['log.retention.ms=1000', [], []],
  ['log.retention.ms=-1', ['log.retention.hours=1'], ['log.retention.hours=1']],
])('after a start with %s, later starts with %j use %j', async (first, later, used) => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-settings-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const up = (sets: string[]) =>
    writeCommonSettings(directory, { brokers: 1, rack: undefined }, { file: undefined, sets });
  await up([first]);
  for (const { sets, warnings } of [await up(later), await up(later)]) {
    expect(sets).toEqual(used);
    expect(warnings.join().includes('keeps')).toBe(used.length > later.length);
  }
});
