import { getOrCreate } from '@moldau/core';
import { checkCycles } from '../check-cycles.ts';
import type { WorkBudget } from '../comparison.ts';
import { isNumber, isObject, isStrings, type Json, type JsonObject, shown, sortedText } from '../exact-json.ts';
import { invalid } from '../shapes.ts';
import { FIRST_DRAFT } from './drafts.ts';
import { mapSubschemas, type SchemaDocuments } from './schema-documents.ts';
import { ANY, enumOf, KINDS, type Kind, NEVER, type Rule, type SchemaNode } from './schema-node.ts';

const REFS = ['$ref', '$recursiveRef', '$dynamicRef'];
/** With these keywords, other subschemas take part in deciding what is unevaluated. */
const EVALUATORS = [...REFS, 'allOf', 'anyOf', 'oneOf', 'if', 'dependencies', 'dependentSchemas', 'contains'];
const CONSTRAINED_KINDS: readonly (readonly [keyword: RegExp, kind: Kind])[] = [
  [/imum$|^multipleOf$/, 'number'],
  [/Length$|^pattern$|^content/, 'string'],
  [/Items$/, 'array'],
  [/Properties$/, 'object'],
];

/**
 * Validators disagree about keywords that a schema's draft ignores: those of other drafts, and those beside a `$ref`
 * until draft 7. A reading is one of the two opinions, or, to check a value, the first without those beside a `$ref`.
 */
export type Reading = 'every keyword' | 'own draft' | 'lone $ref';

/** Turns subschemas into a graph of nodes. It uses a queue, because references can nest deeper than the stack. */
export class SchemaCompiler {
  dependsOnReading = false;
  hasDynamicRefs = false;
  readonly #documents: SchemaDocuments;
  readonly #reading: Reading;
  readonly #nodes = new Map<JsonObject, SchemaNode>();

  constructor(documents: SchemaDocuments, reading: Reading) {
    this.#documents = documents;
    this.#reading = reading;
  }

