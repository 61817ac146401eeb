import { expect, test } from 'vitest';
import { parsePatterns } from './parse-patterns.ts';

test.for<[string[], string[]]>([
  [
    ['orders, web\\..*', 'a|b'],
    ['orders', 'web\\..*', 'a|b'],
  ],
  [['a{1,3},[,(]x,(b,c)'], ['a{1,3}', '[,(]x', '(b,c)']],
  [['one\\,group,'], ['one\\,group']],
  [[''], []],
])('%j', ([values, patterns]) => {
  expect(parsePatterns(values)).toEqual(patterns);
});
