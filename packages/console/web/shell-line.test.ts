import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { operands, shellLine } from './shell-line.ts';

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

test('operands follow the options and -- if one begins with a dash', () => {
  const lineOf = (id: string) => shellLine(['jobs', 'run', operands('mail', id), ['--bootstrap', 'one:1']]);
  expect(lineOf('a-b')).toBe('jobs run mail a-b --bootstrap one:1');
  for (const id of ['-a', '--', 'help']) expect(lineOf(id)).toBe(`jobs run --bootstrap one:1 -- mail ${id}`);
});
