import { expect, test } from 'vitest';
import { AclResource, entryFault, Operation, Pattern, wordOf } from './acl.ts';
import { type Grant, type TemplateName, templateEntries } from './templates.ts';

function granted(template: TemplateName, grant: Omit<Grant, 'principal'>): string[] | string {
  const entries = templateEntries(template, { principal: 'User:alice', ...grant });
  if ('error' in entries) return entries.error;
  expect(entries.flatMap((entry) => entryFault(entry) ?? [])).toEqual([]);
  return entries.map(({ operation, resourceType, resourceName, patternType }) => {
    const name = patternType === Pattern.PREFIXED ? `${resourceName}…` : resourceName;
    return `${wordOf(Operation, operation)} ${wordOf(AclResource, resourceType)} ${name}`;
  });
}

test('a reader and a writer get what kafka-acls gives a consumer and a producer', () => {
  expect(granted('reader', { topic: 'web', group: '*' })).toEqual([
    'READ TOPIC web',
    'DESCRIBE TOPIC web',
    'READ GROUP *',
  ]);
  expect(granted('writer', { topic: 'web*' })).toEqual([
    'WRITE TOPIC web…',
    'DESCRIBE TOPIC web…',
    'CREATE TOPIC web…',
  ]);
});

test('a sink reads like a reader, and may report only under its own name', () => {
  expect(granted('sink', { topic: 'web', group: 'store' })).toEqual([
    ...granted('reader', { topic: 'web', group: 'store' }),
    ...['WRITE', 'DESCRIBE', 'CREATE'].map((operation) => `${operation} TOPIC store.moldau-status`),
  ]);
  for (const grant of [{ topic: 'web' }, { topic: 'web', group: 'store*' }, { group: 'store' }])
    expect(granted('sink', grant)).toContain('sink needs a topic');
});

test('an owner gets the groups and transactional ids of the same prefix', () => {
  expect(granted('owner', { topic: 'a.*' })).toEqual(['ALL TOPIC a.…', 'ALL GROUP a.…', 'ALL TRANSACTIONAL_ID a.…']);
});

test('operators and auditors get no records, and only reassignments add ALTER on the cluster', () => {
  expect([granted('operator', {}), granted('auditor', {})].join()).not.toMatch(/READ|WRITE|ALL|ALTER CLUSTER/);
  expect(granted('operator', { moves: true })).toContain('ALTER CLUSTER kafka-cluster');
});

test('what a template lacks or cannot use is rejected', () => {
  expect(granted('reader', {})).toContain('needs a topic');
  expect(granted('writer', { topic: 'a', group: 'g' })).toContain('takes no group');
  expect(granted('reader', { topic: 'a', transactionalId: 't' })).toContain('takes no transactional id');
  expect(granted('auditor', { moves: true })).toContain('only the operator template');
});
