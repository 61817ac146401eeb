import { expect, test } from 'vitest';
import {
  type AclEntry,
  AclResource,
  ANY_ACL,
  denialMessage,
  entryFault,
  filterFault,
  matchesFilter,
  numberOf,
  Operation,
  Pattern,
  Permission,
} from './acl.ts';

const entry: AclEntry = {
  resourceType: AclResource.TOPIC,
  resourceName: 'web',
  patternType: Pattern.LITERAL,
  principal: 'User:alice',
  host: '*',
  operation: Operation.READ,
  permissionType: Permission.ALLOW,
};

test.each([
  [{ resourceType: 0 }, 'the resource type UNKNOWN (0) is not one of TOPIC, GROUP'],
  [{ operation: Operation.ANY }, 'the operation ANY (1) is not one of ALL, READ'],
  [{ permissionType: 9 }, 'the permission UNKNOWN (9) is not one of DENY, ALLOW'],
  [{ patternType: Pattern.MATCH }, 'LITERAL or PREFIXED'],
  [{ resourceName: '' }, 'needs a resource name'],
  [{ resourceType: AclResource.CLUSTER }, 'the cluster is named kafka-cluster'],
  [{ host: '10.0.0.0/33' }, 'is not a valid CIDR range'],
  [{ host: '10.0.300.0/24' }, 'is not a valid CIDR range'],
  [{ principal: 'alice' }, 'write User:alice'],
])('%j is not a valid ACL', (change, words) => {
  expect(entryFault({ ...entry, ...change })).toContain(words);
});

test('a filter may say ANY and MATCH, and no unknown number', () => {
  expect([entryFault(entry), filterFault({ ...ANY_ACL, patternType: Pattern.MATCH })]).toEqual([undefined, undefined]);
  expect(filterFault({ ...ANY_ACL, operation: 0 })).toContain('the operation UNKNOWN');
});

test('MATCH finds what covers a name; other patterns find the name itself', () => {
  const entries = [
    entry,
    { ...entry, resourceName: '*' },
    { ...entry, resourceName: 'w', patternType: Pattern.PREFIXED },
  ];
  const found = (filter: object) =>
    entries.filter((one) => matchesFilter({ ...ANY_ACL, ...filter }, one)).map(({ resourceName }) => resourceName);
  expect(found({ patternType: Pattern.MATCH, resourceName: 'web' })).toEqual(['web', '*', 'w']);
  expect(found({ patternType: Pattern.MATCH, resourceName: 'x' })).toEqual(['*']);
  expect(found({ resourceName: 'w' })).toEqual(['w']);
  expect(found({ patternType: Pattern.LITERAL })).toEqual(['web', '*']);
  expect([found({ principal: 'User:*' }), found({ operation: Operation.ALL }), found({ host: 'h' })]).toEqual([
    [],
    [],
    [],
  ]);
});

test('names are parsed in any spelling, and a denial names the missing permission', () => {
  const words = ['describe-configs', 'DescribeConfigs', 'DESCRIBE_CONFIGS', 'raed'];
  expect(words.map((word) => numberOf(Operation, word))).toEqual([10, 10, 10, undefined]);
  expect(denialMessage('User:a', Operation.WRITE, AclResource.TRANSACTIONAL_ID, 't')).toBe(
    'User:a needs WRITE on transactional id t',
  );
});
