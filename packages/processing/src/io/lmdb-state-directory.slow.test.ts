import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isUsageError } from '@moldau/client/internal';
import { SeededRandom, scaled, WAIT } from '@moldau/test-kit';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { toBinary } from '../state/binary.ts';
import { CorruptStateError } from '../state/corrupt-state-error.ts';
import type { StateDirectory } from '../state/state-file.ts';
import { openDatabase, STRIKES, STRIKES_MAX } from './lmdb-files.ts';
import { encodeRow, FORMAT_VERSION, HEADER_KEY, keyEncoder } from './lmdb-rows.ts';
import { openStateDirectory } from './lmdb-state-directory.ts';

const PAGE = 4096;
const ENTRIES = new Map(
  Array.from({ length: 150 }, (_, n) => [
    toBinary(`key-${n}`),
    { value: toBinary(`value-${n}`.repeat(n === 9 ? 1000 : 1)), timerAt: n },
  ]),
);

let path: string;
let filePath: string;
let directory: StateDirectory;
beforeEach(async () => {
  path = mkdtempSync(join(tmpdir(), 'moldau-state-'));
  filePath = join(path, 'app/0.mdb');
  directory = await openStateDirectory(path, 'app');
  const file = await directory.open('0');
  await file.write(new Map([['a', ENTRIES]]), 'written');
  await file.close();
});
afterEach(async () => {
  await directory.close();
  rmSync(path, { recursive: true });
});

/** Starts a process that prints why it cannot lock the directory, or else rewrites all keys of a file again and again. */
async function startWriter() {
  const program = `import { openStateDirectory } from '${new URL('./lmdb-state-directory.ts', import.meta.url)}';
    const directory = await openStateDirectory('.', 'app').catch((error) => console.log(error.message));
    const file = await directory?.open('1');
    for (let round = 0; file && round < 10_000; round++) {
      const entries = Array.from({ length: 3000 }, (_, key) => [String(key), { value: String(round), timerAt: round }]);
      await file.write(new Map([['a', new Map(entries)]]), String(round));
      if (round === 2) console.log('writing');
    }`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], {
    cwd: path,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  return { child, output: String(await Promise.race([once(child.stdout, 'data'), once(child, 'close')])) };
}

test('a second open in this process is rejected, and does not release the lock', async () => {
  const error = await openStateDirectory(path, 'app').catch((error) => error);
  expect(error.message).toContain(`${join(path, 'app')}: it is in use by another run or table`);
  expect(isUsageError(error)).toBe(true);
  expect((await startWriter()).output).toContain(`in use by process ${process.pid}`);
});

test('SIGKILL releases the lock at once, and leaves the state of one checkpoint', async () => {
  await directory.close();
  const { child } = await startWriter();
  await expect(openStateDirectory(path, 'app')).rejects.toThrow(`in use by process ${child.pid}`);
  child.kill('SIGKILL');
  await once(child, 'exit');
  directory = await openStateDirectory(path, 'app');
  const file = await directory.open('1');
  const wanted = Array(3000).fill(file.checkpoint);
  expect(Array.from(file.entries('a'), ([, { value }]) => value)).toEqual(wanted);
  expect(file.timers('a', undefined, 9000).map(({ at }) => String(at))).toEqual(wanted);
});

test('a file in place of the directory is rejected with a remedy', async () => {
  await expect(openStateDirectory(join(path, 'app'), '0.mdb')).rejects.toThrow('is a file');
  await expect(openStateDirectory(filePath, 'app')).rejects.toThrow(/0\.mdb.*is a file.*choose another stateDir/);
});

test.each(['~/state', '$HOME/state', '"state"', 'one,two'])('the directory %s must exist already', async (name) => {
  const doubtful = join(path, name);
  await expect(openStateDirectory(doubtful, 'app')).rejects.toThrow('create it first');
  expect(readdirSync(path)).toEqual(['app']);
  mkdirSync(doubtful, { recursive: true });
  await (await openStateDirectory(doubtful, 'app')).close();
});

/** Runs a command that has a disk of 4 MB at `path`, which no other process sees. */
function onSmallDisk(path: string, ...command: string[]) {
  const script = 'mount -t tmpfs -o size=4m small "$0" && exec "$@"';
  return spawnSync('unshare', ['-rm', 'sh', '-c', script, path, ...command], {
    encoding: 'utf8',
    timeout: WAIT.timeout,
  });
}

