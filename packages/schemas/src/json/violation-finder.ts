// A validator for the keywords of draft 7 that zod writes. Like most validators, it ignores `format`. A library would
// add its size to every application, and generate source text.
import { getOrCreate, pushAll } from '@moldau/core';

export interface Violation {
  /** It contains no key of a map and no index, so it reveals nothing of the record. */
  readonly path: string;
  readonly keyword: string;
}

/** A JSON Schema without its booleans. */
interface Keywords extends Partial<Record<keyof typeof BOUNDS, number>> {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly not?: Node;
  readonly allOf?: readonly Node[];
  readonly anyOf?: readonly Node[];
  readonly oneOf?: readonly Node[];
  readonly items?: Node | Node[];
  readonly additionalItems?: Node;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Node>>;
  readonly patternProperties?: Readonly<Record<string, Node>>;
  readonly additionalProperties?: Node;
  readonly propertyNames?: Node;
  readonly definitions?: Readonly<Record<string, Node>>;
}

type Node = Keywords | boolean;

/** Each applies to the value of a number, or to the length of a string or an array. */
const BOUNDS = {
  minimum: ['number', (size, bound) => size >= bound],
  maximum: ['number', (size, bound) => size <= bound],
  exclusiveMinimum: ['number', (size, bound) => size > bound],
  exclusiveMaximum: ['number', (size, bound) => size < bound],
  multipleOf: ['number', isMultiple],
  minLength: ['string', (size, bound) => size >= bound],
  maxLength: ['string', (size, bound) => size <= bound],
  minItems: ['array', (size, bound) => size >= bound],
  maxItems: ['array', (size, bound) => size <= bound],
} as const satisfies Record<string, readonly [kind: string, isMet: (size: number, bound: number) => boolean]>;

/** Finds the fields of a record that its JSON Schema rejects. */
export class ViolationFinder {
  readonly #root: Keywords;
  readonly #patterns = new Map<string, RegExp>();

  constructor(root: object) {
    this.#root = root;
  }

