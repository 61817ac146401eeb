import { expect, test } from 'vitest';
import { partitionNames } from './parse-partitions.ts';

test.each(['web-0,web-1,mail', 'web-0 web-1 mail', 'web:0,1,mail', 'web:0-1, mail,'])('%j has three names', (text) =>
  expect(partitionNames(text)).toEqual(['web-0', 'web-1', 'mail']),
);

test('an empty text does not become an empty list, which would mean all partitions', () => {
  expect(partitionNames('')).toEqual(['']);
});
