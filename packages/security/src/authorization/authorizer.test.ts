import type { Uuid } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { type AclEntry, AclResource, ANY_ACL, entryKey, Operation, Pattern, Permission } from './acl.ts';
import { AclIndex } from './acl-index.ts';
import { Authorizer, type AuthorizerOptions, OPERATIONS_OF } from './authorizer.ts';

const { ALL, READ, WRITE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;
const { TOPIC, GROUP } = AclResource;
const { LITERAL, PREFIXED } = Pattern;
const { ALLOW, DENY } = Permission;

const usual: AclEntry = {
  resourceType: TOPIC,
  resourceName: 'web',
  patternType: LITERAL,
  principal: 'User:alice',
  host: '*',
  operation: READ,
  permissionType: ALLOW,
};

function cluster(entries: Partial<AclEntry>[], options: Partial<AuthorizerOptions> = {}) {
  const state = { acls: new AclIndex(), members: [] as string[], revision: 0 };
  const source = { revision: () => state.revision, acls: () => state.acls, roleMembers: () => state.members };
  const authorizer = new Authorizer({ superUsers: [], allowIfNoAcl: false, staticRoleMembers: [], ...options }, source);
  const add = (entry: Partial<AclEntry>) => {
    const id = String(++state.revision) as Uuid;
    state.acls.add(id, { ...usual, ...entry });
    return id;
  };
  const permissionsOf = (name: string, address = '10.0.0.7:5000', roles: string[] = []) =>
    authorizer.permissionsOf({ principal: `User:${name}`, roles }, address);
  return { state, ids: entries.map(add), add, permissionsOf, alice: permissionsOf('alice') };
}

describe('a decision', () => {
  test('is DefaultDeny without an ACL', () => {
    const { alice, permissionsOf } = cluster([{}]);
    expect(alice.explain(READ, TOPIC, 'web')).toMatchObject({ allowed: true, rule: 'MatchingAcl', entry: usual });
    expect(permissionsOf('bob').explain(READ, TOPIC, 'web')).toEqual({
      allowed: false,
      rule: 'DefaultDeny',
      covering: [usual],
      principals: ['User:bob'],
    });
    expect([alice.may(WRITE, TOPIC, 'web'), alice.may(READ, GROUP, 'web'), alice.may(READ, TOPIC, 'webs')]).toEqual([
      false,
      false,
      false,
    ]);
  });

  test('follows one Deny against any Allow, but not against a super user', () => {
    const deny = { principal: 'User:*', resourceName: 'w', patternType: PREFIXED, permissionType: DENY };
    const { alice, permissionsOf } = cluster([{ operation: ALL }, deny], { superUsers: ['User:root'] });
    expect(alice.decide(READ, TOPIC, 'web')).toMatchObject({ allowed: false, rule: 'MatchingAcl', entry: deny });
    expect(alice.may(DESCRIBE, TOPIC, 'web')).toBe(true);
    expect(permissionsOf('root').decide(READ, TOPIC, 'web')).toEqual({ allowed: true, rule: 'SuperUser' });
  });

  test('with allow.everyone.if.no.acl.found allows only if no ACL of any principal matches the name', () => {
    const { permissionsOf } = cluster([{}], { allowIfNoAcl: true });
    expect(permissionsOf('bob').decide(WRITE, TOPIC, 'logs')).toEqual({ allowed: true, rule: 'DefaultAllow' });
    expect(permissionsOf('bob').may(WRITE, TOPIC, 'web')).toBe(false);
  });

  test('counts the roles of the token and of role.members, as they are now (W16)', () => {
    const { state, alice, permissionsOf } = cluster([{ principal: 'Role:ops' }]);
    expect(permissionsOf('bob', 'h:1', ['Role:ops']).may(READ, TOPIC, 'web')).toBe(true);
    const decisions = [[], ['dev:alice', 'ops:alice'], ['ops:bob']].map((members) => {
      Object.assign(state, { members, revision: state.revision + 1 });
      return alice.may(READ, TOPIC, 'web');
    });
    expect(decisions).toEqual([false, true, false]);
  });

  test('is recomputed when a snapshot has replaced all entries by as many others', () => {
    const { state, alice } = cluster([{}]);
    expect(alice.may(READ, TOPIC, 'web')).toBe(true);
    Object.assign(state, { acls: cluster([{ principal: 'User:bob' }]).state.acls, revision: 9 });
    expect(alice.may(READ, TOPIC, 'web')).toBe(false);
  });

  test.each([
    ['10.0.0.7', '10.0.0.7:1', true],
    ['10.0.0.7', '10.0.0.70:1', false],
    ['10.0.0.7', '[::ffff:10.0.0.7]:1', true],
    ['0:0:0:0:0:0:0:1', '[::1]:1', true],
    ['FE80::01', '[fe80::1%eth0]:1', true],
    ['::1', '::2', false],
    ['10.0.0.0/9', '10.127.0.1:1', true],
    ['10.0.0.0/9', '10.128.0.1:1', false],
    ['2001:db8::/32', '[2001:db8:1::5]:1', true],
    ['::/0', '10.0.0.7:1', false],
    ['10.0.0.0/33', '10.0.0.0:1', false],
  ])('for the host %s and a client at %s is %s', (host, address, allowed) => {
    expect(cluster([{ host }]).permissionsOf('alice', address).may(READ, TOPIC, 'web')).toBe(allowed);
  });
});

test("the operations of each type of resource have Kafka's bits", () => {
  const { CLUSTER, TRANSACTIONAL_ID } = AclResource;
  expect([TOPIC, GROUP, CLUSTER, TRANSACTIONAL_ID].map((type) => OPERATIONS_OF[type])).toEqual([
    3576, 3400, 8096, 33040,
  ]);
  expect(cluster([{}]).alice.operations(TOPIC, 'web')).toBe((1 << READ) | (1 << DESCRIBE));
});

test('an operation is allowed on some topic unless Deny ACLs cover all of them', () => {
  const onSome = (...entries: Partial<AclEntry>[]) => cluster(entries).alice.mayOnSome(READ, TOPIC);
  const prefix = { patternType: PREFIXED };
  const deny = { permissionType: DENY };
  expect([onSome({}), onSome(prefix, deny), onSome({ resourceName: '*' }, { ...prefix, ...deny })]).toEqual([
    true,
    true,
    true,
  ]);
  expect([onSome(), onSome({}, deny), onSome(prefix, { ...prefix, ...deny, resourceName: 'w' })]).toEqual([
    false,
    false,
    false,
  ]);
  expect(onSome({}, { ...deny, resourceName: '*' })).toBe(false);
});

/** The rules as the manual gives them, over a plain list. */
function naively(
  entries: AclEntry[],
  principals: string[],
  host: string,
  operation: number,
  type: number,
  name: string,
) {
  const covering = entries.filter(({ resourceType, resourceName, patternType }) => {
    const covers = patternType === PREFIXED ? name.startsWith(resourceName) : [name, '*'].includes(resourceName);
    return resourceType === type && covers;
  });
  const counting = covering.filter((one) => principals.includes(one.principal) && [host, '*'].includes(one.host));
  const has = (permission: number, operations: number[]) =>
    counting.some((one) => one.permissionType === permission && operations.includes(one.operation));
  const including = { [DESCRIBE]: [READ, WRITE, DELETE, ALTER], [DESCRIBE_CONFIGS]: [ALTER_CONFIGS] }[operation] ?? [];
  const allowed = !has(DENY, [operation, ALL]) && has(ALLOW, [operation, ALL, ...including]);
  return { allowed, covering };
}

test('no entry is lost or kept in 100,000 random changes: the index agrees with a plain list', () => {
  let seed = 1;
  const pick = <Item>(items: readonly Item[]) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return items[seed % items.length]!;
  };
  const names = ['*', 'a', 'ab', 'abc', 'b', 'ba', 'c'];
  const operations = [ALL, READ, WRITE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS];
  const { state, add, permissionsOf } = cluster([]);
  const clients = ['alice', 'bob'].flatMap((name) =>
    ['h1', 'h2'].map((host) => permissionsOf(name, host, [`Role:${name}`])),
  );
  const list = new Map<Uuid, AclEntry>();
  const wrong: unknown[] = [];
  let yes = 0;
  for (let change = 0; change < 100_000; change++) {
    if (list.size > pick([0, 20, 40, 60])) {
      const id = pick([...list.keys()]);
      if (entryKey(state.acls.remove(id)!) !== entryKey(list.get(id)!)) wrong.push({ change, id });
      list.delete(id);
      state.revision++;
    } else {
      const entry = {
        resourceType: pick([TOPIC, GROUP]),
        resourceName: pick(names),
        patternType: pick([LITERAL, PREFIXED]),
        principal: pick(['User:alice', 'User:bob', 'Role:alice', 'User:*']),
        host: pick(['*', '*', 'h1']),
        operation: pick(operations),
        permissionType: pick([ALLOW, ALLOW, DENY]),
      };
      if (state.acls.idOf(entry) === undefined) list.set(add(entry), entry);
    }
    const permissions = pick(clients);
    const check = [pick(operations.slice(1)), pick([TOPIC, GROUP]), pick(names)] as const;
    const principals = [permissions.principal, permissions.principal.replace('User', 'Role'), 'User:*'];
    const expected = naively([...list.values()], principals, permissions.host, ...check);
    const { allowed, covering } = permissions.explain(...check);
    if (allowed !== expected.allowed || covering.length !== expected.covering.length) wrong.push({ change, check });
    if (allowed) yes++;
  }
  expect(wrong.slice(0, 3)).toEqual([]);
  expect(Math.min(yes, 100_000 - yes)).toBeGreaterThan(10_000);
  expect(state.acls.copy().matching(ANY_ACL)).toEqual([...list]);
});
