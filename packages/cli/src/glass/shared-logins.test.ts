import { expect, test } from 'vitest';
import { SharedLogins } from './shared-logins.ts';

test('one cookie maps to the sessions of all nodes, reveals none of them, and is invalidated for all at once', () => {
  const logins = new SharedLogins();
  const line = logins.open(new Map([1, 2].map((id) => [id, `moldau-9095=of.node.${id}; HttpOnly; SameSite=Strict`])));
  expect(line).toMatch(/^moldau-9095=[\w-]{43}; HttpOnly; SameSite=Strict$/);
  const header = `other=x; ${line.split(';')[0]}`;
  expect(logins.translate(header, 2)).toBe('other=x; moldau-9095=of.node.2');
  expect(logins.translate(header, 3)).toBe(header);
  logins.close(header);
  expect(logins.translate(header, 2)).toBe(header);
});
