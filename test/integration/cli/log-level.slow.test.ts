import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { startNode } from '../../kit/clusters/node-process.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const program = fileURLToPath(new URL('../../../packages/server/src/main.ts', import.meta.url));

test('log.level changes what a running node logs, and outlasts a restart', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-level-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const [client, peer, http] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`) as [string, string, string];
  const ports = { listeners: `PLAINTEXT://${client}`, 'peer.listener': peer, 'http.listener': http };
  const start = async () => {
    const node = startNode(program, { ...ports, 'log.dirs': directory, 'log.level': 'error' });
    await until('the node is ready', async () => (await fetch(`http://${http}/readyz`)).ok);
    return node;
  };
  const alter = (...words: string[]) => moldau(['configs', 'alter', 'broker', '1', ...words], '', client);

  const first = await start();
  expect(first.output).toBe('');
  expect((await alter('--set', 'log.level=loud')).stderr).toContain('must be one of');
  expect((await alter('--set', 'log.level=info')).code).toBe(0);
  await until('the node reports the level', () => first.output.includes('the log level is now info'), 2000);
  await first.stop();
  expect(first.output).toContain('"msg":"stopping"');

  const second = await start();
  await until('the node reports the level', () => second.output.includes('the log level is now info'));
  expect((await alter('--remove', 'log.level')).code).toBe(0);
  await second.stop();
  expect(second.output).toContain('the log level is now error');
  expect(second.output).not.toContain('"msg":"stopping"');
});
