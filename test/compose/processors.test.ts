import { closeSync, globSync, lstatSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { stop } from 'esbuild';
import { afterAll, expect, test } from 'vitest';
import { writeRoot } from '../../scripts/image/write-root.ts';

const folder = mkdtempSync(join(tmpdir(), 'moldau-root-'));
afterAll(async () => {
  await stop();
  rmSync(folder, { recursive: true });
});

/** As the header of a program or library says it, by Linux's numbers. */
const processors: Readonly<Record<number, string>> = { 62: 'x64', 183: 'arm64' };

/** Undefined for what no processor runs. */
function processorOf(path: string): string | undefined {
  const header = Buffer.alloc(20);
  const file = openSync(path, 'r');
  readSync(file, header);
  closeSync(file);
  const machine = header.readUInt16LE(18);
  return header.toString('latin1', 0, 4) === '\x7fELF' ? (processors[machine] ?? String(machine)) : undefined;
}

test('what is built for arm64 holds nothing for another processor', async () => {
  await writeRoot(join(folder, 'root'), 'arm64');
  const files = globSync('**/*', { cwd: folder }).map((path) => join(folder, path));
  const native = files.filter((path) => lstatSync(path).isFile() && processorOf(path) !== undefined);
  expect(native.map((path) => `${processorOf(path)} ${basename(path)}`).sort()).toEqual([
    'arm64 crc32.linux-arm64-gnu.node',
    'arm64 koffi.node',
    'arm64 lz4-napi.linux-arm64-gnu.node',
    'arm64 node.napi.glibc.node',
    'arm64 snappy.linux-arm64-gnu.node',
  ]);
});
