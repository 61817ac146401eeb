import type { DescEnum, DescExtension, DescField, DescMessage } from '@bufbuild/protobuf';
import { nestedTypes } from '@bufbuild/protobuf/reflect';
import { invalid } from '../shapes.ts';
import { FIELD_NUMBER_MAX, has, Label, Type } from './descriptors.ts';
import type { LinkedFile } from './linker.ts';

type Span = readonly [first: number, last: number, owner: string];

/** Rejects the field numbers with which no record could be read. */
export function checkFieldNumbers({ file }: LinkedFile): void {
  for (const type of nestedTypes(file)) {
    if (type.kind !== 'message') continue;
    checkDistinct(type.typeName, 'number', type.fields, (field) => field.number);
    for (const field of type.fields)
      if (field.number < 1 || field.number > FIELD_NUMBER_MAX)
        invalid(`the number of ${field} must be from 1 to ${FIELD_NUMBER_MAX}`);
  }
}

/** Applies a compiler's rules, because clients fail to load a file that breaks them. */
export function validate({ file, registry, mistakes }: LinkedFile): void {
  if (mistakes.length > 0) invalid(mistakes[0]!);
  const imported = new Set<string>();
  for (const path of file.proto.dependency)
    imported.add(imported.has(path) ? invalid(`${path} is imported twice`) : path);
  const isProto3 = file.proto.syntax === 'proto3';
  for (const type of nestedTypes(file)) {
    if (type.kind === 'message') checkMessage(type, isProto3);
    if (type.kind === 'enum') checkEnum(type);
    if (type.kind !== 'extension') continue;
    checkField(type, isProto3);
    const { extendee, number } = type;
    const isOffered = extendee.proto.extensionRange.some(({ start, end }) => start <= number && number < end);
    if (!isOffered || registry.getExtensionFor(extendee, number) !== type)
      invalid(`${extendee} has no free extension number ${number} for ${type.typeName}`);
  }
}

function checkMessage(type: DescMessage, isProto3: boolean): void {
  const { reservedRange, extensionRange, oneofDecl } = type.proto;
  for (const field of type.fields) checkField(field, isProto3);
  if (isProto3) checkDistinct(type.typeName, 'JSON name', type.fields, (field) => field.jsonName);
  if (isProto3 && extensionRange.length > 0) invalid(`${type} has an extension range, which proto3 does not allow`);
  const used = new Set(type.proto.field.filter((field) => has(field, 'oneofIndex')).map((field) => field.oneofIndex));
  if (used.size < oneofDecl.length) invalid(`${type} has an empty oneof`);
  if ([...reservedRange, ...extensionRange].some(({ start, end }) => start < 1 || end > FIELD_NUMBER_MAX + 1))
    invalid(`the ranges of ${type} must lie within 1 to ${FIELD_NUMBER_MAX}`);
  checkReservations(type, [
    ...reservedRange.map(({ start, end }): Span => [start, end - 1, 'a reserved range']),
    ...extensionRange.map(({ start, end }): Span => [start, end - 1, 'an extension range']),
  ]);
}

function checkField(field: DescField | DescExtension, isProto3: boolean): void {
  const { proto, number } = field;
  if (number >= 19_000 && number < 20_000)
    invalid(`${field} has a number from 19000 to 19999, which Protobuf reserves`);
  if (proto.options?.packed && !(proto.label === Label.REPEATED && isPackable(proto.type)))
    invalid(`${field} cannot be packed`);
  if (proto.jsonName === '__proto__') invalid(`${field} cannot have the JSON name __proto__`);
  if (isProto3 && proto.label === Label.REQUIRED) invalid(`${field} is required, which proto3 does not allow`);
  if (isProto3 && proto.type === Type.GROUP) invalid(`${field} is a group, which proto3 does not allow`);
  if (isProto3 && field.kind === 'field' && field.enum?.open === false)
    invalid(`${field} cannot use an enum of proto2`);
  if (!has(proto, 'defaultValue')) return;
  if (isProto3 || field.message || proto.label === Label.REPEATED) invalid(`${field} cannot have a default`);
  if (field.enum?.values.every(({ name }) => name !== proto.defaultValue))
    invalid(`the default of ${field} is not a value of ${field.enum}`);
}

export function isPackable(type: Type): boolean {
  return ![Type.STRING, Type.BYTES, Type.MESSAGE, Type.GROUP].includes(type);
}

function checkEnum(type: DescEnum): void {
  if (type.values.length === 0) invalid(`${type} has no values`);
  if (type.open && type.values[0]!.number !== 0) invalid(`the first value of ${type} must be 0 in proto3`);
  if (!type.proto.options?.allowAlias) checkDistinct(type.typeName, 'number', type.values, (value) => value.number);
  const ranges = type.proto.reservedRange.map(({ start, end }): Span => [start, end, 'a reserved range']);
  checkReservations(type, ranges);
}

function checkReservations(type: DescMessage | DescEnum, ranges: readonly Span[]): void {
  const members = type.kind === 'enum' ? type.values : type.fields;
  const reserved = new Set(type.proto.reservedName);
  for (const { name } of members) if (reserved.has(name)) invalid(`${type} uses the reserved name ${name}`);
  const numbers = new Map(members.map(({ number, name }): [number, Span] => [number, [number, number, name]]));
  const spans = [...ranges, ...numbers.values()].sort(([a], [b]) => a - b);
  for (const [index, [first, last, owner]] of spans.entries()) {
    const before = spans[index - 1];
    if (last < first) invalid(`in ${type.typeName}, ${owner} ends before it starts`);
    if (before && before[1] >= first)
      invalid(`in ${type.typeName}, ${before[2]} and ${owner} share the number ${first}`);
  }
}

function checkDistinct<Item extends { name: string }>(
  scope: string,
  what: string,
  items: readonly Item[],
  keyOf: (item: Item) => unknown,
): void {
  for (const [key, [first, second]] of Map.groupBy(items, keyOf))
    if (second) invalid(`in ${scope}, ${first!.name} and ${second.name} share the ${what} ${key}`);
}
