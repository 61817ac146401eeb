import { expect, test } from 'vitest';
import { checkVoterAddresses, parseVoters } from './voters.ts';

const voters = ['1@one:9093', '101@two:9093', '201@three:9093'];

test('voters are a number or a list', () => {
  expect(parseVoters('3')).toBe(3);
  expect(parseVoters('1@one:9093, 101@[::1]:9093')).toEqual(['1@one:9093', '101@[::1]:9093']);
  for (const text of ['', 'one:9093', '1@one', '-1', '1@one:9093,']) expect(() => parseVoters(text)).toThrow('give a');
  expect(() => parseVoters('1@one:9093,1@two:9093')).toThrow('twice');
});

test('a local voter must have its listed address, and a machine need not have a voter', () => {
  expect(() => checkVoterAddresses([{ id: 101, peer: 'two:9093' }], voters)).not.toThrow();
  expect(() => checkVoterAddresses([{ id: 301, peer: 'four:9093' }], voters)).not.toThrow();
});

test.each([
  [1, 'two:9093', 'lists 1@one:9093, but this machine has 1@two:9093'],
  [100, 'two:9093', 'lists 101@two:9093, but this machine has 100@two:9093'],
  [101, 'two:9193', 'lists 101@two:9093, but this machine has 101@two:9193'],
  [301, '127.0.0.1:9093', 'cannot reach this one at 127.0.0.1'],
  [301, '0.0.0.0:9093', 'cannot reach this one at 0.0.0.0'],
  [301, '[::]:9093', 'cannot reach this one at ::'],
])('node %i at %s is rejected', (id, peer, reason) => {
  expect(() => checkVoterAddresses([{ id, peer }], voters)).toThrow(reason);
});
