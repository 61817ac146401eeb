import { expect, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { moldau } from '../../kit/programs/moldau.ts';

test('log.level changes what a running node logs, and outlasts a restart', async () => {
  await using cluster = new ProcessCluster();
  const node = await cluster.add(1, { 'log.level': 'error' });
  const alter = (...words: string[]) => moldau(['configs', 'alter', 'broker', '1', ...words], '', node.client);

  await node.launch().ready();
  expect(node.output).toBe('');
  expect((await alter('--set', 'log.level=loud')).stderr).toContain('must be one of');
  expect((await alter('--set', 'log.level=info')).code).toBe(0);
  await node.logged('the log level is now info');
  await node.end('SIGTERM');
  expect(node.output).toContain('"msg":"stopping"');

  await node.launch().ready();
  await node.logged('the log level is now info');
  expect((await alter('--remove', 'log.level')).code).toBe(0);
  await node.end('SIGTERM');
  expect(node.output).toContain('the log level is now error');
  expect(node.output).not.toContain('"msg":"stopping"');
});
