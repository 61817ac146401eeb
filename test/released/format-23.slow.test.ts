// The switched keystore that write-format-23.ts has left.
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readAppliedStores } from '../../packages/server/src/io/authentication/applied-stores.ts';

test('format 23 names the keystore that a dynamic setting has selected', () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'moldau-format-'));
  execFileSync('tar', ['-xzf', join(import.meta.dirname, 'format-23.tar.gz'), '-C', directory.path]);
  const { settings, offset } = readAppliedStores(directory.path);
  expect(settings).toEqual({ 'listener.name.clients.ssl.keystore.location': expect.stringContaining('next') });
  expect(offset).toBeGreaterThan(0);
});
