import { reject } from '@moldau/schemas/avro-writer';
import protobuf from 'protobufjs';
import * as input from './json-input.ts';
import { DELIMITED, DEPTH_MAX, GROUP, GROUP_END, wireOf } from './protobuf-decoder.ts';
import { type Field, isMessage, type Message, type ProtoFiles, parseMessages } from './protobuf-types.ts';

/**
 * Encodes the result of `parseInput` as the named message, or else as the first. The bytes begin with the message
 * indexes. Throws for an invalid schema.
 */
export function protobufEncoder(files: ProtoFiles, message: string | undefined): (json: unknown) => Buffer {
  const { own, named } = parseMessages(files, message);
  const type = named ?? own[0];
  const path = type && pathTo(type, own);
  if (type === undefined || path === undefined)
    throw new Error(`the .proto file defines no message type${message === undefined ? '' : ` ${message}`}`);
  const indexes = (type === own[0] ? [0] : [path.length, ...path]).map((each) => varint(2 * each));
  return (json) => Buffer.concat([...indexes, messageBytes(type, json, 0)]);
}

/** The full names of the messages that a record of this file can be. */
export function messageNames(files: ProtoFiles): string[] {
  const namesOf = (type: Message): string[] => [
    type.fullName.slice(1),
    ...type.nestedArray.filter(isMessage).flatMap(namesOf),
  ];
  return parseMessages(files, undefined).own.flatMap(namesOf);
}

function pathTo(wanted: Message, among: readonly Message[]): number[] | undefined {
  for (const [index, type] of among.entries()) {
    const rest = type === wanted ? [] : pathTo(wanted, type.nestedArray.filter(isMessage));
    if (rest !== undefined) return [index, ...rest];
  }
  return undefined;
}

/** Writes the fields in the order of their numbers, as generated code does, so that equal keys have equal bytes. */
function messageBytes(type: Message, json: unknown, depth: number): Buffer {
  if (depth > DEPTH_MAX) reject('its messages are nested too deeply');
  const given = new Map(input.entriesOf(json));
  const oneofs = new Set<string>();
  const fields = type.fieldsArray
    .toSorted((one, other) => one.id - other.id)
    .flatMap((field) =>
      input.at(field.name, () => {
        const name = given.has(field.name) ? field.name : otherName(type, field);
        const value = given.get(name) ?? null;
        given.delete(name);
        if (value === null) return field.required ? reject('the field is required') : [];
        if (field.partOf && oneofs.has(field.partOf.name)) reject(`only one field of ${field.partOf.name} may be set`);
        if (field.partOf) oneofs.add(field.partOf.name);
        return fieldBytes(field, value, depth);
      }),
    );
  for (const name of given.keys()) input.at(name, input.noSuchField);
  return Buffer.concat(fields);
}

/** The decoder prints `stringValue` where struct.proto has `string_value`. */
function otherName({ fullName }: Message, { name }: Field): string {
  return fullName === '.google.protobuf.Value' ? name.replace('Value', '_value') : name;
}

function fieldBytes(field: Field, json: unknown, depth: number): Buffer[] {
  const wire = wireOf(field);
  const bytesOf = (value: unknown) => valueBytes(field, value, depth);
  if (field.map)
    return input.entriesOf(json).map(([key, value]) =>
      input.at(key, () => {
        const keyField = { ...field, type: field.keyType!, resolvedType: null };
        const parts = [tagged(1, wireOf(keyField), scalarBytes(keyField.type, mapKeyOf(keyField.type, key)))];
        if (value !== null) parts.push(tagged(2, wire, bytesOf(value)));
        return tagged(field.id, DELIMITED, Buffer.concat(parts));
      }),
    );
  if (field.repeated) {
    const items = input.itemsOf(json).map((item, index) => input.at(index, () => bytesOf(item)));
    const isPacked = field.packed && wire !== DELIMITED && wire !== GROUP && items.length > 0;
    return isPacked
      ? [tagged(field.id, DELIMITED, Buffer.concat(items))]
      : items.map((item) => tagged(field.id, wire, item));
  }
  const bytes = bytesOf(json);
  const isDefault = wire === DELIMITED ? bytes.length === 0 : bytes.every((byte) => byte === 0);
  return isDefault && !field.hasPresence && !isMessage(field.resolvedType) ? [] : [tagged(field.id, wire, bytes)];
}

function mapKeyOf(type: string, key: string): unknown {
  if (type === 'string') return key;
  return key === 'true' || key === 'false' ? key === 'true' : new input.Digits(key);
}

function valueBytes({ type, resolvedType }: Field, json: unknown, depth: number): Buffer {
  if (isMessage(resolvedType)) return messageBytes(resolvedType, json, depth + 1);
  if (!resolvedType || json instanceof input.Digits) return scalarBytes(resolvedType ? 'int32' : type, json);
  const { values } = resolvedType;
  const isName = typeof json === 'string' && Object.hasOwn(values, json);
  return isName ? varint(values[json]!) : reject(`expected one of ${Object.keys(values).join(', ')}`);
}

function scalarBytes(type: string, json: unknown): Buffer {
  if (type === 'string') return Buffer.from(input.stringOf(json));
  if (type === 'bytes') return input.bytesOf(json);
  if (type === 'bool') return varint(Number(input.booleanOf(json)));
  if (type === 'float' || type === 'double')
    return Buffer.from(new protobuf.Writer()[type](input.floatOf(json, type)).finish());
  const bits = Number(type.slice(-2));
  const value = input.integerOf(json, bits, !/^(?:uint|fixed)/.test(type));
  if (!type.includes('fixed')) return varint(type.startsWith('sint') ? (value << 1n) ^ (value >> 63n) : value);
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(BigInt.asUintN(64, value));
  return bytes.subarray(0, bits / 8);
}

function tagged(id: number, wire: number, bytes: Buffer): Buffer {
  const length = wire === DELIMITED ? [varint(bytes.length)] : [];
  const end = wire === GROUP ? [varint(8 * id + GROUP_END)] : [];
  return Buffer.concat([varint(8 * id + wire), ...length, bytes, ...end]);
}

function varint(value: bigint | number): Buffer {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest > 0x7fn; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  return Buffer.from([...bytes, Number(rest)]);
}
