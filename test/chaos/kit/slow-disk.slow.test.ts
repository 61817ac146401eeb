import { execFile, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { SlowDisks } from './slow-disk.ts';

let directory: string;
let disk: string;
let disks: SlowDisks;

/** Runs the steps in a process that has two open files on the disk, and returns the milliseconds of each. */
async function durations(...steps: string[]): Promise<number[]> {
  const program = `
    import { writeFileSync, writeSync } from 'node:fs';
    import { open } from 'node:fs/promises';
    process.chdir(process.argv[1]);
    const [a, b] = [await open('a', 'w'), await open('b', 'w')];
    const megabyte = Buffer.alloc(1e6);
    for (const step of [${steps.map((step) => `async () => ${step}`)}]) {
      const start = performance.now();
      await step();
      console.log(Math.ceil(performance.now() - start));
    }`;
  const env = { ...process.env, ...disks.environment };
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program, disk], { env });
  return stdout.trim().split('\n').map(Number);
}

describe.skipIf(spawnSync('cc', ['--version']).status !== 0)('a slow disk', () => {
  beforeEach(() => {
    directory = realpathSync(mkdtempSync(join(tmpdir(), 'moldau-slow-')));
    disk = join(directory, 'node-1');
    mkdirSync(disk);
    disks = new SlowDisks(directory);
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  test('delays the writes of the event loop and of the thread pool, which share its speed', async () => {
    disks.set(disk, { bytesPerSecond: 10e6 });
    const [onLoop, inPool] = await durations(
      'writeSync(a.fd, megabyte)',
      'Promise.all([a.write(megabyte, 0, 1e6, 0), b.writev([megabyte, megabyte], 0)])',
    );
    expect(onLoop).toBeGreaterThanOrEqual(100);
    expect(inPool).toBeGreaterThanOrEqual(300);
  });

  test('lets a flush pay for the writes to its file, and adds its own duration', async () => {
    disks.set(disk, { bytesPerSecond: 10e6, paidBy: 'flushes', flushMs: 50 });
    const [, flush, empty] = await durations('a.writev([megabyte, megabyte], 0)', 'a.datasync()', 'b.sync()');
    expect(flush).toBeGreaterThanOrEqual(250);
    expect(empty).toBeGreaterThanOrEqual(50);
  });

  test.each([
    ['flushes', 'written'],
    ['everything', ''],
  ] as const)('blocks %s until it is released, and no other directory', async (hangs, content) => {
    disks.set(disk, { hangs });
    const [before, after] = [join(directory, 'node-1-before'), join(directory, 'node-1-after')];
    const running = durations(
      `writeFileSync('${before}', 'x')`,
      "a.write('written')",
      'a.datasync()',
      `writeFileSync('${after}', 'x')`,
    );
    await expect.poll(() => existsSync(before) && readFileSync(join(disk, 'a'), 'utf8')).toBe(content);
    expect(existsSync(after)).toBe(false);
    disks.set(disk);
    await running;
    expect(existsSync(after)).toBe(true);
  });
});