test.for([100, 20_000])('a disk that fills up with values of %i bytes prints no stack', (bytes, { skip }) => {
  skip(onSmallDisk(path, 'true').status !== 0, 'this user cannot mount a file system');
  const program = `import { openStateDirectory } from '${new URL('./lmdb-state-directory.ts', import.meta.url)}';
    const directory = await openStateDirectory(process.argv[1], 'app');
    const file = await directory.open('0');
    const entry = { value: 'x'.repeat(${bytes}), timerAt: 1 };
    let round = 0;
    try {
      for (; ; round++) {
        const entries = Array.from({ length: ${200_000 / bytes} }, (_, key) => [key + '-' + round, entry]);
        await file.write(new Map([['a', new Map(entries)]]), String(round));
      }
    } catch (error) {
      await file.close();
      console.log(error.message, Number((await directory.open('0')).checkpoint) - round);
    }`;
  const { stdout, stderr } = onSmallDisk(path, process.execPath, '--input-type=module', '-e', program, path);
  expect(stdout).toMatch(/the disk is full.* -1\n$/);
  expect(stderr).not.toMatch(/Input\/output error|^ +at /m);
});

test('garbage in the lock files costs no state', async () => {
  await directory.close();
  for (const name of ['owner', 'owner-lock', '0.mdb-lock']) writeFileSync(join(path, 'app', name), 'garbage');
  directory = await openStateDirectory(path, 'app');
  expect(await outcome()).toBe('intact');
});

/** Fails if the file returns wrong data. */
async function outcome(): Promise<string> {
  const file = await directory.open('0');
  const wanted = file.checkpoint === undefined ? [] : [...ENTRIES];
  try {
    expect(wanted.map(([key]) => [key, file.get('a', key)])).toEqual(wanted);
    expect([...file.entries('a')]).toHaveLength(wanted.length);
    expect(file.timers('a', undefined, 1000)).toEqual(wanted.map(([key, { timerAt }]) => ({ key, at: timerAt })));
    await file.write(new Map([['a', ENTRIES]]), 'again');
    return wanted.length === 0 ? 'rebuilt' : 'intact';
  } catch (error) {
    if (!(error instanceof CorruptStateError)) throw error;
    expect(await outcome()).toBe('rebuilt');
    return 'thrown';
  } finally {
    await file.close();
  }
}

test('a corrupt file is rebuilt or throws, and never returns wrong data', async () => {
  const good = readFileSync(filePath);
  const random = new SeededRandom(1);
  const outcomeOf = (bytes: Buffer) => {
    writeFileSync(filePath, bytes);
    return outcome();
  };
  const flipped = (at: number) => Buffer.from(good).fill(good[at]! ^ (1 << random.integer(8)), at, at + 1);
  expect(await outcomeOf(good)).toBe('intact');
  expect(await outcomeOf(random.bytes(good.length))).toBe('rebuilt');
  expect(await outcomeOf(flipped(good.indexOf('key-77')))).toBe('rebuilt');
  expect(await outcomeOf(flipped(good.indexOf('value-77')))).toBe('thrown');
  for (let at = 0; at < good.length; at += PAGE) {
    expect(await outcomeOf(good.subarray(0, at))).toBe('rebuilt');
    await outcomeOf(Buffer.from(good).fill(0, at, at + PAGE));
  }
  for (let round = 0; round < scaled(60, 6000); round++) {
    const inPage = random.integer(random.oneIn(2) ? 168 : PAGE); // The headers and the metadata come first.
    await outcomeOf(flipped(PAGE * random.integer(good.length / PAGE) + inPage));
  }
});

test('a file of another format version is rebuilt', async () => {
  const database = await openDatabase(filePath, { keyEncoder });
  const header = JSON.stringify({ version: FORMAT_VERSION + 1, checkpoint: 'newer', stores: ['a'] });
  await database.put(HEADER_KEY, encodeRow(HEADER_KEY, '', header, undefined));
  await database.close();
  expect(await outcome()).toBe('rebuilt');
});

test.each([
  [STRIKES_MAX - 1, 'intact'],
  [STRIKES_MAX, 'rebuilt'],
])('after %i crashed writes in a row the file is %s', async (strikes, wanted) => {
  writeFileSync(filePath + STRIKES, 'x'.repeat(strikes));
  expect(await outcome()).toBe(wanted);
  expect(await outcome()).toBe('intact');
});