  compile(schemas: readonly Json[]): SchemaNode[] {
    const roots = schemas.map((schema) => this.#node(schema));
    for (const [schema, node] of this.#nodes) this.#fill(node, schema);
    checkCycles(this.#nodes.values(), appliedInPlace, (cycle) => {
      const { ref } = cycle.find((node) => node.ref !== undefined)!;
      return `the $ref ${shown(ref)} is part of a cycle that never enters a property or an item`;
    });
    return roots;
  }

  #node(schema: Json = true): SchemaNode {
    if (typeof schema === 'boolean') return schema ? ANY : NEVER;
    if (!isObject(schema)) invalid(`a JSON Schema must be an object or a boolean, not ${shown(schema)}`);
    if (!Object.keys(schema).some((keyword) => FIRST_DRAFT.has(keyword) || keyword === 'default')) return ANY;
    return getOrCreate(this.#nodes, schema, () => ({ hasDefault: 'default' in schema }));
  }

  #list(keyword: string, value: Json): SchemaNode[] {
    return Array.isArray(value) ? value.map((each) => this.#node(each)) : invalid(`"${keyword}" must be an array`);
  }

  #map(keyword: string, value: Json): Map<string, SchemaNode> {
    return new Map(entriesOf(keyword, value).map(([name, schema]) => [name, this.#node(schema)]));
  }

  #fill(node: SchemaNode, schema: JsonObject): void {
    const draft = this.#documents.draftAt(schema);
    const all = Object.entries(schema).filter(([keyword]) => FIRST_DRAFT.has(keyword));
    const isLone = draft <= 7 && '$ref' in schema;
    const own = all.filter(([keyword]) => {
      if (isLone) return keyword === '$ref';
      return keyword === 'dependencies' ? draft <= 7 : FIRST_DRAFT.get(keyword)! <= draft;
    });
    this.dependsOnReading ||= own.length < all.length;
    const entries = this.#reading === 'own draft' || (this.#reading === 'lone $ref' && isLone) ? own : all;
    const siblings = Object.fromEntries(entries);
    for (const [keyword, value] of entries) {
      const part = this.#combinator(keyword, value, schema) ??
        this.#structure(keyword, value, siblings, schema) ??
        assertion(keyword, value, siblings) ?? { rules: this.#rules(keyword, value, siblings) };
      if (part.allOf && node.allOf) part.allOf = [...node.allOf, ...part.allOf];
      if (part.bounds && node.bounds) part.bounds = [...node.bounds, ...part.bounds];
      if (part.rules && node.rules) part.rules = [...node.rules, ...part.rules];
      Object.assign(node, part);
    }
  }

  #combinator(keyword: string, value: Json, schema: JsonObject): SchemaNode | undefined {
    if (keyword === 'allOf' || keyword === 'anyOf' || keyword === 'oneOf')
      return { [keyword]: this.#list(keyword, value) };
    if (keyword === 'not') return this.#node(value) === ANY ? { allOf: [NEVER] } : { not: this.#node(value) };
    if (!REFS.includes(keyword)) return undefined;
    this.hasDynamicRefs ||= keyword !== '$ref' && !this.#documents.hasOneResource;
    return { ref: value, allOf: [this.#node(this.#documents.resolve(value, schema))] };
  }

  #structure(keyword: string, value: Json, siblings: JsonObject, schema: JsonObject): SchemaNode | undefined {
    const isOldTuple = Array.isArray(siblings.items);
    switch (keyword) {
      case 'properties':
        return { properties: this.#map(keyword, value) };
      case 'patternProperties':
        return { patterns: this.#map(keyword, value) };
      case 'additionalProperties':
        return { otherProperties: this.#node(value) };
      case 'propertyNames':
        return { propertyNames: this.#node(value) };
      case 'prefixItems':
        return isOldTuple
          ? { allOf: [{ prefixItems: this.#list(keyword, value) }] }
          : { prefixItems: this.#list(keyword, value) };
      case 'items':
        return isOldTuple ? { prefixItems: this.#list(keyword, value) } : { otherItems: this.#node(value) };
      case 'additionalItems':
        return isOldTuple ? { otherItems: this.#node(value) } : {};
      case 'unevaluatedItems':
      case 'unevaluatedProperties': {
        const [kind, rest] = [constrainedKind(keyword), this.#node(value)];
        const stronger = kind === 'object' ? 'additionalProperties' : isOldTuple ? 'additionalItems' : 'items';
        if (stronger in siblings || rest === ANY) return {};
        if (EVALUATORS.some((each) => each in siblings))
          return {
            rules: [
              { keyword, kind, value: value !== false, context: (budget) => this.#textWithTargets(schema, budget) },
            ],
          };
        return kind === 'object' ? { otherProperties: rest } : { otherItems: rest };
      }
      default:
        return undefined;
    }
  }

  #rules(keyword: string, value: Json, siblings: JsonObject): Rule[] {
    if (/^(?:then|else|m..Contains|nullable)$/.test(keyword) || (keyword === 'uniqueItems' && !value)) return [];
    if (keyword === 'if')
      return [
        { keyword, condition: this.#node(value), consequences: [this.#node(siblings.then), this.#node(siblings.else)] },
      ];
    if (keyword === 'contains') {
      const counts = [siblings.minContains ?? 1, siblings.maxContains ?? null];
      return [{ keyword, kind: 'array', value: counts, condition: this.#node(value) }];
    }
    if (!keyword.startsWith('dependen')) return [{ keyword, kind: constrainedKind(keyword), value }];
    return entriesOf(keyword, value).map(([name, needs]) => {
      const consequences = [isStrings(needs) ? { required: needs } : this.#node(needs)];
      return { keyword: 'dependencies', kind: 'object', value: name, consequences };
    });
  }

  /** Returns the validating keywords of a subschema and of everything that it uses, with numbers for subschemas. */
  #textWithTargets(schema: JsonObject, budget: WorkBudget): string {
    const reached = new Map<JsonObject, number>([[schema, 0]]);
    const numbered = (json: Json): Json => (isObject(json) ? getOrCreate(reached, json, () => reached.size) : json);
    const texts = reached.keys().map((each) => {
      const keywords = Object.keys(each)
        .filter((keyword) => FIRST_DRAFT.has(keyword))
        .sort();
      const values = keywords.map((keyword) =>
        REFS.includes(keyword)
          ? numbered(this.#documents.resolve(each[keyword]!, each))
          : mapSubschemas(keyword, each[keyword]!, numbered),
      );
      const text = sortedText([this.#documents.draftAt(each), keywords, values]);
      budget.spend(text.length >> 3);
      return text;
    });
    return [...texts].join();
  }
}

/** A keyword with a malformed value, which an imported schema may have, is left to become a rule. */
function assertion(keyword: string, value: Json, siblings: JsonObject): SchemaNode | undefined {
  if (keyword === 'const') return 'enum' in siblings ? { allOf: [enumOf([value])] } : enumOf([value]);
  if (keyword === 'enum' && Array.isArray(value)) return enumOf(value);
  if (keyword === 'required' && isStrings(value)) return { required: value };
  if (keyword === 'type') {
    const names = (Array.isArray(value) ? value : [value]).concat(siblings.nullable === true ? ['null'] : []);
    if (!names.every((name) => KINDS.includes(name as Kind))) return undefined;
    return { kinds: KINDS.filter((kind) => names.includes(kind) || (kind === 'integer' && names.includes('number'))) };
  }
  const kind = constrainedKind(keyword);
  if (kind === undefined || !/^(?:min|max|exclusive)/.test(keyword)) return undefined;
  // In draft 4, `exclusiveMinimum` is a flag for `minimum`.
  if (!isNumber(value)) return typeof value === 'boolean' ? {} : undefined;
  const name = keyword.replace('exclusiveM', 'm');
  const isExclusive = name !== keyword || (kind === 'number' && siblings[`exclusiveM${name.slice(1)}`] === true);
  return { bounds: [{ keyword: name, kind, sign: name.startsWith('min') ? 1 : -1, limit: value, isExclusive }] };
}

function constrainedKind(keyword: string): Kind | undefined {
  return CONSTRAINED_KINDS.find(([pattern]) => pattern.test(keyword))?.[1];
}

function entriesOf(keyword: string, value: Json): [string, Json][] {
  return isObject(value) ? Object.entries(value) : invalid(`"${keyword}" must be an object`);
}

function appliedInPlace({ allOf = [], anyOf = [], oneOf = [], not, rules = [] }: SchemaNode): SchemaNode[] {
  const ofRules = rules.flatMap(({ condition = ANY, consequences }) =>
    consequences ? [condition, ...consequences] : [],
  );
  return allOf.concat(anyOf, oneOf, not ?? [], ofRules);
}
