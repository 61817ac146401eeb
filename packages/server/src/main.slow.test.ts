import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';

const main = fileURLToPath(new URL('main.ts', import.meta.url));

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-main-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

function start(words: readonly string[], environment: Readonly<Record<string, string>> = {}): ChildProcess {
  return spawn(process.execPath, [main, ...words], { cwd: directory, env: { ...process.env, ...environment } });
}

function save(name: string, lines: readonly string[], encoding: BufferEncoding = 'utf8', mark = ''): void {
  writeFileSync(join(directory, name), Buffer.from(`${mark}${lines.join('\r\n')}\r\n`, encoding));
}

/** Until it says so. */
async function listening(node: ChildProcess): Promise<void> {
  for await (const line of createInterface({ input: node.stdout! })) if (line.includes('"listening"')) return;
  throw new Error('the node ended before it listened');
}

async function stopped(node: ChildProcess): Promise<void> {
  node.kill('SIGTERM');
  expect(await once(node, 'exit')).toEqual([0, null]);
}

test('a node handles a stop signal during startup', async () => {
  const settings = ['log.dirs=data', 'listeners=PLAINTEXT://127.0.0.1:0', 'num.io.threads=8'];
  const node = start(settings.flatMap((set) => ['--set', set]));
  await once(node.stdout!, 'data'); // that there are no such threads, said before anything is opened
  await stopped(node);
});

test('a file that an editor saved as "Unicode" is read, and wins over defaults', async () => {
  save('node.properties', ['listeners=PLAINTEXT://127.0.0.1:0', 'log.dirs=./řeka'], 'utf16le', '\ufeff');
  save('defaults.properties', ['log.dirs=./default', 'broker.rack=a']);
  const node = start(['node.properties'], { MOLDAU_DEFAULTS: 'defaults.properties' });
  await listening(node);
  await stopped(node);
  expect(readdirSync(directory).sort()).toEqual(['defaults.properties', 'node.properties', 'řeka']);
});

test('MOLDAU_PROPERTIES is read if its file exists and the command line names none', async () => {
  save('usual.properties', ['listeners=PLAINTEXT://127.0.0.1:0', 'log.dirs=./usual']);
  save('named.properties', ['listeners=PLAINTEXT://127.0.0.1:0', 'log.dirs=./named']);
  for (const words of [[], ['named.properties']]) {
    const node = start(words, { MOLDAU_PROPERTIES: 'usual.properties' });
    await listening(node);
    await stopped(node);
  }
  const node = start(['--set', 'listeners=PLAINTEXT://127.0.0.1:0', '--set', 'log.dirs=./set'], {
    MOLDAU_PROPERTIES: 'missing.properties',
  });
  await listening(node);
  await stopped(node);
  expect(readdirSync(directory).sort()).toEqual(['named', 'named.properties', 'set', 'usual', 'usual.properties']);
});

test('invalid settings are rejected before anything is created', async () => {
  save('node.properties', ['controler.quorum.voters=1@127.0.0.1:9093', 'log.dirs="./water"']);
  const node = start(['node.properties']);
  const said: string[] = [];
  node.stderr!.on('data', (chunk) => said.push(String(chunk)));
  expect(await once(node, 'close')).toEqual([2, null]);
  expect(said.join('')).toMatch(
    /^controler\.quorum\.voters: .*controller\.quorum\.voters\?\nlog\.dirs="\.\/water": .*\n$/,
  );
  expect(existsSync(join(directory, '"'))).toBe(false);
});

test('an unusable keystore is rejected in the same way', async () => {
  writeFileSync(join(directory, 'keys.jks'), Buffer.from('feedfeed00000002', 'hex'));
  save('node.properties', ['listeners=SSL://127.0.0.1:0', 'ssl.keystore.location=keys.jks', 'log.dirs=./data']);
  const node = start(['node.properties']);
  const [said, end] = await Promise.all([text(node.stderr!), once(node, 'close')]);
  expect([said, end]).toEqual([expect.stringMatching(/^.*keys\.jks.*keytool -importkeystore.*\n$/), [2, null]]);
  expect(existsSync(join(directory, 'data'))).toBe(false);
});

test('a directory of another node exits with 2, and one that is only in use with 1', async () => {
  save('node.properties', ['listeners=PLAINTEXT://127.0.0.1:0', 'log.dirs=./data']);
  const node = start(['node.properties']);
  await listening(node);
  expect(await once(start(['node.properties']), 'close')).toEqual([1, null]);
  await stopped(node);
  expect(await once(start(['node.properties', '--set', 'node.id=9']), 'close')).toEqual([2, null]);
});

test('with shutdown.on.sighup=false, SIGHUP does not stop a node that has no certificates', async () => {
  save('node.properties', ['listeners=PLAINTEXT://127.0.0.1:0', 'log.dirs=./data', 'shutdown.on.sighup=false']);
  const node = start(['node.properties']);
  const lines = createInterface({ input: node.stdout! });
  const stops: string[] = [];
  lines.on('line', (line) => {
    if (line.includes('"stopping"')) stops.push(JSON.parse(line).signal);
    if (!line.includes('"listening"')) return;
    node.kill('SIGHUP');
    node.kill('SIGTERM');
  });
  expect([await once(node, 'close'), stops]).toEqual([[0, null], ['SIGTERM']]);
});
