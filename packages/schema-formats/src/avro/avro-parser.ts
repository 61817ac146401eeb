import { INT32_MAX } from '@moldau/core';
import {
  isObject,
  isStrings,
  type Json,
  type JsonDocument,
  type JsonObject,
  parseDocument,
  shown,
  sortedText,
} from '../exact-json.ts';
import { invalid, type SchemaSource } from '../shapes.ts';
import { stripComments } from './strip-comments.ts';

const PRIMITIVES = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'] as const;
const NAMED_KINDS: readonly unknown[] = ['record', 'error', 'enum', 'fixed'];

interface Definition {
  readonly id: number;
  readonly attributes: JsonObject;
}

export type NamedType = Definition & { readonly name: string; readonly aliases: readonly string[] } & (
    | { readonly kind: 'record'; readonly fields: Map<string, Field> }
    | { readonly kind: 'enum'; readonly symbols: ReadonlyMap<string, number> }
    | { readonly kind: 'fixed' }
  );

export type AvroType =
  | NamedType
  | (Definition & { readonly kind: (typeof PRIMITIVES)[number] })
  | (Definition & { readonly kind: 'array' | 'map'; readonly element: AvroType })
  | (Definition & { readonly kind: 'union'; readonly branches: readonly AvroType[] });

export interface Field {
  readonly type: AvroType;
  readonly aliases: readonly string[];
  readonly attributes: JsonObject;
}

export interface AvroSchema extends JsonDocument {
  readonly root: AvroType;
  /** The named types, without those of the references. */
  readonly defined: readonly NamedType[];
}

export function parseAvro({ schema, dependencies }: SchemaSource): AvroSchema {
  const document = parseDocument(stripComments(schema));
  const parser = new AvroParser(false);
  for (const { name, schema } of dependencies) parser.parse(parseDocument(stripComments(schema), name).json);
  return { ...document, ...parser.parse(document.json) };
}

/**
 * Parses a schema that is only used to decode, and may come from another registry. This registry's limits of size and depth do
 * not apply, and records, enums and fixed types may lack a name, as avsc writes them.
 */
export function parseForeignAvro({ schema, dependencies }: Pick<SchemaSource, 'schema' | 'dependencies'>): AvroType {
  const parser = new AvroParser(true);
  const withoutAliases = (name: string, value: Json) => (name === 'aliases' ? undefined : value); // Decoding needs none.
  for (const dependency of dependencies) parser.parse(JSON.parse(stripComments(dependency.schema), withoutAliases));
  return parser.parse(JSON.parse(stripComments(schema), withoutAliases)).root;
}

/** Parses the documents of one schema. A document may use the named types of the earlier ones. */
class AvroParser {
  readonly #allowsUnnamed: boolean;
  readonly #named = new Map<string, NamedType>();
  #defined = new Map<string, NamedType>();
  #nextId = 0;

  constructor(allowsUnnamed: boolean) {
    this.#allowsUnnamed = allowsUnnamed;
  }

