import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { Secret } from './secret.ts';

test('a secret is hidden unless it is revealed', () => {
  const secret = new Secret('hunter2');
  const printed = [`${secret}`, JSON.stringify({ secret }), inspect({ secret }, { showHidden: true })];
  expect(printed).toEqual(['(hidden)', '{"secret":"(hidden)"}', '{ secret: (hidden) }']);
  expect(secret.reveal()).toBe('hunter2');
});
