import { expect, test } from 'vitest';
import type { PublishedMessage } from '../test/kit/clients/published-messages.ts';
import { messageFile, withRows } from './new-api.ts';

const request: PublishedMessage = {
  apiKey: 999,
  type: 'request',
  name: 'FloatLogsRequest',
  validVersions: '1-4',
  flexibleVersions: '2+',
  fields: [
    { name: 'River', type: 'string', versions: '0+', nullableVersions: '3+', default: 'null' },
    { name: 'Rafts', type: '[]Raft', versions: '2+', ignorable: true },
    { name: 'Gone', type: 'int8', versions: '0' },
  ],
  commonStructs: [{ name: 'Raft', type: '', fields: [{ name: 'Logs', type: '[]int32', versions: '2+' }] }],
};
const response: PublishedMessage = {
  ...request,
  name: 'FloatLogsResponse',
  fields: [{ name: 'Arrived', type: 'bool', versions: '1-3', default: 'true' }],
};

test('a published message becomes a table in our words', () => {
  const lines = messageFile(request, response, 'Sends timber downstream.').replace(/\n\s*/g, '\n').split('\n');
  expect(lines).toEqual([
    "import { defineApi } from '../api.ts';",
    "import { array, bool, int32, string } from '../schema.ts';",
    '/** Sends timber downstream. */',
    'export const floatLogs = defineApi({',
    'key: 999,',
    "name: 'FloatLogs',",
    'versions: [1, 4],',
    'flexibleFrom: 2,',
    'request: { river: string({ nullableFrom: 3, default: null }), ' +
      'rafts: array({ logs: array(int32()) }, { from: 2, ignorable: true }) },',
    'response: { arrived: bool({ to: 3, default: true }) },',
    '});',
    '',
  ]);
});

test('the table of requests gets a row and an import for it', () => {
  const before = `import { a } from './messages/01-a.ts';\n\nexport const apis = {\n  a,\n};\nrest`;
  expect(
    withRows(before, [
      ['a', '01-a.ts'],
      ['b', '02-b.ts'],
    ]),
  ).toBe(
    "import { a } from './messages/01-a.ts';\nimport { b } from './messages/02-b.ts';\n\nexport const apis = {\n  a,\n  b,\n};\nrest",
  );
});
