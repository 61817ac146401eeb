import type { Clock, Logger, Uuid } from '@moldau/core';
import { expect, test } from 'vitest';
import { AclResource, Operation } from './acl.ts';
import { AclIndex } from './acl-index.ts';
import { type AuditLevel, AuditLog } from './audit-log.ts';
import { Authorizer } from './authorizer.ts';

function audited(level: AuditLevel) {
  const time = { now: 0 };
  const lines: string[] = [];
  const clock = { now: () => time.now, wall: () => time.now } as Clock;
  const audit = new AuditLog(level, { clock, logger: { info: (line) => void lines.push(line) } as Logger });
  const acls = new AclIndex();
  const entry = { resourceType: 2, resourceName: 'web', patternType: 3, principal: 'User:bob', host: '*' };
  acls.add('1' as Uuid, { ...entry, operation: Operation.READ, permissionType: 3 });
  const source = { revision: () => 0, acls: () => acls, roleMembers: () => [] };
  const authorizer = new Authorizer({ superUsers: [], allowIfNoAcl: false, staticRoleMembers: [] }, source);
  const bob = authorizer.permissionsOf({ principal: 'User:bob', roles: [] }, '10.0.0.7:5000');
  const decide = (operation: number, name = 'web') =>
    audit.decision(bob, 'Produce', operation, AclResource.TOPIC, name);
  return { audit, decide, lines, time };
}

test("decisions are written in Kafka's format, as audit.log selects", () => {
  const [off, denied, all] = (['off', 'denied', 'all'] as const).map((level) => {
    const { decide, lines } = audited(level);
    decide(Operation.WRITE);
    decide(Operation.READ);
    return lines;
  });
  expect([off, denied]).toEqual([[], all!.slice(0, 1)]);
  expect(all).toEqual([
    'Principal = User:bob is Denied operation = WRITE from host = 10.0.0.7 on resource = Topic:LITERAL:web for request = Produce with resourceRefCount = 1 based on rule DefaultDeny',
    expect.stringMatching(/is Allowed operation = READ .* rule MatchingAcl\(acl=StandardAcl\[resourceType=TOPIC, /),
  ]);
});

test('equal lines within a second become one', () => {
  const { audit, decide, lines, time } = audited('denied');
  for (time.now = 0; time.now <= 1000; time.now += 250) decide(Operation.WRITE);
  expect(lines).toHaveLength(2);
  expect(audit.newest(5).map(({ at, count }) => [at, count])).toEqual([
    [1000, 1],
    [0, 4],
  ]);
});

test('failed authentications and changes are written even with audit.log=off, and each change counts', () => {
  const { audit, lines } = audited('off');
  const from = { address: '[::1]:7', principal: 'User:root', clientId: 'tool' };
  audit.authenticationFailed({ ...from, user: 'eve', listener: 'OUT', mechanism: 'PLAIN', reason: 'wrong password' });
  for (const _ of [1, 2]) audit.change({ ...from, request: 'CreateTopics', what: 'create topic a', result: 'NONE' });
  expect(lines.slice(0, 2)).toEqual([
    'Principal = User:eve is Denied login from host = 0:0:0:0:0:0:0:1 on listener = OUT with mechanism = PLAIN: wrong password',
    'Principal = User:root from host = 0:0:0:0:0:0:0:1 with client id = tool for request = CreateTopics with result = NONE: create topic a',
  ]);
  expect(lines).toHaveLength(3);
});

test('a name forges no line, and fills neither log nor memory', () => {
  const { audit, decide, lines } = audited('denied');
  decide(Operation.WRITE, `a\nPrincipal = \u001b[2J\u202e${'x'.repeat(30_000)}`);
  expect(lines[0]).toContain('a\\u000aPrincipal = \\u001b[2J\\u202exxx');
  expect(lines[0]).toMatch(/^.{300,600}DefaultDeny$/);
  for (let i = 0; i < 1500; i++) decide(Operation.WRITE, `topic-${i}`);
  expect(audit.newest(5000)).toHaveLength(1000);
});
