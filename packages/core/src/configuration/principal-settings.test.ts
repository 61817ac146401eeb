import { expect, test } from 'vitest';
import { resolveConfiguration } from './resolve-configuration.ts';

const resolve = (set: string) => resolveConfiguration({ sets: ['authorizer.class.name=moldau', set] });

test.each([
  'super.users=User:admin,User:bob',
  'super.users=User:admin, User:bob',
  'super.users=User:admin User:bob',
  'super.users=User:root;User:CN=a,OU=b,User:bob',
  'peer.principals=User:CN=node-1,User:CN=node-2',
])('%s stops the start, and the message names the semicolon', (set) => {
  expect(resolve(set).errors).toEqual([expect.stringContaining('semicolon')]);
});

test.each([
  ['super.users=User:admin;Group:ops', 'User:NAME'],
  ['super.users=user:admin', 'User:NAME'],
  ['super.users=User: admin', 'white space'],
  ['super.users=User:*', 'not a wildcard'],
  ['super.users=User:admin,bob', 'not a list'],
  ['super.users=User:CN=app, O=Shop', 'is CN=app,O=Shop'],
  ['super.users=User:C = DE, O = Shop, CN = app', 'probably CN=app,O=Shop,C=DE'],
  ['super.users=User:/C=DE/O=Shop/CN=app', 'probably CN=app,O=Shop,C=DE'],
  ['super.users=User:cn=app,O="Shop, Inc",S=BY', 'is CN=app,O=Shop\\, Inc,ST=BY'],
  ['super.users=User:EMAILADDRESS=a@b, CN=app', 'is 1.2.840.113549.1.9.1=#1603614062,CN=app'],
  ['role.members=ops:alice;ops:bob', 'with a comma'],
  ['role.members=ops:etl-*', 'not a wildcard'],
])('%s starts with a warning', (set, warning) => {
  expect(resolve(set)).toMatchObject({ errors: [], notes: [expect.stringContaining(warning)] });
});

test.each([
  'super.users=User:admin; User:ANONYMOUS;User:ana@example.com;',
  'super.users=User:CN=*.example.com,OU=a b,O=Shop\\, Inc,C=DE',
  'role.members=ops:alice, ops:bob',
])('%s causes no message', (set) => {
  expect(resolve(set)).toMatchObject({ errors: [], notes: [] });
});
