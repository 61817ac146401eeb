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

/** CPU architectures by the `e_machine` field of the ELF header. */
const architectures: Readonly<Record<number, string>> = { 62: 'x64', 183: 'arm64' };

/** Returns undefined if the file is not an ELF binary. */
function architectureOf(path: string): string | undefined {
  const header = Buffer.alloc(20);
  const file = openSync(path, 'r');
  readSync(file, header);
  closeSync(file);
  const machine = header.readUInt16LE(18);
  return header.toString('latin1', 0, 4) === '\x7fELF' ? (architectures[machine] ?? String(machine)) : undefined;
}

test('the arm64 image contains no binary for another architecture', async () => {
  await writeRoot(join(folder, 'root'), 'arm64');
  const files = globSync('**/*', { cwd: folder }).map((path) => join(folder, path));
  const native = files.filter((path) => lstatSync(path).isFile() && architectureOf(path) !== undefined);
  expect(native.map((path) => `${architectureOf(path)} ${basename(path)}`).sort()).toEqual([
    'arm64 crc32.linux-arm64-gnu.node',
    'arm64 koffi.node',
    'arm64 lz4-napi.linux-arm64-gnu.node',
    'arm64 node.napi.glibc.node',
    'arm64 snappy.linux-arm64-gnu.node',
  ]);
});
