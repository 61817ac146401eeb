// Checks a value against a schema of any draft. It walks the compiled nodes, because a validator such as ajv would turn a
// registry's schema into source text. It ignores `format`, and an `unevaluated…` keyword that depends on other subschemas.
import {
  compareNumbers,
  isExactMultiple,
  isNumber,
  isObject,
  type Json,
  keyOf,
  parseDocument,
  parseExactly,
  shown,
} from '../exact-json.ts';
import type { SchemaSource } from '../shapes.ts';
import { SchemaCompiler } from './schema-compiler.ts';
import { SchemaDocuments } from './schema-documents.ts';
import { ANY, appliesTo, type Bound, kindOf, type Rule, type SchemaNode } from './schema-node.ts';
import { compilePattern } from './variants.ts';

/** It never quotes the value. */
export interface Violation {
  readonly path: readonly string[];
  readonly reason: string;
}

/** Counts the `unevaluated…` keywords that were ignored. */
let ignored = 0;

/** Returns a function that finds the first violation in JSON text. Throws for an invalid schema. */
export function valueChecker({ schema, dependencies }: SchemaSource): (text: string) => Violation | undefined {
  const { json } = parseDocument(schema);
  const references = dependencies.map(({ name, schema: text }) => ({ name, ...parseDocument(text, name) }));
  const [root] = new SchemaCompiler(new SchemaDocuments(json, references), 'lone $ref').compile([json]);
  return (text) => violationOf(parseExactly(text), root!, []);
}

function violationOf(value: Json, node: SchemaNode, path: readonly string[]): Violation | undefined {
  const reason = ownReason(value, node);
  if (reason !== undefined) return { path, reason };
  const kind = kindOf(value);
  const consequences = node.rules?.flatMap((rule) => (appliesTo(rule, kind) ? consequenceOf(rule, value) : [])) ?? [];
  for (const part of [...(node.allOf ?? []), ...consequences]) {
    const found = violationOf(value, part, path);
    if (found !== undefined) return found;
  }
  for (const [name, member] of kind === 'object' || kind === 'array' ? Object.entries(value!) : [])
    for (const part of kind === 'array' ? [node.prefixItems?.[+name] ?? node.otherItems] : nodesOf(name, node)) {
      const found = part && violationOf(member, part, [...path, name]);
      if (found !== undefined) return found;
    }
  return undefined;
}

/** Returns undefined if that depends on an ignored keyword, which must never be the reason for a rejection. */
function fits(value: Json, node: SchemaNode): boolean | undefined {
  const before = ignored;
  return violationOf(value, node, []) === undefined && (ignored === before || undefined);
}

function ownReason(value: Json, node: SchemaNode): string | undefined {
  const kind = kindOf(value);
  if (node.kinds?.length === 0) return 'the schema allows no value here';
  if (node.kinds?.includes(kind) === false) return `expected ${node.kinds.join(' or ')}`;
  if (node.values?.has(keyOf(value)) === false) return `expected one of ${shown([...node.values.values()])}`;
  const bound = node.bounds?.find((each) => appliesTo(each, kind) && !isWithin(value, each));
  if (bound) return `it violates "${bound.keyword}": ${bound.limit}${bound.isExclusive ? ' (exclusive)' : ''}`;
  const rule = node.rules?.find((each) => appliesTo(each, kind) && !obeys(value, each));
  if (rule) return `it violates "${rule.keyword}": ${shown(rule.value)}`;
  if (isObject(value)) {
    const missing = node.required?.find((name) => !Object.hasOwn(value, name));
    if (missing !== undefined) return `the field ${shown(missing)} is missing`;
    if (Object.keys(value).some((name) => fits(name, node.propertyNames ?? ANY) === false))
      return 'it violates "propertyNames"';
  }
  if (node.anyOf?.every((branch) => fits(value, branch) === false)) return 'it fits no branch of "anyOf"';
  const branches = node.oneOf?.map((branch) => fits(value, branch)) ?? [true];
  if (!mayCount(branches, 1, 1)) return `it fits ${branches.filter(Boolean).length} branches of "oneOf"`;
  return node.not && fits(value, node.not) ? 'it violates "not"' : undefined;
}

/** Whether the number of fitting values or branches may be in this range. */
function mayCount(results: readonly (boolean | undefined)[], min: number, max: number): boolean {
  return results.filter((each) => each !== false).length >= min && results.filter(Boolean).length <= max;
}

function isWithin(value: Json, { sign, limit, isExclusive }: Bound): boolean {
  const size = isNumber(value) ? value : (typeof value === 'string' ? [...value] : Object.keys(value!)).length;
  const margin = sign * compareNumbers(size, limit);
  return margin > 0 || (margin === 0 && !isExclusive);
}

function obeys(value: Json, { keyword, value: given, condition, context }: Rule): boolean {
  if (context !== undefined) ignored++;
  if (keyword === 'pattern') return compilePattern(String(given)).test(value as string);
  if (keyword === 'multipleOf') return !isNumber(given) || !isNumber(value) || isExactMultiple(value, given);
  if (!Array.isArray(value)) return true;
  if (keyword === 'uniqueItems') return new Set(value.map(keyOf)).size === value.length;
  if (keyword !== 'contains') return true;
  const [min, max] = given as [number, number | null];
  const results = value.map((item) => fits(item, condition!));
  return mayCount(results, min, max ?? value.length);
}

/** The subschema that `if` or a dependency adds. */
function consequenceOf({ value: name, condition, consequences }: Rule, value: Json): readonly SchemaNode[] {
  if (consequences === undefined) return [];
  if (condition === undefined) return Object.hasOwn(value as object, name as string) ? consequences : [];
  const holds = fits(value, condition);
  return holds === undefined ? [] : [consequences[holds ? 0 : 1]!];
}

function nodesOf(name: string, { properties, patterns, otherProperties }: SchemaNode): (SchemaNode | undefined)[] {
  const matching = [...(patterns ?? [])].flatMap(([pattern, node]) => (compilePattern(pattern).test(name) ? node : []));
  return [properties?.get(name) ?? (matching.length === 0 ? otherProperties : undefined), ...matching];
}
