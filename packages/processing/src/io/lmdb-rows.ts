// The format of a state file. A row's key is a Latin-1 string, and one of these:
//   HEADER_KEY                        the header, as JSON
//   store number, 'e', local key      an entry
//   store number, 't', time, local key    a timer, with an empty value
// A row's value has two checksums, the timer's time or -1, the real key if the local key is hashed, and the value.
import { hash } from 'node:crypto';
import type { RowCheck } from '@moldau/core/lmdb';
import { crc32c } from '@moldau/records';
import type { Binary } from '../state/binary.ts';
import type { Entry } from '../state/state-file.ts';

/** A file of another version is rebuilt. */
export const FORMAT_VERSION = 1;
export const HEADER_KEY = '\0';
/** The length of what precedes the local key. */
export const ENTRY_PREFIX_BYTES = 3;
export const TIMER_PREFIX_BYTES = 11;

/** LMDB allows 1,978 bytes, but its tree becomes deep when a page holds only two keys. */
const PLAIN_KEY_BYTES = 512;

/** Covers the row's key and length. It is checked when the file is opened, because no read finds a corrupt key. */
const KEY_CHECKSUM = 0;
/** Covers the rest of the row, and is checked at each read. */
const VALUE_CHECKSUM = 4;
const TIMER = 8;
const KEY_LENGTH = 16;
const FIXED_BYTES = 20;

const scratch = Buffer.alloc(2 * PLAIN_KEY_BYTES);

export const keyEncoder = {
  writeKey(key: string, target: Uint8Array, start: number): number {
    for (let at = 0; at < key.length; at++) target[start + at] = key.charCodeAt(at);
    return start + key.length;
  },
  readKey: (source: Buffer, start: number, end: number): string => source.toString('latin1', start, end),
};

/** The keys from `start` up to `end`. All of them begin with `start`. */
export interface KeyRange {
  readonly start: string;
  readonly end: string;
}

export interface StoreRanges {
  readonly entries: KeyRange;
  readonly timers: KeyRange;
}

export function rangesOf(storeNumber: number): StoreRanges {
  const store = String.fromCharCode(storeNumber >> 8, storeNumber & 0xff);
  return { entries: { start: `${store}e`, end: `${store}f` }, timers: { start: `${store}t`, end: `${store}u` } };
}

export function entryKey({ entries }: StoreRanges, key: Binary): string {
  return entries.start + localKey(key);
}

export function timerKey({ timers }: StoreRanges, at: number, key: Binary): string {
  scratch.writeDoubleBE(Math.abs(at)); // Doubles without a sign, which -0 has, sort like their bytes.
  return timers.start + scratch.toString('latin1', 0, 8) + localKey(key);
}

/** A hashed key is longer than any plain one, so the two cannot collide. */
function localKey(key: Binary): string {
  return key.length <= PLAIN_KEY_BYTES ? key : key.slice(0, PLAIN_KEY_BYTES) + hash('sha256', key, 'base64');
}

export function encodeRow(rowKey: string, key: string, value: string, timerAt: number | undefined): Buffer {
  const keyBytes = key.length <= PLAIN_KEY_BYTES ? 0 : key.length;
  const row = Buffer.allocUnsafe(FIXED_BYTES + keyBytes + value.length);
  row.writeInt32LE(keyChecksum(scratch, 0, keyEncoder.writeKey(rowKey, scratch, 0), row.length), KEY_CHECKSUM);
  row.writeDoubleLE(timerAt ?? -1, TIMER);
  row.writeUInt32LE(keyBytes, KEY_LENGTH);
  if (keyBytes > 0) row.write(key, FIXED_BYTES, 'latin1');
  row.write(value, FIXED_BYTES + keyBytes, 'latin1');
  row.writeUInt32LE(valueChecksum(row), VALUE_CHECKSUM);
  return row;
}

export function entryOf(row: Buffer): Entry {
  const value = row.toString('latin1', FIXED_BYTES + row.readUInt32LE(KEY_LENGTH), row.length) as Binary;
  return { value, timerAt: timerOf(row) };
}

export function timerOf(row: Buffer): number | undefined {
  const at = row.readDoubleLE(TIMER);
  return at < 0 ? undefined : at;
}

export function realKeyOf(row: Buffer, local: string): Binary {
  const keyBytes = row.readUInt32LE(KEY_LENGTH);
  return (keyBytes === 0 ? local : row.toString('latin1', FIXED_BYTES, FIXED_BYTES + keyBytes)) as Binary;
}

export const hasValidKey: RowCheck = (key, { page, start, length }) =>
  length >= FIXED_BYTES &&
  page.readInt32LE(start + KEY_CHECKSUM) === keyChecksum(key.page, key.start, key.start + key.length, length);

export function hasValidValue(row: Buffer): boolean {
  return row.length >= FIXED_BYTES && row.readUInt32LE(VALUE_CHECKSUM) === valueChecksum(row);
}

/** FNV-1a, because a native call for each of millions of short keys would delay the start. */
function keyChecksum(bytes: Buffer, start: number, end: number, rowBytes: number): number {
  let sum = Math.imul(0x811c9dc5 ^ rowBytes, 0x01000193);
  for (let at = start; at < end; at++) sum = Math.imul(sum ^ bytes[at]!, 0x01000193);
  return sum;
}

function valueChecksum(row: Buffer): number {
  return crc32c(new Uint8Array(row.buffer, row.byteOffset + TIMER, row.length - TIMER));
}
