import protobuf from 'protobufjs';
import { type Field, isMessage, type Message, type ProtoFiles, parseMessages } from './protobuf-types.ts';

type Reader = protobuf.Reader;

export const DEPTH_MAX = 100;
export const [VARINT, FIXED_64, DELIMITED, GROUP, GROUP_END, FIXED_32] = [0, 1, 2, 3, 4, 5];
/** A group has a closing tag instead of a length. */
const UNTIL_GROUP_END = Number.POSITIVE_INFINITY;

const unsigned = (reader: Reader) => {
  let value = 0n;
  for (let shift = 0n; shift < 70n; shift += 7n) {
    const byte = reader.buf[reader.skip(1).pos - 1]!;
    value |= BigInt(byte & 0x7f) << shift;
    if (byte < 0x80) return BigInt.asUintN(64, value);
  }
  throw new Error('a varint is longer than 10 bytes');
};
const zigzag = (value: bigint) => (value >> 1n) ^ -(value & 1n);
const fixed64 = (reader: Reader) => BigInt(reader.fixed32()) | (BigInt(reader.fixed32()) << 32n);

/** For each scalar type: its wire type, its reader, and its default value. */
const scalars = new Map<string, readonly [wire: number, read: (reader: Reader) => unknown, zero: unknown]>([
  ['double', [FIXED_64, (reader) => reader.double(), 0]],
  ['float', [FIXED_32, (reader) => reader.float(), 0]],
  ['int32', [VARINT, (reader) => BigInt.asIntN(32, unsigned(reader)), 0n]],
  ['int64', [VARINT, (reader) => BigInt.asIntN(64, unsigned(reader)), 0n]],
  ['uint32', [VARINT, unsigned, 0n]],
  ['uint64', [VARINT, unsigned, 0n]],
  ['sint32', [VARINT, (reader) => zigzag(unsigned(reader)), 0n]],
  ['sint64', [VARINT, (reader) => zigzag(unsigned(reader)), 0n]],
  ['fixed32', [FIXED_32, (reader) => BigInt(reader.fixed32()), 0n]],
  ['sfixed32', [FIXED_32, (reader) => BigInt(reader.sfixed32()), 0n]],
  ['fixed64', [FIXED_64, fixed64, 0n]],
  ['sfixed64', [FIXED_64, (reader) => BigInt.asIntN(64, fixed64(reader)), 0n]],
  ['bool', [VARINT, (reader) => unsigned(reader) !== 0n, false]],
  ['string', [DELIMITED, (reader) => Buffer.from(reader.bytes()).toString(), '']],
  ['bytes', [DELIMITED, (reader) => reader.bytes(), new Uint8Array()]],
]);

/**
 * The decoders of protobufjs are generated as code from the names in a schema, which is untrusted here. With
 * `hasIndexes` a value begins with the message indexes of the schema registry's wire format. Throws for an invalid schema.
 */
export function protobufDecoder(files: ProtoFiles, message?: string): (value: Buffer, hasIndexes: boolean) => unknown {
  const { own, named } = parseMessages(files, message);
  if (named === undefined && own.length === 0) throw new Error('the .proto file defines no message type');
  return (value, hasIndexes) => {
    const reader = new protobuf.Reader(value);
    try {
      const indexed = hasIndexes ? typeAt(reader, own) : own[0]!;
      return readMessage(reader, named ?? indexed, value.length, 0);
    } catch (error) {
      throw new Error(`the value does not fit the schema: ${(error as Error).message}`);
    }
  };
}

function typeAt(reader: Reader, top: readonly Message[]): Message {
  let type = top[0];
  for (let [left, among] = [reader.sint32(), top]; left > 0; left--) {
    type = among[reader.sint32()];
    if (type === undefined) throw new Error('its message index names a message type that the schema lacks');
    among = type.nestedArray.filter(isMessage);
  }
  return type!;
}

/** Skips unknown fields. A missing field without presence tracking gets its default value. */
function readMessage(reader: Reader, type: Message, end: number, depth: number): unknown {
  if (depth > DEPTH_MAX) throw new Error('its protobuf messages are nested too deeply');
  const fields = new Map<string, unknown>();
  for (const field of type.fieldsArray) {
    if (field.repeated || field.map) fields.set(field.name, field.map ? Object.create(null) : []);
    else if (!field.hasPresence && !isMessage(field.resolvedType)) fields.set(field.name, zeroOf(field));
  }
  while (reader.pos < end) {
    const tag = reader.uint32();
    const [field, wire] = [type.fieldsById[tag >>> 3], tag & 7];
    if (tag < 8) throw new Error('it has the invalid field number 0 in a protobuf tag');
    if (wire === GROUP_END && end === UNTIL_GROUP_END) break;
    if (field === undefined) reader.skipType(wire);
    else if (field.map) readEntry(reader, field, fields.get(field.name) as Record<string, unknown>, depth);
    else if (!field.repeated) fields.set(field.name, readValue(reader, field, wire, depth));
    else {
      const items = fields.get(field.name) as unknown[];
      if (wire !== DELIMITED || wireOf(field) === DELIMITED) items.push(readValue(reader, field, wire, depth));
      else
        for (const last = endOf(reader); reader.pos < last;) items.push(readValue(reader, field, wireOf(field), depth));
    }
  }
  if (reader.pos > end) throw new Error(`a field extends beyond the end of the message ${type.name}`);
  return Object.fromEntries(fields);
}

function readEntry(reader: Reader, field: Field, into: Record<string, unknown>, depth: number): void {
  const [, readKey, noKey] = scalars.get(field.keyType!)!;
  let [key, value] = [noKey, zeroOf(field)];
  for (const end = endOf(reader); reader.pos < end;) {
    const tag = reader.uint32();
    if (tag >>> 3 === 1) key = readKey(reader);
    else if (tag >>> 3 === 2) value = readValue(reader, field, tag & 7, depth);
    else reader.skipType(tag & 7);
  }
  into[String(key)] = value;
}

function readValue(reader: Reader, field: Field, wire: number, depth: number): unknown {
  const { name, type, resolvedType } = field;
  if (wire !== wireOf(field)) throw new Error(`its field ${name} is not of type ${type}`);
  if (isMessage(resolvedType))
    return readMessage(reader, resolvedType, wire === GROUP ? UNTIL_GROUP_END : endOf(reader), depth + 1);
  if (!resolvedType) return scalars.get(type)![1](reader);
  const number = reader.int32();
  return resolvedType.valuesById[number] ?? BigInt(number);
}

export function wireOf({ type, resolvedType, delimited, map }: Field): number {
  if (isMessage(resolvedType)) return delimited && !map ? GROUP : DELIMITED;
  return resolvedType ? VARINT : scalars.get(type)![0];
}

function zeroOf({ type, resolvedType }: Field): unknown {
  if (isMessage(resolvedType)) return null;
  return resolvedType ? (resolvedType.valuesById[0] ?? 0n) : scalars.get(type)![2];
}

function endOf(reader: Reader): number {
  const end = reader.uint32() + reader.pos;
  if (end > reader.len) throw new Error('it ends too early');
  return end;
}
