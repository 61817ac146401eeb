import { expect, test } from 'vitest';
import { readFault } from './read-fault.ts';

test.each([
  ['{"fault":"pause","node":2}', { fault: 'pause', node: 2, forMs: 15_000 }],
  ['{"fault":"cut","node":2}', { fault: 'cut', node: 2, ways: 'both' }],
  ['{"fault":"write"}', { fault: 'write', on: true }],
])('%s gets its defaults', (body, fault) => {
  expect(readFault(body)).toEqual(fault);
});

test.each([
  ['kill', 'the body is not a JSON object'],
  ['[]', 'the body is not a JSON object'],
  ['{"fault":"constructor"}', 'set fault to one of kill, pause'],
  ['{"fault":"kill","node":"1"}', 'kill needs the id of a node'],
  ['{"fault":"heal","node":1}', 'heal takes nothing; leave out node'],
  ['{"fault":"cut","node":1,"ways":"up"}', 'set it to "both", "out" or "in"'],
  ['{"fault":"pause","node":1,"forMs":1e99}', 'give 1 to 600000'],
  ['{"fault":"write","on":"no"}', 'the field "on" is not a boolean'],
])('%s is rejected', (body, why) => {
  expect(() => readFault(body)).toThrow(why);
});
