import { expect, test } from 'vitest';
import { resolveConfiguration } from './resolve-configuration.ts';

const errorsOf = (properties: string) => resolveConfiguration({ properties }).errors;

test.each([
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\nallow.everyone.if.no.acl.found=false',
  'authorizer.class.name=kafka.security.authorizer.AclAuthorizer',
  'super.users=User:admin; User:CN=a,OU=b;',
  'role.members=ops:alice, ops:bob',
])('%j is accepted', (properties) => {
  expect(errorsOf(properties)).toEqual([]);
});

test.each([
  ['authorizer.class.name=io.example.RangerAuthorizer', 'use moldau'],
  ['allow.everyone.if.no.acl.found=false', 'add authorizer.class.name=moldau'],
  ['authorizer.class.name=moldau\nsuper.users=User:admin;Role:ops', 'roles are not allowed'],
  ['authorizer.class.name=moldau\nsuper.users=admin', 'write users as User:admin'],
  ['role.members=ops:alice,bob', 'as ops:alice'],
  ['role.members=ops:User:alice', 'as ops:alice'],
])('%j fails the start, and the message gives the remedy (W12)', (properties, remedy) => {
  expect(errorsOf(properties)).toEqual([expect.stringContaining(remedy)]);
});
