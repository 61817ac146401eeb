import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
// @ts-expect-error plain JS without declarations
import { generate } from './generate.js';

test('what is generated is up to date (else: npm run generate)', () => {
  for (const [file, contents] of generate() as Map<string, string>) expect(readFileSync(file, 'utf8')).toBe(contents);
});
