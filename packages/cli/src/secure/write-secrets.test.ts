import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resolveClientConfiguration } from '@moldau/core';
import { readJaas } from '@moldau/security';
import { expect, test } from 'vitest';
import { passwordOf, replacePassword, writeClientFiles } from './write-secrets.ts';

test("admin's new password reaches every client file unchanged, and no other user's is stored", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'moldau-secrets-'));
  const password = 'a "b" \\n;é ';
  expect(replacePassword(directory.path, 'admin', password)).toEqual([]);
  writeClientFiles(directory.path);
  expect(replacePassword(directory.path, 'alice', password)).toEqual([]);
  const [, admin, kcat] = replacePassword(directory.path, 'admin', password).map((file) => readFileSync(file, 'utf8'));
  const { configuration } = resolveClientConfiguration({ properties: admin! });
  const [module] = readJaas(configuration['sasl.jaas.config']!.reveal());
  expect([passwordOf(directory.path, 'admin'), module!.options.get('password')!.reveal()]).toEqual([
    password,
    password,
  ]);
  expect(kcat).toContain(`sasl.password=${password}\n`);
});
