import {
  ExactNumber,
  isNumber,
  isObject,
  type Json,
  type JsonNumber,
  type JsonObject,
  sortedText,
} from '../exact-json.ts';
import type { LookupKeys } from '../shapes.ts';
import type { AvroSchema, AvroType, Field, NamedType } from './avro-parser.ts';

/** Apache Avro keeps these attributes only on the kinds of type that define them. */
const TYPE_ATTRIBUTES = ['type', 'name', 'namespace', 'doc', 'aliases', 'fields', 'symbols', 'size', 'items', 'values'];
const FIELD_ATTRIBUTES = ['type', 'doc', 'aliases', 'order', 'default'];

/**
 * The key has what Apache Avro's model of a schema retains, because Java programs print their texts from that. The model
 * does not show whether a type is from a reference.
 */
export function avroLookupKeys({ root }: AvroSchema): LookupKeys {
  const key = sortedText([describeType(root), ...namedTypesOf(root).map(describeDefinition)], spellAsJava);
  return { stored: [key], wanted: [key] };
}

/** Returns the types in the order of their first use, which is where an inlined schema defines them. */
function namedTypesOf(root: AvroType): NamedType[] {
  const found = new Map<string, NamedType>();
  const visit = (type: AvroType): void => {
    if ('name' in type) {
      if (found.has(type.name)) return;
      found.set(type.name, type);
    }
    if (type.kind === 'record') for (const field of type.fields.values()) visit(field.type);
    else if (type.kind === 'union') for (const branch of type.branches) visit(branch);
    else if ('element' in type) visit(type.element);
  };
  visit(root);
  return [...found.values()];
}

function describeType(type: AvroType): Json {
  if ('name' in type) return type.name;
  if (type.kind === 'union') return type.branches.map(describeType);
  const element = 'element' in type ? describeType(type.element) : null;
  return { kind: type.kind, element, properties: without(type.attributes, TYPE_ATTRIBUTES) };
}

function describeDefinition(type: NamedType): Json {
  const { name, aliases, attributes } = type;
  const head = [attributes.type!, name, [...new Set(aliases)].sort(), docOf(attributes)];
  if (type.kind === 'enum') {
    const properties = without(attributes, [...TYPE_ATTRIBUTES, 'default']);
    return [...head, properties, attributes.symbols!, attributes.default ?? null];
  }
  const layout = type.kind === 'record' ? [...type.fields.values()].map(describeField) : attributes.size!;
  return [...head, without(attributes, TYPE_ATTRIBUTES), layout];
}

function describeField({ type, aliases, attributes }: Field): Json {
  const { order = 'ascending', default: value } = attributes;
  return [
    without(attributes, FIELD_ATTRIBUTES),
    describeType(type),
    aliases.toSorted(),
    docOf(attributes),
    typeof order === 'string' ? order.toLowerCase() : order,
    value === undefined ? [] : [rounded(value, type)],
  ];
}

/** Confluent's normalization rounds the default of a float. That of a union belongs to its first branch. */
function rounded(value: Json, type: AvroType): Json {
  if (type.kind === 'union') return type.branches[0] === undefined ? value : rounded(value, type.branches[0]);
  if (type.kind === 'float' && isNumber(value)) return Math.fround(Number(value));
  if (type.kind === 'double' && isNumber(value)) return Number(value);
  if (type.kind === 'array' && Array.isArray(value)) return value.map((item) => rounded(item, type.element));
  if (!isObject(value)) return value;
  const typeAt = (name: string) =>
    type.kind === 'map' ? type.element : type.kind === 'record' ? type.fields.get(name)?.type : undefined;
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, typeAt(name) ? rounded(item, typeAt(name)!) : item]),
  );
}

/** Java keeps all digits of an integer, and reads any other number as a double. */
function spellAsJava(number: JsonNumber): string {
  if (number instanceof ExactNumber && /^-?\d+$/.test(String(number))) return String(number);
  return Object.is(number, -0) ? '-0' : String(Number(number));
}

function docOf({ doc }: JsonObject): string {
  return typeof doc === 'string' ? doc : '';
}

function without(attributes: JsonObject, names: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(attributes).filter(([name]) => !names.includes(name)));
}
