import { expect, test } from 'vitest';
import { parseProperties } from './properties.ts';

const valuesIn = (text: string) =>
  Object.fromEntries([...parseProperties(text)].map(([name, { value }]) => [name, value]));

test('reads what Java reads', () => {
  const file = String.raw`
# comment
  ! comment too
a=1
  b : 2
c 3
d
e = x = y
f\=g\ h=i
path=C\:\\data
long=one,\
     two,\
     three
# a comment ends nowhere else \
word=a#b
letter=\u00e9\tz
a=4
`;
  expect(valuesIn(file)).toEqual({
    a: '4',
    b: '2',
    c: '3',
    d: '',
    e: 'x = y',
    'f=g h': 'i',
    path: 'C:\\data',
    long: 'one,two,three',
    word: 'a#b',
    letter: 'é\tz',
  });
  expect(valuesIn('a=1\r\nb=2\r')).toEqual({ a: '1', b: '2' });
  expect(valuesIn('a=1\\')).toEqual({ a: '1' });
});

test('distinguishes a backslash that Java drops from an escape', () => {
  const lost = (text: string) => parseProperties(text).get('a')?.lostBackslash;
  for (const text of [String.raw`a=C:\data`, String.raw`a=.\Temp`, String.raw`a=..\..\b`])
    expect(lost(text)).toBe(true);
  for (const text of [String.raw`a=C\:\\data`, String.raw`a=\u0159\t\=\ \#`, 'a=b\\']) expect(lost(text)).toBe(false);
});