  parse(json: Json): { root: AvroType; defined: NamedType[] } {
    this.#defined = new Map();
    return { root: this.#type(json, '', 'the schema'), defined: [...this.#defined.values()] };
  }

  #type(json: Json | undefined, namespace: string, place: string): AvroType {
    const [id, attributes] = [this.#nextId++, isObject(json) ? json : {}];
    if (Array.isArray(json)) {
      const branches = json.map((branch) => this.#type(branch, namespace, place));
      if (branches.some(({ kind }) => kind === 'union')) invalid(`${place} has a union directly inside a union`);
      distinct(branches.map(branchName), `the union in ${place}`);
      return { id, attributes, kind: 'union', branches };
    }
    const kind = isObject(json) ? json.type : json;
    if (typeof kind !== 'string') invalid(`${place} needs the name of a type, but has ${shown(kind)}`);
    if (isPrimitive(kind)) return { id, attributes, kind };
    if (isObject(json) && NAMED_KINDS.includes(kind)) return this.#define(json, namespace, place);
    if (isObject(json) && (kind === 'array' || kind === 'map')) {
      const key = kind === 'array' ? 'items' : 'values';
      if (json[key] === undefined) invalid(`the ${kind} in ${place} needs "${key}"`);
      return { id, attributes, kind, element: this.#type(json[key], namespace, place) };
    }
    const named = this.#named.get(fullName(kind, namespace)) ?? this.#named.get(kind);
    return named ?? invalid(`${place} has the unknown type ${shown(kind)}; define it first, or add a reference`);
  }

  #define(attributes: JsonObject, enclosing: string, place: string): NamedType {
    const { type: kind, symbols, size, fields } = attributes;
    const isUnnamed = this.#allowsUnnamed && attributes.name === undefined;
    if (typeof attributes.name !== 'string' && !isUnnamed) invalid(`the ${kind} in ${place} needs a "name"`);
    const qualified = definedName({ name: kind!, ...attributes }, enclosing);
    const [name, namespace] = [isUnnamed ? String(kind) : qualified, namespaceOf(qualified)];
    const what = `the ${kind} ${shown(name)}`;
    if (isPrimitive(name)) invalid(`${what} has the name of a primitive type`);
    if (this.#defined.has(name)) invalid(`${what} is defined twice`);
    const earlier = this.#named.get(name);
    const aliases = aliasesOf(attributes, what).map((alias) => fullName(alias, namespace));
    const common = { id: this.#nextId++, attributes, name, aliases };
    let type: NamedType;
    if (kind === 'enum') {
      if (!isStrings(symbols)) invalid(`${what} needs "symbols", an array of strings`);
      type = { ...common, kind, symbols: distinct(symbols, what) };
    } else if (kind === 'fixed') {
      if (typeof size !== 'number' || !Number.isInteger(size) || size < 0 || size > INT32_MAX)
        invalid(`${what} needs a "size" from 0 to ${INT32_MAX}`);
      type = { ...common, kind };
    } else type = { ...common, kind: 'record', fields: new Map() };
    if (!isUnnamed) {
      this.#named.set(name, type);
      this.#defined.set(name, type);
    }
    if (type.kind === 'record') this.#addFields(type.fields, fields, name, namespace);
    // Two references may each contain a copy of a type that they share.
    if (earlier !== undefined && layoutOf(earlier) !== layoutOf(type))
      invalid(`${what} has another definition in a reference`);
    return type;
  }

  #addFields(fields: Map<string, Field>, json: Json | undefined, record: string, namespace: string): void {
    if (!Array.isArray(json)) invalid(`the record ${shown(record)} needs "fields", an array`);
    for (const attributes of json) {
      if (!isObject(attributes) || typeof attributes.name !== 'string')
        invalid(`each field of ${shown(record)} needs a "name"`);
      const place = `the field ${shown(`${record}.${attributes.name}`)}`;
      if (fields.has(attributes.name)) invalid(`${place} is defined twice`);
      const type = this.#type(attributes.type, namespace, place);
      fields.set(attributes.name, { type, attributes, aliases: aliasesOf(attributes, place) });
    }
  }
}

function layoutOf(type: NamedType): string {
  if (type.kind === 'record') return sortedText([...type.fields].map(([name, field]) => [name, typeName(field.type)]));
  return sortedText(type.kind === 'enum' ? [...type.symbols.keys()] : type.attributes.size!);
}

export function branchName(type: AvroType): string {
  return 'name' in type ? type.name : type.kind;
}

export function typeName(type: AvroType): string {
  if (type.kind === 'union') return type.branches.map(typeName).join(' or ') || 'an empty union';
  if ('element' in type) return `${type.kind}<${typeName(type.element)}>`;
  return 'name' in type ? `${type.kind} ${JSON.stringify(type.name).slice(1, -1)}` : type.kind;
}

/** Gives the names and primitive types of a parsed schema their shortest spelling, as Java's serializers send it. */
export function shortestSpelling(json: Json, enclosing = ''): Json {
  if (Array.isArray(json)) return json.map((branch) => shortestSpelling(branch, enclosing));
  if (typeof json === 'string')
    return namespaceOf(json) === enclosing && !isPrimitive(shortName(json)) ? shortName(json) : json;
  const object = json as JsonObject;
  if (Object.keys(object).length === 1) return shortestSpelling(object.type!, enclosing);
  if (object.type === 'array') return { ...object, items: shortestSpelling(object.items!, enclosing) };
  if (object.type === 'map') return { ...object, values: shortestSpelling(object.values!, enclosing) };
  if (!NAMED_KINDS.includes(object.type)) return object;
  const name = definedName(object, enclosing);
  const namespace = namespaceOf(name);
  const { namespace: _, ...rest } = object;
  const named = { ...rest, name: shortName(name), ...(namespace !== enclosing && { namespace }) };
  if (object.type === 'enum' || object.type === 'fixed') return named;
  const fields = object.fields as JsonObject[];
  return { ...named, fields: fields.map((field) => ({ ...field, type: shortestSpelling(field.type!, namespace) })) };
}

/** Java also accepts the default of a float or a double as a string. */
export function isFloatText(json: Json): boolean {
  return typeof json === 'string' && /^(?:NaN|[+-]?(?:Infinity|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?))$/.test(json);
}

function isPrimitive(name: string): name is (typeof PRIMITIVES)[number] {
  return (PRIMITIVES as readonly string[]).includes(name);
}

function definedName({ name, namespace }: JsonObject, enclosing: string): string {
  return fullName(name as string, typeof namespace === 'string' ? namespace : enclosing);
}

function fullName(name: string, namespace: string): string {
  return (name.includes('.') ? name : `${namespace}.${name}`).replace(/^\./, '');
}

function namespaceOf(name: string): string {
  return name.slice(0, Math.max(0, name.lastIndexOf('.')));
}

export function shortName(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

function aliasesOf({ aliases = [] }: JsonObject, what: string): string[] {
  return isStrings(aliases) ? [...new Set(aliases)] : invalid(`the "aliases" of ${what} must be an array of strings`);
}

/** Returns the index of each name. */
function distinct(names: readonly string[], what: string): Map<string, number> {
  const seen = new Map<string, number>();
  for (const name of names)
    seen.set(name, seen.has(name) ? invalid(`${what} contains ${shown(name)} twice`) : seen.size);
  return seen;
}
