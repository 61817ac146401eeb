import { expect, test } from 'vitest';
import { LineSplitter } from './line-splitter.ts';

function split(chunks: readonly string[]): string[] {
  const splitter = new LineSplitter();
  const lines = chunks.flatMap((chunk) => splitter.take(Buffer.from(chunk)));
  return [...lines, ...splitter.end()].map(String);
}

test('lines are split at each newline, regardless of chunk boundaries', () => {
  const text = 'one\n\ntwo\r\nthree';
  const lines = ['one', '', 'two\r', 'three'];
  expect(split([text])).toEqual(lines);
  expect(split([...text])).toEqual(lines);
  for (let cut = 1; cut < text.length; cut++) expect(split([text.slice(0, cut), text.slice(cut)])).toEqual(lines);
});

test('a trailing newline does not start another line', () => {
  expect(split(['one\n'])).toEqual(['one']);
  expect(split(['one', '\n'])).toEqual(['one']);
  expect(split([])).toEqual([]);
});
