import { afterAll, expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { intercept, record, startRegistry } from './command-registries.ts';

const registry = await startRegistry();
afterAll(() => registry[Symbol.asyncDispose]());

const schemas = (...words: string[]) => moldau(['schemas', ...words, '--url', registry.url]);
const config = async (...words: string[]) => JSON.parse((await schemas('config', ...words, '--json')).stdout);

test('config shows, sets and resets the compatibility of a subject and of the registry', async () => {
  await registry.register('orders-value', record('Order'));
  expect((await schemas('config', 'orders-value')).stdout).toMatch(/compatibility +BACKWARD +registry\n/);
  expect((await schemas('config', 'orders-value', '--compatibility', 'full')).stdout).toMatch(/FULL +subject\n/);
  expect(await config('orders-value', '--policy', 'strict')).toEqual({
    subject: 'orders-value',
    compatibility: 'FULL',
    policy: 'STRICT',
    overrides: ['compatibility', 'policy'],
  });
  expect(await config('--global', '--compatibility', 'NONE')).toMatchObject({ subject: null, compatibility: 'NONE' });
  for (const _attempt of [1, 2])
    expect(await config('orders-value', '--reset')).toMatchObject({ compatibility: 'NONE', overrides: [] });
  expect(await config('--global', '--reset')).toMatchObject({ compatibility: 'BACKWARD' });
});

test('config --policy leaves the compatibility level inherited, unless the registry then changes it', async () => {
  expect(await config('loose-value', '--policy', 'strict')).toMatchObject({ overrides: ['policy'] });
  // Such a registry gives a subject's first config its own default level.
  const url = await intercept(registry, async ({ method, path, forward }) => {
    const isFirst = method === 'PUT' && (await registry.get(path).catch(() => undefined)) === undefined;
    if (isFirst) await registry.send('PUT', path, { compatibility: 'NONE' });
    return await forward();
  });
  expect(await moldau(['schemas', 'config', 'other-value', '--policy', 'strict', '--url', url])).toMatchObject({
    stdout: expect.stringMatching(/BACKWARD +subject\n/),
    stderr: expect.stringContaining('so BACKWARD is now set too'),
  });
});

test('config notes a subject without versions, and never takes a missing subject for the registry', async () => {
  expect((await schemas('config', 'orders')).stderr).toContain('orders has no versions');
  for (const words of [
    ['--compatibility', 'NONE'],
    ['', '--compatibility', 'NONE'],
    ['a', '--global'],
    ['a', '--compatibility', 'sideways'],
    ['a', '--compatibility', 'NONE', '--reset'],
  ])
    expect(await schemas('config', ...words)).toMatchObject({ code: 64 });
  expect(await config()).toMatchObject({ compatibility: 'BACKWARD' });
});

test('delete is soft, and only a soft-deleted version is deleted permanently', async () => {
  const { id } = await registry.register('notes-value', record('Note'));
  await registry.register('notes-value', record('Note', [{ name: 'text', type: 'string', default: '' }]));
  for (const words of [[''], ['notes-value', ''], ['notes-value', 'latest']])
    expect(await schemas('delete', ...words)).toMatchObject({ code: 64 });
  expect(await schemas('delete', 'notes-value', '--permanent')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('without --permanent'),
  });
  expect((await schemas('delete', 'notes-value', '1')).stdout).toBe('soft-deleted version 1 of notes-value\n');
  expect(await registry.get('/subjects/notes-value/versions')).toEqual([2]);
  expect(await schemas('get', '--id', `${id}`)).toMatchObject({ code: 0 });
  expect(JSON.parse((await schemas('delete', 'notes-value', '--json')).stdout)).toEqual({
    subject: 'notes-value',
    versions: [2],
    permanent: false,
  });
  expect((await schemas('delete', 'notes-value')).stderr).toContain('add --permanent');
  expect((await schemas('delete', 'notes-value', '--permanent')).stdout).toBe(
    'permanently deleted versions 1, 2 of notes-value\n',
  );
  expect(await schemas('get', '--id', `${id}`)).toMatchObject({ code: 2 });
  expect(await schemas('delete', 'notes-value')).toMatchObject({ code: 2 });
});
