import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commandByPs, commandInProc, isProcessOf } from './process-command.ts';

const dir = '/data/of my cluster/node-1';
let node: ChildProcess;
beforeAll(async () => {
  const waits = 'process.stdout.write("up"); process.stdin.resume()';
  node = spawn(process.execPath, ['-e', waits, 'cluster.properties', '--set', `log.dirs=${dir}`, '--set', 'node.id=1']);
  await once(node.stdout!, 'data');
});
afterAll(() => node.kill());

describe.each([
  ['/proc', commandInProc],
  ['ps', commandByPs],
])('by %s', (_, commandOf) => {
  test('a node is recognized by its log directory', () => {
    expect(isProcessOf({ pid: node.pid!, dir }, commandOf)).toBe(true);
    expect(isProcessOf({ pid: node.pid!, dir: '/data/of my cluster/node' }, commandOf)).toBe(false);
  });

  test('another process that reuses the pid is not the node', () => {
    expect(isProcessOf({ pid: process.pid, dir }, commandOf)).toBe(false);
    expect(isProcessOf({ pid: 2 ** 30, dir }, commandOf)).toBe(false);
    expect(isProcessOf({ pid: null, dir }, commandOf)).toBe(false);
  });
});

test('a node is recognized while the kernel is still loading its program', async () => {
  for (let count = 0; count < 300; count++) {
    const starting = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 60_000)', `log.dirs=${dir}`], {
      detached: true,
      stdio: 'ignore',
    });
    const isRecognized = isProcessOf({ pid: starting.pid!, dir }, commandInProc);
    starting.kill('SIGKILL');
    await once(starting, 'exit');
    expect(isRecognized).toBe(true);
  }
});

test('a killed node has released its ports when it no longer counts as running', async () => {
  // The kernel frees the memory first, and closes the sockets after that.
  const listens = `globalThis.memory = Buffer.alloc(2 ** 28, 1);
    net.createServer().listen(0, '127.0.0.1', function () { console.log(String(this.address().port)); })`;
  const killed = spawn(process.execPath, ['-e', listens, `log.dirs=${dir}`]);
  const port = Number(await once(killed.stdout, 'data'));
  killed.kill('SIGKILL');
  while (isProcessOf({ pid: killed.pid!, dir }, commandInProc));
  const successor = createServer().listen(port, '127.0.0.1');
  await once(successor, 'listening');
  expect(successor.address()).toMatchObject({ port });
  successor.close();
});
