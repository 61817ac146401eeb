import { expect, test } from 'vitest';
import { parseAssignments, parsePlan } from './parse-assignments.ts';

const parse = (value: unknown) => parseAssignments('plan.json', JSON.stringify(value));

test("reads both Kafka's reassignment files and Moldau's plans", () => {
  const wanted = [{ topic: 'web', partition: 0, replicas: [4, 2] }];
  expect(parse({ version: 1, partitions: [{ ...wanted[0], log_dirs: ['any', 'any'] }] })).toEqual(wanted);
  const planned = {
    topic: 'web',
    partition: 0,
    replicas: [4, 2, 1],
    adding: [4],
    removing: [1],
    bytesLeft: 9,
    rate: 0,
  };
  expect(parse({ reassignments: [planned] })).toEqual(wanted);
});

test("uses the proposal from the output of Kafka's --generate", () => {
  const json = (replicas: number[]) =>
    JSON.stringify({ version: 1, partitions: [{ topic: 'web', partition: 0, replicas }] });
  const printed = (end: string) =>
    [
      'Current partition replica assignment',
      json([1, 2]),
      '',
      'Proposed partition reassignment configuration',
      json([3, 2]),
      '',
    ].join(end);
  for (const end of ['\n', '\r\n'])
    expect(parseAssignments('moves.json', printed(end))).toEqual([{ topic: 'web', partition: 0, replicas: [3, 2] }]);
  expect(() => parseAssignments('moves.json', 'Current')).toThrow('moves.json: invalid JSON');
  expect(() => parseAssignments('moves.json', '```json\n{\n}\n```')).toThrow(/^.*$/); // one line
  expect(() => parse({ version: 1, topics: [{ topic: 'web' }] })).toThrow('moldau reassign topic');
});

test.each([
  [{}, 'no list'],
  [null, 'no list'],
  [{ partitions: [{ topic: 'web', partition: 0, replicas: '1,2' }] }, 'entry 1'],
  [{ partitions: [null] }, 'entry 1'],
  [{ partitions: [0, 0].map((partition) => ({ topic: 'web', partition, replicas: [1] })) }, 'web-0 is listed twice'],
])('%j is rejected: %s', (value, reason) => {
  expect(() => parse(value)).toThrow(`plan.json: ${reason === 'no list' ? 'it has no list' : reason}`);
});

const plan = (replicas: number[], indent?: number) =>
  JSON.stringify({ version: 1, partitions: [{ topic: 'web', partition: 0, replicas }] }, undefined, indent);
const CURRENT = 'Current partition replica assignment';
const PROPOSED = 'Proposed partition reassignment configuration';

test.each([
  `${PROPOSED}\n${plan([3, 2])}\n`,
  `${CURRENT}\n\n${plan([3, 2])}\n\nSave this to use as the --reassignment-json-file option during rollback\nSuccessfully started partition reassignment for web-0\n`,
  `[2026-01-31 12:00:00,000] WARN configs {a=b} are unused\n  ${CURRENT} \n${plan([1, 2])}\n  ${PROPOSED} \n${plan([3, 2], 2)}\n$ `,
  `\`\`\`json\n${plan([3, 2], 2)}\n\`\`\``,
  `${PROPOSED}: ${plan([3, 2])}`,
  `${plan([3, 2])}\n${plan([3, 2], 2)}`,
])('the plan is found in %j', (text) => {
  expect(parseAssignments('moves.json', text)).toEqual([{ topic: 'web', partition: 0, replicas: [3, 2] }]);
});

test.each([
  [`${plan([1, 2])}\n\n${plan([3, 2])}`, 'it has 2 different plans, on lines 1, 3; keep only the one that you mean'],
  [`${PROPOSED}\n${plan([1, 2])}\n${PROPOSED}\n${plan([3, 2])}`, 'it has 2 different plans, on lines 2, 4'],
  [`${CURRENT}\n${plan([1, 2])}\n${PROPOSED}\n`, 'no plan follows the heading on line 3'],
  [
    `${CURRENT}\n${plan([1, 2])}\n${PROPOSED}\n${plan([3, 2]).slice(0, -1)}`,
    'invalid JSON: the value that begins on line 4',
  ],
  [plan([3, 2]).replace(/"(\w+)"/g, '\u201c$1\u201d'), 'typographic quotes'],
])('%j is rejected: %s', (text, reason) => {
  expect(() => parseAssignments('moves.json', text)).toThrow(reason);
});

const logDirsOf = (given: unknown) =>
  parsePlan(
    'plan.json',
    JSON.stringify({ partitions: [{ topic: 'web', partition: 0, replicas: [4, 2], log_dirs: given }] }),
  ).logDirs;

test('log_dirs names a directory for the replica at its position', () => {
  const move = { topic: 'web', partition: 0, broker: 2, path: '/b' };
  for (const any of ['ANY', null]) expect(logDirsOf([any, '/b'])).toEqual([move]);
  expect(parsePlan('plan.json', JSON.stringify({ reassignments: [], logDirMoves: [move] })).logDirs).toEqual([move]);
  for (const none of [undefined, null, [], [null], ['any'], 'any']) expect(logDirsOf(none)).toEqual([]);
});

test.each(['logDirs', 'log-dirs', 'logdirs', 'log_dir', 'LOG_DIRS', 'log.dirs'])('the key %s is not ignored', (key) => {
  const text = JSON.stringify({ partitions: [{ topic: 'web', partition: 0, replicas: [4], [key]: ['/b'] }] });
  expect(() => parsePlan('plan.json', text)).toThrow(`web-0: ${key} is unknown; write log_dirs`);
});

test.each([[['/b']], [['/a', '/b', '/c']], ['/a,/b'], [['', '/b']], [[' ', 'any']], [[0, 1]], [{ 4: '/b' }]])(
  'log_dirs %j is rejected',
  (given) =>
    expect(() => logDirsOf(given)).toThrow('plan.json: web-0: log_dirs needs a path or "any" for each replica'),
);
