import { Secret } from '@moldau/core';
import { expect, test } from 'vitest';
import { saltPassword } from './sasl/scram-keys.ts';
import { parseScramArguments } from './scram-arguments.ts';

const random = { bytes: (count: number) => Buffer.alloc(count, 1) };
const parse = (text: string) => parseScramArguments(new Secret(text), random);
/** Of RFC 7677. */
const SALT = 'W22ZaJ0SNY7soEsUEjb6gQ==';

test('a password and its salted form give the same keys', () => {
  const salting = { mechanism: 'SCRAM-SHA-256', salt: Buffer.from(SALT, 'base64'), iterations: 4096 } as const;
  const salted = saltPassword({ ...salting, password: new Secret('pencil') }).toString('base64');
  const [plain, given] = parse(
    `SCRAM-SHA-256=[name=user,password=pencil,salt=${SALT}]\nSCRAM-SHA-256=[name=user,salt="${SALT}",saltedpassword="${salted}"]`,
  );
  expect(Buffer.from(plain!.storedKey).toString('base64')).toBe('WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=');
  expect(given).toEqual(plain);
});

test('quotes keep commas and brackets', () => {
  expect(parse('SCRAM-SHA-512=[name="a,]b",password="x],y",iterations=8192]')).toMatchObject([
    { name: 'a,]b', mechanism: 'SCRAM-SHA-512', iterations: 8192 },
  ]);
});

test.each([
  ['hunterx', 'write SCRAM-SHA-512='],
  ['SCRAM-SHA-256=[name=a,password=x,hunterx]', 'write SCRAM-SHA-512='],
  ['SCRAM-SHA-256=[name=a,password=x]hunterx]', 'credential 2: write'],
  ['SCRAM-SHA-256=[name=a,password=x,hunterx=y]', 'the fields are name, password'],
  ['SCRAM-SHA-1=[name=a,password=hunterx]', 'the mechanisms are'],
  ['SCRAM-SHA-256=[password=hunterx]', 'no name'],
  ["SCRAM-SHA-256=[name='a',password='hunterx']", 'name is in single or typographic quotes'],
  ['SCRAM-SHA-256=[name=a,password=\u201chunterx\u201d]', 'password is in single or typographic quotes'],
  ['SCRAM-SHA-256=[name="a ",password=hunterx]', 'white space'],
  ['SCRAM-SHA-256=[name=a]', 'exactly one of password and saltedpassword'],
  ['SCRAM-SHA-256=[name=a,saltedpassword=hunterx]', 'needs its salt'],
  ['SCRAM-SHA-256=[name=a,salt=AAAA,saltedpassword=hunterx]', 'must have 32 bytes'],
  ['SCRAM-SHA-256=[name=a,password=hunterx,iterations=999999999]', 'iterations must be from 4096 to 16384'],
])('%s is rejected without being quoted', (text, why) => {
  expect(() => parse(text)).toThrow(why);
  expect(() => parse(text)).not.toThrow('hunterx');
});
