import { expect, test } from 'vitest';
import { type PrincipalMapping, principalMapping } from './principal-mapping.ts';

const rules = [
  'RULE:^CN=(.*?),OU=Services.*$/$1/',
  ' RULE:CN=(\\w+),O=(\\w+)/$2\\/$1/L',
  'RULE:(?i)cn=(a{1,2})|x/$1$7/U',
].join(',');

test.each([
  ['CN=Mail,OU=Services,O=Shop', 'Mail'],
  ['CN=Alice,O=Shop', 'shop/alice'],
  ['CN=aa', 'AA$7'],
  ['CN=aa,O=a b', undefined],
  ['UID=1,CN=Alice,O=Shop', undefined],
  [`CN=${'a'.repeat(1024)},O=Shop`, undefined],
])('%.30s is %s', (subject, name) => {
  expect((principalMapping(rules) as PrincipalMapping)(subject)).toBe(name);
});

test('DEFAULT keeps the subject, and a rule that leaves nothing makes no user', () => {
  const map = principalMapping('RULE:CN=blank//,DEFAULT') as PrincipalMapping;
  expect([map('CN=a,O=b'), map('CN=blank'), map('')]).toEqual(['CN=a,O=b', undefined, '']);
});

test.each(['RULE:a/b', 'default', 'RULE:a/b/X', 'DEFAULT;DEFAULT', 'RULE:a)(b/c/', 'RULE:\\p{L}+/a/'])(
  '%s is rejected',
  (text) => {
    expect(principalMapping(text)).toHaveProperty('error');
  },
);
