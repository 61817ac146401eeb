// Each test follows the hints of `moldau schemas copy` to a finished copy.
import { expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { intercept, record, startRegistry, type TestRegistry } from './command-registries.ts';

const REUSE = '--reuse-deleted-ids';
const finish = (from: { url: string }, to: { url: string }, ...flags: string[]) =>
  moldau(['schemas', 'copy', '--from', from.url, '--to', to.url, '--finish', ...flags]);
const ended = (code: number, message = '') => ({ code, stderr: expect.stringContaining(message) });
const setMode = (registry: TestRegistry, mode: string) => registry.send('PUT', '/mode?force=true', { mode });

async function erase(registry: TestRegistry, ...subjects: string[]): Promise<void> {
  for (const subject of subjects)
    for (const query of ['', '?permanent=true']) await registry.send('DELETE', `/subjects/${subject}${query}`);
}

/** Expects the command to exit with 2, and to leave the target as it is. */
async function expectRejection(source: { url: string }, target: TestRegistry, message: string, ...flags: string[]) {
  const before = [await target.all(), await target.get('/mode')];
  expect(await finish(source, target, ...flags)).toMatchObject(ended(2, message));
  expect([await target.all(), await target.get('/mode')]).toEqual(before);
}

test('an id that the target has assigned gets another schema only after its deletion, and with a flag', async () => {
  await using source = await startRegistry();
  await using target = await startRegistry();
  for (const subject of ['users', 'admins']) await source.register(subject, record('User'));
  for (const name of ['Note', 'Order']) await source.register(name, record(name));
  await setMode(source, 'READONLY');
  for (const name of ['Note', 'Early']) await target.register(name, record(name));
  await expectRejection(source, target, 'Note version 1 has the id 2 on the source, but 1 on');
  await erase(target, 'Note');
  await expectRejection(source, target, 'names another schema on the target, in Early version 1; delete');
  await erase(target, 'Early');
  for (const flags of [[], ['--force']]) await expectRejection(source, target, `add ${REUSE}`, ...flags);
  expect(await finish(source, target, REUSE)).toMatchObject(ended(0, 'the id 1 gets another schema'));
  expect(await target.all()).toEqual(await source.all());
  expect(await target.register('new', record('Early'))).toMatchObject({ id: 4 });

  await setMode(target, 'IMPORT');
  const takeId = (id: number, query: string) =>
    target.send('POST', `/subjects/other/versions${query}`, { ...record('Other'), id });
  await target.send('DELETE', '/subjects/new');
  for (const id of [1, 4]) await expect(takeId(id, '?reuseDeletedId=true')).rejects.toThrow('another schema');
  await target.send('DELETE', '/subjects/new?permanent=true');
  await expect(takeId(4, '')).rejects.toThrow('another schema');
});

test('a deleted id takes its own schema back without the flag, in a subject that has kept a mode', async () => {
  await using source = await startRegistry();
  await using target = await startRegistry();
  const references = [{ name: 'Money', subject: 'money', version: 1 }];
  await source.register('money', record('Money'));
  await source.register('bill', { ...record('Bill', [{ name: 'sum', type: 'Money' }]), references });
  await setMode(source, 'READONLY');
  expect(await finish(source, target)).toMatchObject(ended(0));
  await target.send('DELETE', '/subjects/bill');
  await expectRejection(source, target, 'soft-deleted only on the target; delete it there permanently');
  await target.send('DELETE', '/subjects/bill?permanent=true');
  await expectRejection(source, target, 'the target is in use; --force');
  await erase(target, 'money');
  await target.send('PUT', '/mode/money', { mode: 'READWRITE' });
  expect(await finish(source, target)).toMatchObject(ended(0));
  expect(await target.all()).toEqual(await source.all());
});

test('an id with the same schema and another guid is kept or replaced', async () => {
  await using source = await startRegistry();
  await using target = await startRegistry();
  await setMode(source, 'IMPORT');
  await source.register('a', { ...record('A'), id: 1, guid: '01234567-89ab-cdef-0123-456789abcdef' });
  await setMode(source, 'READONLY');
  await target.register('early', record('A'));
  expect(await finish(source, target, '--force')).toMatchObject(ended(1, 'add --accept-new-guids'));
  expect(await finish(source, target, '--accept-new-guids')).toMatchObject(ended(0));
  await erase(target, 'a', 'early');
  expect(await finish(source, target, REUSE)).toMatchObject(ended(0));
  expect(await target.all()).toEqual(await source.all());
});

test('what the target would reject is found before any write', async () => {
  await using source = await startRegistry();
  await using target = await startRegistry();
  const fields = [{ name: 'n', type: 'int' }];
  const withProperties = (properties: object) => ({
    schema: JSON.stringify({ type: 'record', name: 'A', fields, ...properties }),
  });
  await source.register('a', withProperties({ x: 1, y: 2 }));
  await source.register('b', record('B'));
  await setMode(source, 'READONLY');
  const url = await intercept(source, async ({ path, forward }) => {
    const response = await forward();
    if (!path.startsWith('/schemas?')) return response;
    return (response as { id: number }[]).map((each) => (each.id === 2 ? { ...each, schema: '"unknown"' } : each));
  });
  await expectRejection({ url }, target, 'the target rejects b version 1: invalid AVRO schema');
  // The two texts are equal once normalized, but the registry distinguishes them.
  await target.register('early', withProperties({ y: 2, x: 1 }));
  await expectRejection(source, target, 'in early version 1; delete it there permanently', '--force');
  await erase(target, 'early');
  expect(await finish(source, target, REUSE)).toMatchObject(ended(0));
});

test('a copy into a registry without a list of ids does not promise that a repetition helps', async () => {
  await using source = await startRegistry();
  await using target = await startRegistry();
  await source.register('a', record('A'));
  await setMode(source, 'READONLY');
  await target.register('early', record('Early'));
  await erase(target, 'early');
  const url = await intercept(target, ({ path, forward }) =>
    path.startsWith('/moldau/ids') ? Promise.reject({ status: 404 }) : forward(),
  );
  const result = await finish(source, { url });
  expect(result).toMatchObject(ended(1, 'upgrade'));
  expect(result.stderr).not.toContain('continues the copy');
  await expectRejection(source, target, `add ${REUSE}`);
  expect(await finish(source, target, REUSE)).toMatchObject(ended(0));
});
