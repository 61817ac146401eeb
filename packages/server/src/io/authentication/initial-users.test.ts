import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resolveConfiguration } from '@moldau/core';
import { afterAll, expect, test } from 'vitest';
import { configurationSources, parseArguments } from '../process/configuration-sources.ts';
import { initialUsers } from './initial-users.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-first-users-'));
afterAll(() => rmSync(directory, { recursive: true }));

const ALICE = 'SCRAM-SHA-512=[name=alice,password=hunter2]';

function start(words: string[], { environment = {}, isFirst = true } = {}) {
  const { configuration, errors, notes } = resolveConfiguration(
    configurationSources(parseArguments(words), environment),
  );
  const said = [...errors, ...notes];
  const ports = {
    state: { get: () => (isFirst ? undefined : {}) },
    random: { bytes: (count: number) => Buffer.alloc(count, 1) },
    logger: { warn: (line: string) => said.push(line) },
  };
  expect(JSON.stringify(configuration)).not.toContain('hunter2');
  return { users: initialUsers(configuration, ports as never).map(({ name }) => name), said };
}

test('users come from the command line, from files, or from the environment', () => {
  const file = join(directory, 'users');
  writeFileSync(file, 'SCRAM-SHA-256=[name=bob,password=hunter2]\n');
  expect(start(['--add-scram', ALICE, '--add-scram', `@${file}`])).toEqual({ users: ['alice', 'bob'], said: [] });
  expect(start([], { environment: { MOLDAU_ADD_SCRAM: ALICE } })).toEqual({ users: ['alice'], said: [] });
});

test('a missing file fails the first start, and causes only a warning at a later one', () => {
  const words = ['--add-scram', `@${join(directory, 'gone')}`];
  expect(() => start(words)).toThrow('gone cannot be read (ENOENT)');
  expect(start(words, { isFirst: false })).toEqual({
    users: [],
    said: [expect.stringContaining('at the first start')],
  });
});
