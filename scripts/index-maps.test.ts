import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findMapProblems } from './index-maps.ts';

const START = '// Sells things. Start with shop.ts.';
const CART = '// cart/  Totals: total.ts.';

/** The problems of a package `shop` whose index.ts has these lines, without their location. */
function problems(...lines: string[]): string[] {
  const root = mkdtempSync(join(tmpdir(), 'moldau-map-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const files = ['shop/src/shop.ts', 'shop/src/cart/total.ts', 'shop/src/testing/fake.ts', 'bank/src/pay.ts'];
  for (const file of files.map((each) => join(root, 'packages', each))) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, '');
  }
  writeFileSync(join(root, 'packages/shop/src/index.ts'), `${lines.join('\n')}\n`);
  return findMapProblems(root, 'shop').map((problem) => problem.replace(/^\S+ /, ''));
}

test('a map may name its own files, those of other packages, and anything in backticks', () => {
  expect(problems(START, CART, '//   It calls bank/src/pay.ts.', '// See cart/total.ts and `user.ts`.')).toEqual([]);
});

test('a package needs a short map at the top of its index', () => {
  for (const lines of [['export {};', START, CART], ['// Sells things.', CART], ['/** Start with shop.ts. */']])
    expect(problems(...lines)).toEqual([expect.stringContaining('begin the file with a map')]);
  expect(problems(START, ...Array.from({ length: 45 }, () => CART))).toEqual(['a map of 46 lines; at most 45']);
});

test('every file and folder that a map names exists where the map says', () => {
  expect(problems(START, CART, '//   Also shop.ts.', '// Also total.ts, bank/src/io/.', '// till/  Cash.')).toEqual([
    'cart/shop.ts does not exist: update the map',
    'total.ts does not exist: update the map',
    'bank/src/io/ does not exist: update the map',
    'till/ does not exist: update the map',
  ]);
});

test('a map names every folder of its package, except test support', () => {
  expect(problems(START)).toEqual(['add cart/ to the map']);
});
