import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

/** In a process of its own: V8 remembers what it has compiled in this one. */
const program = `
  import { compiledModule } from ${JSON.stringify(new URL('pack/compiled-module.ts', import.meta.url).href)};
  const { exports, keep } = compiledModule(process.argv[1]);
  console.log(exports.drink(), keep ? 'to keep' : 'nothing to keep');
  eval(process.argv[2]);
  keep?.();
`;

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'moldau-compiled-'));
  write('tea');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function write(drink: string): void {
  writeFileSync(join(folder, 'drink.cjs'), `module.exports = { drink: () => '${drink}' };`);
}

function run({ flags = [] as string[], env = {}, beforeKeeping = '' } = {}): string {
  const words = [...flags, '--input-type=module', '--eval', program, join(folder, 'drink.cjs'), beforeKeeping];
  return execFileSync(process.execPath, words, { encoding: 'utf8', env }).trim();
}

const kept = () => readdirSync(folder).filter((name) => name !== 'drink.cjs');

test('a process takes what an earlier one has compiled, and each set of flags has its own', () => {
  expect(run()).toBe('tea to keep');
  expect(run({ flags: ['--no-opt'] })).toBe('tea to keep');
  expect(run()).toBe('tea nothing to keep');
  expect(kept()).toHaveLength(2);
});

test('a source that was changed runs as it is now, also with the same length', () => {
  run();
  write('gin');
  expect(run()).toBe('gin to keep');
});

test.each([
  ['changed', (bytes: Buffer) => Buffer.from(bytes.toString('latin1').replace('tea', 'gin'), 'latin1')],
  ['empty', () => Buffer.alloc(0)],
])('kept code that is %s is replaced', (_, damage) => {
  run();
  const cache = join(folder, kept()[0]!);
  writeFileSync(cache, damage(readFileSync(cache)));
  expect([run(), run()]).toEqual(['tea to keep', 'tea nothing to keep']);
});

test('a directory that may not be written stays as it is', () => {
  const beforeKeeping = `process.getBuiltinModule('fs').chmodSync(${JSON.stringify(folder)}, 0o555);
    if (process.getuid() === 0) process.setuid(65534);`;
  expect(run({ beforeKeeping })).toBe('tea to keep');
  expect(kept()).toEqual([]);
  execFileSync('chmod', ['700', folder]);
});

test('nothing is kept where Node is told to keep nothing', () => {
  expect(run({ env: { NODE_DISABLE_COMPILE_CACHE: '1' } })).toBe('tea nothing to keep');
  expect(kept()).toEqual([]);
});
