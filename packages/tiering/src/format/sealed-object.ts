import { crc32c } from '@moldau/records';
import { CorruptObject, RemoteError } from '../remote-error.ts';

const VERSION = 1;
/** The version as an int16, and the length of the header as an int32. */
const HEAD_BYTES = 6;
const CRC_BYTES = 4;

export interface Unsealed {
  /** Parsed JSON, whose shape the caller must check. */
  readonly header: Readonly<Record<string, unknown>>;
  readonly body: Buffer;
}

/** The envelope of manifests, indexes and states: a version, a JSON header, a binary body, and a CRC-32C of all that. */
export function seal(header: object, body: Buffer): Buffer {
  const json = Buffer.from(JSON.stringify(header));
  const bytes = Buffer.concat([Buffer.alloc(HEAD_BYTES), json, body, Buffer.alloc(CRC_BYTES)]);
  bytes.writeInt16BE(VERSION, 0);
  bytes.writeInt32BE(json.length, 2);
  bytes.writeUInt32BE(crc32c(bytes.subarray(0, -CRC_BYTES)), bytes.length - CRC_BYTES);
  return bytes;
}

export function crcOfSealed(bytes: Buffer): number {
  return bytes.readUInt32BE(bytes.length - CRC_BYTES);
}

/** `crc` is the checksum that the pointer or manifest has for this object, and identifies it. */
export function unseal(key: string, bytes: Buffer, crc: number | undefined): Unsealed {
  demand(bytes.length >= HEAD_BYTES + CRC_BYTES, key, 'it is truncated');
  demand(crcOfSealed(bytes) === crc32c(bytes.subarray(0, -CRC_BYTES)), key, 'its checksum is wrong');
  demand(crc === undefined || crc === crcOfSealed(bytes), key, 'it is not the object that was uploaded');
  const version = bytes.readInt16BE(0);
  if (version !== VERSION)
    throw new RemoteError(`the object ${key} has format ${version}, which needs a later version of Moldau`);
  const bodyAt = HEAD_BYTES + bytes.readUInt32BE(2);
  demand(bodyAt <= bytes.length - CRC_BYTES, key, 'its header is too long');
  const header = parseJson(bytes.toString('utf8', HEAD_BYTES, bodyAt));
  demand(isRecord(header), key, 'its header is malformed');
  return { header, body: bytes.subarray(bodyAt, -CRC_BYTES) };
}

export function demand(condition: boolean, key: string, problem: string): asserts condition {
  if (!condition) throw new CorruptObject(key, problem);
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Whether the value is a whole number from 0 on. */
export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

/** Whether the value is a list of objects that each have these fields as whole numbers. */
export function isListWithCounts(value: unknown, ...names: string[]): boolean {
  return Array.isArray(value) && value.every((item) => isRecord(item) && names.every((name) => isCount(item[name])));
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
