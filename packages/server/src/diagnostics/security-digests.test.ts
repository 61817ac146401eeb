import { type Configuration, defaultConfiguration } from '@moldau/core';
import { ClusterImage } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { securityDigests } from './security-digests.ts';

function digests(settings: object, files = {}): Record<string, string> {
  const configuration = defaultConfiguration({
    listeners: ['SSL://:9092', 'SASL_SSL://:9095'],
    'ssl.client.auth': 'required',
    'sasl.enabled.mechanisms': ['PLAIN', 'OAUTHBEARER'],
    'authorizer.class.name': 'moldau',
    'super.users': 'User:a;User:b',
    ...(settings as Partial<Configuration>),
  });
  return securityDigests(new ClusterImage(), configuration, () => ({
    plainUsers: ['a'],
    authorities: ['x'],
    ...files,
  }));
}

function differences(settings: object, files = {}): string[] {
  const [usual, other] = [digests({}), digests(settings, files)];
  return Object.keys(usual).filter((name) => name in other && usual[name] !== other[name]);
}

test.each([
  ['authorizer.class.name', ''],
  ['super.users', 'User:a'],
  ['allow.everyone.if.no.acl.found', true],
  ['role.members', ['ops:a']],
  ['ssl.client.auth', 'none'],
  ['ssl.principal.mapping.rules', 'RULE:^CN=(.*)$/$1/'],
  ['sasl.enabled.mechanisms', ['PLAIN']],
  ['sasl.oauthbearer.roles.claim.name', 'roles'],
  ['controller.quota.window.num', 3],
])('another value of %s changes only its own digest', (name, value) => {
  expect(differences({ [name]: value })).toEqual([expect.stringContaining(name)]);
});

test('a PLAIN user or a CA that only one node has is a difference, and another spelling of a value is none', () => {
  expect(differences({}, { plainUsers: ['a', 'b'] })).toEqual([expect.stringContaining('PLAIN users')]);
  expect(differences({}, { authorities: ['x', 'y'] })).toEqual(['the truststore of listener SSL']);
  const respelled = {
    'authorizer.class.name': 'kafka.security.authorizer.AclAuthorizer',
    'super.users': 'User:b; User:a;',
    'ssl.client.auth': 'REQUIRED',
    'sasl.enabled.mechanisms': ['oauthbearer', 'plain'],
  };
  expect(differences(respelled)).toEqual([]);
});

test('a dedicated controller without roles does not differ from the brokers', () => {
  const controller = { 'process.roles': ['controller'] };
  expect(digests(controller)).not.toHaveProperty(['role.members']);
  expect(digests({ ...controller, 'role.members': ['ops:a'] })).toHaveProperty(['role.members']);
});
