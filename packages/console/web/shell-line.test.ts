import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { shellLine } from './shell-line.ts';

test('any name in a copied command is a single shell word', () => {
  const names = [
    'web',
    'a b',
    "it's",
    '$(echo x)',
    '`echo x`',
    '; echo x',
    '*',
    '~',
    '',
    "a\nb'\\",
    'a\u202eb',
    '\x1b[2J',
  ];
  const line = shellLine(['printf', '%s\\0', false, [undefined], names]);
  expect(line).not.toMatch(/[\p{Cc}\u202e]/u);
  expect(execFileSync('bash', ['-c', line], { encoding: 'utf8' }).split('\0').slice(0, -1)).toEqual(names);
});
