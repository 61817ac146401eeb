import { expect, test } from 'vitest';
import { decodeText } from './decode-text.ts';

const text = 'log.dirs=./watér\r\nřeka=Vltava 🌊\n';

function utf16be(characters: string): Buffer {
  return Buffer.from(characters, 'utf16le').swap16();
}

test('detects and strips the byte order marks of UTF-8 and UTF-16', () => {
  expect(decodeText(Buffer.from(`\ufeff${text}`))).toEqual({ text, encoding: 'utf-8', hadMark: true });
  expect(decodeText(Buffer.from(`\ufeff${text}`, 'utf16le'))).toEqual({ text, encoding: 'utf-16le', hadMark: true });
  expect(decodeText(utf16be(`\ufeff${text}`))).toEqual({ text, encoding: 'utf-16be', hadMark: true });
  expect(decodeText(Buffer.from('\ufeff年月日', 'utf16le')).text).toBe('年月日');
});

test('knows UTF-16 without a mark by its NULs', () => {
  expect(decodeText(Buffer.from(text, 'utf16le'))).toEqual({ text, encoding: 'utf-16le', hadMark: false });
  expect(decodeText(utf16be(text))).toEqual({ text, encoding: 'utf-16be', hadMark: false });
  expect(decodeText(utf16be('{"value":"年"}')).text).toBe('{"value":"年"}');
});

test('takes UTF-8 that holds NULs for what it is', () => {
  for (const records of ['a\0b\n', 'k\0v\nk\0v\n', '\0\0', 'a\0\0\0'])
    expect(decodeText(Buffer.from(records))).toEqual({ text: records, encoding: 'utf-8', hadMark: false });
});

test('reads bytes that are not UTF-8 as Latin-1, and loses none of them', () => {
  expect(decodeText(Buffer.from('watér', 'latin1'))).toEqual({ text: 'watér', encoding: 'latin1', hadMark: false });
  const all = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  expect(Buffer.from(decodeText(all).text, 'latin1')).toEqual(all);
});

test('reads plain text as it is', () => {
  expect(decodeText(Buffer.from(text))).toEqual({ text, encoding: 'utf-8', hadMark: false });
  expect(decodeText(new Uint8Array())).toEqual({ text: '', encoding: 'utf-8', hadMark: false });
});
