import type { GroupKind } from '../group-fixtures.ts';
import { type Fixture, newest, ofFollower, type RequestBuilder, scenario, since, withGroup } from '../scenario.ts';

const GROUP = 0;
const TRANSACTION = 1;
const SHARE = 2;

/** Builds a request with the fields of both the old and the batched versions. */
const found = (keyType: number, ...keys: string[]): RequestBuilder<'findCoordinator'> => {
  return () => ({ key: keys[0] ?? '', keyType, coordinatorKeys: keys });
};

export const findCoordinator = scenario('findCoordinator', {
  'a group': found(GROUP, 'group'),
  'another group': found(GROUP, 'another'),
  'an empty name': found(GROUP, ''),
  'a blank': found(GROUP, ' '),
  'a slash': found(GROUP, 'a/b'),
  'letters beyond ASCII': found(GROUP, 'gröup'),
  'letters outside the first plane': found(GROUP, '🦀'),
  'a long name': found(GROUP, 'g'.repeat(10_000)),
  'a name that begins with a dash': found(GROUP, '-'),
  'a name that hashes to the smallest number': found(GROUP, 'polygenelubricants'),
  'a group of many': found(GROUP, 'consumer-group-1'),
  'a number': found(GROUP, '42'),
  'a topic': found(GROUP, '__consumer_offsets'),
  'a line break': found(GROUP, 'a\nb'),
  'a null byte': found(GROUP, 'a\0b'),
  'the group again': found(GROUP, 'group'),
  'a group of another broker': ofFollower(0, found(GROUP, 'group')),
  'an empty name, of another broker': ofFollower(0, found(GROUP, '')),
  'an unknown type': since(1, found(9, 'group')),
  'a negative type': since(1, found(-1, 'group')),
  'a share group': newest(found(SHARE, 'group')),
  'a share group’s partition': since(6, found(SHARE, 'group:AAAAAAAAAAAAAAAAAAAB_w:0')),
  'several groups': since(4, found(GROUP, 'one', 'two', '')),
  'a group twice': since(4, found(GROUP, 'one', 'one')),
  'no groups': since(4, found(GROUP)),
  'a transaction': since(1, found(TRANSACTION, '')),
  'a name with spaces around it': found(GROUP, ' group '),
  'a dot': found(GROUP, '.'),
});

const described = (...more: string[]): RequestBuilder<'describeGroups'> => {
  return ({ group }) => ({ groups: [group.groupId, ...more], includeAuthorizedOperations: false });
};
const operations: RequestBuilder<'describeGroups'> = ({ group }) => {
  return { groups: [group.groupId], includeAuthorizedOperations: true };
};
const named = (...groups: string[]): RequestBuilder<'describeGroups'> => {
  return () => ({ groups, includeAuthorizedOperations: false });
};

export const describeGroups = scenario('describeGroups', {
  'an unknown group': withGroup('unknown', described()),
  'a group of offsets alone': withGroup('offsets', described()),
  'a group with a member': withGroup('classic', described()),
  'a group with a static member': withGroup('static', described()),
  'a KIP-848 group': withGroup('consumer', described()),
  'with authorized operations': withGroup('classic', operations, 3),
  'an unknown group, with authorized operations': withGroup('unknown', operations, 3),
  'a group and an unknown one': withGroup('classic', described('unknown')),
  'a group and an empty name': withGroup('classic', described('')),
  'an empty name': named(''),
  'two unknown groups': named('one', 'two'),
  'an unknown group twice': named('one', 'one'),
  'no groups': named(),
  'a blank': named(' '),
  'a slash': named('a/b'),
  'a line break': named('a\nb'),
  'a number': named('42'),
  'a long name': named('g'.repeat(10_000)),
  'letters beyond ASCII': named('gröup'),
  'letters outside the first plane': named('🦀'),
  'a topic': named('__consumer_offsets'),
  'another broker': ofFollower(0, named('elsewhere')),
});

/** Lists the groups after one of this kind has been created. */
const listed = (kind: GroupKind, statesFilter: readonly string[] = [], typesFilter: readonly string[] = []) =>
  withGroup<'listGroups'>(kind, () => ({ statesFilter, typesFilter }), typesFilter.length > 0 ? 5 : 0);

export const listGroups = scenario('listGroups', {
  'no group yet': listed('unknown'),
  'a group of offsets alone': listed('offsets'),
  'a classic group': listed('classic'),
  'a static group': listed('static'),
  'a KIP-848 group': listed('consumer'),
  'more of them': listed('offsets'),
  'more classic ones': listed('classic'),
  'more KIP-848 groups': listed('consumer'),
  'empty ones': listed('unknown', ['Empty']),
  'stable ones': listed('unknown', ['Stable']),
  'stable ones, in small letters': listed('unknown', ['stable']),
  'empty and stable ones': listed('unknown', ['Empty', 'Stable']),
  'rebalancing ones': listed('unknown', ['PreparingRebalance', 'CompletingRebalance', 'Assigning', 'Reconciling']),
  'dead ones': listed('unknown', ['Dead']),
  'an unknown state': listed('unknown', ['Sleepy']),
  'an empty state': listed('unknown', ['']),
  'a known and an unknown state': listed('unknown', ['Empty', 'Sleepy']),
  'the same state twice': listed('unknown', ['Empty', 'Empty']),
  'classic ones': listed('unknown', [], ['classic']),
  'KIP-848 groups, in capitals': listed('unknown', [], ['CONSUMER']),
  'stable classic ones': listed('unknown', ['Stable'], ['classic']),
  'an unknown type': listed('unknown', [], ['odd']),
  'an empty type': listed('unknown', [], ['']),
  'share groups': listed('unknown', [], ['share']),
  'all again': listed('unknown'),
  'once more': listed('unknown'),
  'another broker': ofFollower(0, () => ({ statesFilter: [], typesFilter: [] })),
});

const deleted = (...more: string[]) => {
  return ({ group }: Fixture<'deleteGroups'>) => ({ groupsNames: [group.groupId, ...more] });
};
const deletedByName = (...groupsNames: string[]): RequestBuilder<'deleteGroups'> => {
  return () => ({ groupsNames });
};

export const deleteGroups = scenario('deleteGroups', {
  'an unknown group': withGroup('unknown', deleted()),
  'a group of offsets alone': withGroup('offsets', deleted()),
  'a group with a member': withGroup('classic', deleted()),
  'a group with a static member': withGroup('static', deleted()),
  'a KIP-848 group': withGroup('consumer', deleted()),
  'a group and an unknown one': withGroup('offsets', deleted('unknown')),
  'a group in use and an unknown one': withGroup('classic', deleted('unknown')),
  'a group and an empty name': newest(withGroup('offsets', deleted(''))),
  'an empty name': deletedByName(''),
  'two unknown groups': deletedByName('one', 'two'),
  'an unknown group twice': deletedByName('one', 'one'),
  'no groups': deletedByName(),
  'a blank': deletedByName(' '),
  'a slash': deletedByName('a/b'),
  'a line break': deletedByName('a\nb'),
  'a number': deletedByName('42'),
  'a long name': deletedByName('g'.repeat(10_000)),
  'letters beyond ASCII': deletedByName('gröup'),
  'letters outside the first plane': deletedByName('🦀'),
  'a topic': deletedByName('__consumer_offsets'),
  'another broker': ofFollower(0, deletedByName('elsewhere')),
});