  /** `shared` has the properties that the other sides of an intersection declare, which a path may name. */
  find(value: unknown, node: Node = this.#root, path = '', shared: readonly string[] = []): Violation[] {
    if (typeof node === 'boolean') return node ? [] : [{ path, keyword: 'additionalProperties' }];
    const kind = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
    const keyword = this.#failedKeyword(value, kind, node);
    const found: Violation[] = keyword === undefined ? [] : [{ path, keyword }];
    if (node.$ref !== undefined) pushAll(found, this.find(value, this.#target(node.$ref), path, shared));
    const declared = node.allOf ? shared.concat(this.#declaredBy(node)) : shared;
    for (const part of node.allOf ?? []) pushAll(found, this.find(value, part, path, declared));
    if (node.anyOf) pushAll(found, this.#inUnion(value, node.anyOf, path, 'anyOf', shared));
    if (node.oneOf) pushAll(found, this.#inUnion(value, node.oneOf, path, 'oneOf', shared));
    if (kind === 'array') return found.concat(this.#inItems(value as unknown[], node, path));
    return kind === 'object' ? found.concat(this.#inProperties(value as object, node, path, shared)) : found;
  }

  #declaredBy(node: Node): string[] {
    if (typeof node === 'boolean') return [];
    const { $ref, properties = {}, allOf = [], anyOf = [], oneOf = [] } = node;
    const parts = [...allOf, ...anyOf, ...oneOf, $ref === undefined || this.#target($ref)];
    return Object.keys(properties).concat(parts.flatMap((part) => this.#declaredBy(part)));
  }

  #failedKeyword(value: unknown, kind: string, node: Keywords): string | undefined {
    const types = typeof node.type === 'string' ? [node.type] : node.type;
    if (types && !types.includes(kind) && !(Number.isInteger(value) && types.includes('integer'))) return 'type';
    if (node.const !== undefined && node.const !== value) return 'const';
    if (node.enum?.includes(value) === false) return 'enum';
    if (node.not !== undefined && this.find(value, node.not).length === 0) return 'not';
    if (typeof value === 'string' && node.pattern !== undefined && !this.#matches(node.pattern, value))
      return 'pattern';
    for (const keyword in node) {
      const bound = BOUNDS[keyword as keyof typeof BOUNDS];
      if (bound?.[0] !== kind) continue;
      const size = typeof value === 'number' ? value : [...(value as Iterable<unknown>)].length;
      if (!bound[1](size, node[keyword as keyof typeof BOUNDS]!)) return keyword;
    }
    return undefined;
  }

  /** If no branch fits, it reports all those that have the value's type and discriminator. */
  #inUnion(
    value: unknown,
    branches: readonly Node[],
    path: string,
    keyword: string,
    shared: readonly string[],
  ): Violation[] {
    // Searching the other branches of a recursive union would take exponential time.
    const tagged = branches.filter((branch) => this.#hasTags(Object(value), branch));
    const results = tagged.map((branch) => this.find(value, branch, path, shared));
    const fitting = results.filter((found) => found.length === 0).length;
    if (fitting > 0) return fitting > 1 && keyword === 'oneOf' ? [{ path, keyword }] : [];
    const ofType = results.filter((found) => found.every((each) => each.path !== path || each.keyword !== 'type'));
    return ofType.length === 0 ? [{ path, keyword }] : ofType.flat();
  }

  #hasTags(value: Record<string, unknown>, branch: Node): boolean {
    if (typeof branch === 'boolean') return true;
    if (branch.$ref !== undefined) return this.#hasTags(value, this.#target(branch.$ref));
    return Object.entries((branch.properties ?? {}) as Record<string, Keywords>).every(
      ([name, field]) => field.const === undefined || !Object.hasOwn(value, name) || field.const === value[name],
    );
  }

  #inItems(value: readonly unknown[], { items = true, additionalItems = true }: Keywords, path: string): Violation[] {
    const [listed, rest] = Array.isArray(items) ? [items, additionalItems] : [[], items];
    return value.flatMap((item, index) =>
      this.find(item, listed[index] ?? rest, index < listed.length ? `${path}[${index}]` : `${path}[]`),
    );
  }

  #inProperties(value: object, node: Keywords, path: string, shared: readonly string[]): Violation[] {
    const { required = [], properties = {}, patternProperties = {}, additionalProperties = true, propertyNames } = node;
    const missing = required.filter((name) => !Object.hasOwn(value, name));
    const found = Object.entries(value).flatMap(([name, field]) => {
      const isDeclared = Object.hasOwn(properties, name);
      const parts = Object.entries(patternProperties).flatMap(([key, part]) => (this.#matches(key, name) ? part : []));
      if (isDeclared || parts.length === 0) parts.push(isDeclared ? properties[name]! : additionalProperties);
      const named = isDeclared || shared.includes(name) ? `${path}.${name}` : undefined;
      const inField = parts.flatMap((part) => this.find(field, part, named ?? `${path}.*`));
      return propertyNames ? inField.concat(this.find(name, propertyNames, named ?? `${path}.<key>`)) : inField;
    });
    return found.concat(missing.map((name) => ({ path: `${path}.${name}`, keyword: 'required' })));
  }

  #target(reference: string): Node {
    const name = reference.replace('#/definitions/', '').replaceAll('~1', '/').replaceAll('~0', '~');
    return reference === '#' ? this.#root : (this.#root.definitions?.[name] ?? true);
  }

  #matches(pattern: string, text: string): boolean {
    return getOrCreate(this.#patterns, pattern, () => compile(pattern)).test(text);
  }
}

/** JSON Schema prefers Unicode mode, in which some patterns are invalid. One that needs the flag `v` matches nothing. */
function compile(pattern: string): RegExp {
  for (const flags of ['u', ''])
    try {
      return new RegExp(pattern, flags);
    } catch {
      // The next flags may accept it.
    }
  return /(?!)/;
}

/** The rounding error of a quotient grows with its size. zod allows the same four units in the last place. */
function isMultiple(value: number, divisor: number): boolean {
  if (Number.isSafeInteger(value) && Number.isInteger(divisor)) return value % divisor === 0;
  const quotient = value / divisor;
  return Math.abs(quotient - Math.round(quotient)) < Math.max(1e-9, 4 * Number.EPSILON * Math.abs(quotient));
}
