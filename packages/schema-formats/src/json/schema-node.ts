import type { WorkBudget } from '../comparison.ts';
import { isInteger, isNumber, type Json, type JsonNumber, keyOf } from '../exact-json.ts';

/** Each value has one kind, so the kind `number` excludes the integers. */
export const KINDS = ['string', 'number', 'integer', 'boolean', 'object', 'array', 'null'] as const;
export type Kind = (typeof KINDS)[number];

/** Values by their `keyOf`. */
export type Values = ReadonlyMap<string, Json>;

/** A limit on a number, or on the size of a string, an array or an object. */
export interface Bound {
  readonly keyword: string;
  readonly kind: Kind;
  /** 1 for a lower bound, and -1 for an upper one. */
  readonly sign: number;
  readonly limit: JsonNumber;
  readonly isExclusive: boolean;
}

/** A constraint that a reader may have only if the writer has it too. */
export interface Rule {
  readonly keyword: string;
  /** Without a kind, the rule applies to all values. */
  readonly kind?: Kind | undefined;
  readonly value?: Json;
  /** For a rule that depends on its surroundings: their text, which must be the same. */
  readonly context?: (budget: WorkBudget) => string;
  /** A subschema that must accept the same values. */
  readonly condition?: SchemaNode;
  /** Subschemas that may accept more in the reader. */
  readonly consequences?: readonly SchemaNode[];
}

/** A subschema, in the same terms for every draft. */
export interface SchemaNode {
  kinds?: readonly Kind[];
  values?: Values;
  bounds?: Bound[];
  rules?: Rule[];
  properties?: ReadonlyMap<string, SchemaNode>;
  patterns?: ReadonlyMap<string, SchemaNode>;
  otherProperties?: SchemaNode;
  propertyNames?: SchemaNode;
  required?: readonly string[];
  prefixItems?: readonly SchemaNode[];
  otherItems?: SchemaNode;
  /** Includes the target of `$ref`. */
  allOf?: readonly SchemaNode[];
  anyOf?: readonly SchemaNode[];
  oneOf?: readonly SchemaNode[];
  not?: SchemaNode;
  ref?: Json;
  hasDefault?: boolean;
}

export const ANY: SchemaNode = {};
export const NEVER: SchemaNode = { kinds: [] };

export function kindOf(value: Json): Kind {
  if (isNumber(value)) return isInteger(value) ? 'integer' : 'number';
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : (typeof value as Kind);
}

export function appliesTo(constraint: Bound | Rule, kind: Kind): boolean {
  return constraint.kind === undefined || constraint.kind === (kind === 'integer' ? 'number' : kind);
}

export function enumOf(values: readonly Json[]): { values: Values } {
  return { values: new Map(values.map((value) => [keyOf(value), value])) };
}
