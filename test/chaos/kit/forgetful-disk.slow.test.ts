import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ForgetfulDisk } from './forgetful-disk.ts';

const PAGE = 4096;
let directory: string;
let disk: ForgetfulDisk;
let file: string;

const prepare = () => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-forgetful-'));
  mkdirSync(join(directory, 'node-1'));
  file = join(directory, 'node-1', 'log');
  disk = new ForgetfulDisk(directory);
};

/** Runs a process that writes letters to the file and is then killed. */
function run(...steps: string[]): void {
  const program = `
    const { constants, fdatasyncSync, ftruncateSync, openSync, writeSync } = require('node:fs');
    const log = openSync(process.argv[1], constants.O_RDWR | constants.O_CREAT);
    const write = (letter, page, bytes = ${PAGE}) => writeSync(log, letter.repeat(bytes), page * ${PAGE});
    const flush = () => fdatasyncSync(log);
    const fail = () => { try { flush(); } catch ({ code }) { if (code === 'EIO') return; } throw new Error('no EIO'); };
    ${steps.join(';')};
    process.kill(process.pid, 'SIGKILL')`;
  const options = { env: { ...process.env, ...disk.environment }, encoding: 'utf8' } as const;
  const { signal, stderr } = spawnSync(process.execPath, ['-e', program, file], options);
  expect(signal, stderr).toBe('SIGKILL');
}

/** The first letter of each page, or `0` for a zeroed page. */
const pages = () =>
  [...readFileSync(file, 'latin1')]
    .filter((_, at) => at % PAGE === 0)
    .join('')
    .replaceAll('\0', '0');

const hasCompiler = spawnSync('cc', ['--version']).status === 0;

describe.skipIf(!hasCompiler)('a simulated power loss', () => {
  beforeEach(prepare);
  afterEach(() => rmSync(directory, { recursive: true }));

  test('discards writes that no flush has covered', () => {
    run("write('a', 0)", 'flush()', "write('b', 1)", "write('c', 0)");
    expect(pages()).toBe('cb');
    expect(disk.forget()).toBe(2);
    expect(pages()).toBe('a');
  });

  test('keeps the writes of a killed process if the next process flushes them', () => {
    run("write('a', 0)");
    run("write('b', 1)", 'flush()', "write('c', 2)");
    run("write('d', 3)");
    disk.forget();
    expect(pages()).toBe('ab');
  });

  test('undoes an unflushed truncation', () => {
    run("write('a', 0)", "write('b', 1)", 'flush()', `ftruncateSync(log, ${PAGE})`, "write('c', 1, 10)");
    disk.forget();
    expect(pages()).toBe('ab');
  });

  test('fails only the flush of a file with the given name', () => {
    disk.failNextFlush('.journal');
    run("write('a', 0)", 'flush()');
    expect(disk.isFailurePending).toBe(true);
    disk.failNextFlush('log');
    run("write('b', 1)", 'fail()');
    expect(disk.isFailurePending).toBe(false);
  });

  test('loses the pages of a failed flush unless they are rewritten, although the next flush succeeds', () => {
    disk.failNextFlush();
    run("write('a', 0)", "write('b', 1)", 'fail()', "write('c', 2)", "write('a', 0)", 'flush()');
    expect(disk.isFailurePending).toBe(false);
    expect(pages()).toBe('abc');
    expect(disk.forget()).toBe(1);
    expect(pages()).toBe('a0c');
  });
});
