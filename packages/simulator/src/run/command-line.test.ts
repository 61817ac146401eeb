import { expect, test } from 'vitest';
import { readOptions } from './command-line.ts';

test('the debugging options need a single seed, and invalid values are rejected', () => {
  expect(readOptions(['--seed', '7', '--faults', '3,12', '--until', '500'])).toMatchObject({
    start: 7,
    seeds: 1,
    run: { profile: 'swarm', onlyFaults: [3, 12], until: 500 },
  });
  expect(readOptions(['--start', '5', '--minutes', '2'])).toMatchObject({ start: 5, minutes: 2, run: {} });
  expect(() => readOptions(['--seeds', '10', '--shrink'])).toThrow('need --seed');
  for (const invalid of [
    ['--seed', '-1'],
    ['--seed', '7', '--faults', '3,'],
    ['--minutes', '0'],
    ['--profile', 'wild'],
    ['--features', 'tiering,wild'],
  ])
    expect(() => readOptions(invalid)).toThrow(invalid.at(-2));
});

test('--features takes names in any order and case', () => {
  expect(readOptions(['--features', 'acls, transactional-run']).run.features).toEqual(['transactional run', 'ACLs']);
  expect(readOptions(['--features', '']).run.features).toEqual([]);
});

test('--record and --film name the file for the recording of one seed', () => {
  for (const flag of ['--record', '--film']) {
    expect(readOptions(['--seed', '7', flag, 'seed.json']).recording).toBe('seed.json');
    expect(() => readOptions([flag, 'seed.json'])).toThrow(`${flag} needs --seed`);
  }
  expect(() => readOptions(['--seed', '7', '--record', 'a', '--film', 'b'])).toThrow('give only one');
});
