import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const packages = join(import.meta.dirname, '../packages');

/** Packages with code for one kind of processor that this one brings, as far as they fit. */
function parts(path: string): string[] {
  const { optionalDependencies } = JSON.parse(readFileSync(join(packages, path, 'package.json'), 'utf8'));
  return Object.keys(optionalDependencies);
}

/** The suffixes of the native packages for a platform. The store's Linux package serves both glibc and musl. */
test.each([
  ['Linux', 'linux-x64-gnu', 'linux-x64'],
  ['Linux on ARM', 'linux-arm64-gnu', 'linux-arm64'],
  ['Alpine', 'linux-x64-musl', 'linux-x64'],
  ['Alpine on ARM', 'linux-arm64-musl', 'linux-arm64'],
  ['macOS on Intel', 'darwin-x64', 'darwin-x64'],
  ['macOS on Apple Silicon', 'darwin-arm64', 'darwin-arm64'],
])('all native parts exist for %s', (_, ofCodecs, ofStore) => {
  for (const codec of ['@node-rs/crc32', 'lz4-napi', 'snappy'])
    expect(parts(`records/node_modules/${codec}`)).toContainEqual(expect.stringMatching(new RegExp(`-${ofCodecs}$`)));
  expect(parts('server/node_modules/lmdb')).toContain(`@lmdb/lmdb-${ofStore}`);
});

test.runIf(process.platform === 'linux')('the part of the store for Linux serves glibc and musl', () => {
  const { resolve } = createRequire(realpathSync(join(packages, 'server/node_modules/lmdb/package.json')));
  const files = readdirSync(dirname(resolve(`@lmdb/lmdb-linux-${process.arch}/package.json`)));
  for (const libc of ['glibc', 'musl']) expect(files).toContain(`node.napi.${libc}.node`);
});

test('the calls for sendfile exist for Linux on both processors, in the checkout and when it is installed from git', () => {
  const names = ['@koromix/koffi-linux-arm64', '@koromix/koffi-linux-x64'];
  expect(parts('server')).toEqual(names);
  expect(parts('..')).toEqual(expect.arrayContaining(names));
});
