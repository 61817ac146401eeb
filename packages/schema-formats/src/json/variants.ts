import { getOrCreate } from '@moldau/core';
import { UndecidedError, type WorkBudget } from '../comparison.ts';
import { isObject, type Json, shown } from '../exact-json.ts';
import {
  ANY,
  type Bound,
  enumOf,
  KINDS,
  type Kind,
  kindOf,
  NEVER,
  type Rule,
  type SchemaNode,
  type Values,
} from './schema-node.ts';

/** The values that all of these nodes accept. */
export type Intersection = readonly SchemaNode[];

/** One way through a schema's unions. */
interface Choice {
  /** Only the nodes' own keywords count here, because their `allOf`, `anyOf`, `oneOf` and `not` are resolved. */
  readonly nodes: Intersection;
  /** A value must match none of these: the schemas under `not`, and the other branches of a `oneOf`. */
  readonly excluded: readonly SchemaNode[];
}

/** A choice with the merged keywords of its nodes. */
export interface Variant extends Choice {
  readonly kinds: readonly Kind[];
  readonly values: Values | undefined;
  readonly bounds: readonly Bound[];
  readonly rules: readonly Rule[];
  readonly required: ReadonlySet<string>;
  /** The names in `properties` and `required`. */
  readonly declared: ReadonlySet<string>;
}

/** A variant's values of one kind, or a single one. Each slice of a writer must fit one variant of the reader. */
export interface Slice {
  readonly variant: Variant;
  readonly kind: Kind;
  readonly value?: Json;
  readonly key?: string;
}

const NO_NAMES: ReadonlySet<string> = new Set();
const FINITE_KINDS: Partial<Record<Kind, Values>> = {
  null: enumOf([null]).values,
  boolean: enumOf([true, false]).values,
};

/** Multiplies out unions and intersections, within a budget. */
export class Variants {
  readonly #budget: WorkBudget;
  readonly #ids = new Map<SchemaNode, number>();
  readonly #choices = new Map<SchemaNode, Choice[]>();
  readonly #variants = new Map<string, Variant[]>();
  readonly #values = new Map<SchemaNode, Values | null>();
  readonly #patterns = new Map<string, RegExp>();

  constructor(budget: WorkBudget) {
    this.#budget = budget;
  }

  idOf(nodes: Intersection): string {
    return nodes.map((node) => getOrCreate(this.#ids, node, () => this.#ids.size)).join();
  }

  of(nodes: Intersection): Variant[] {
    return getOrCreate(this.#variants, this.idOf(nodes), () => {
      const choices = this.#product(nodes.map((node) => this.choicesOf(node)));
      return choices.map((choice) => this.#merge(choice)).filter(({ kinds }) => kinds.length > 0);
    });
  }

  slicesOf(variant: Variant): Slice[] {
    this.#budget.spend(variant.values?.size ?? variant.kinds.length);
    return variant.kinds.flatMap((kind): Slice[] => {
      const values = variant.values ?? FINITE_KINDS[kind];
      if (values === undefined) return [{ variant, kind }];
      const ofKind = [...values].filter(([, value]) => kindOf(value) === kind);
      return ofKind.map(([key, value]) => ({ variant: this.narrowed(variant, structureOf(value)), kind, key, value }));
    });
  }

  narrowed(variant: Variant, node: SchemaNode): Variant {
    return node === ANY ? variant : this.#merge({ nodes: [...variant.nodes, node], excluded: variant.excluded });
  }

  /** Returns what applies to a property's value. */
  property({ nodes }: Choice, name: string): Intersection {
    const found = new Set<SchemaNode>();
    this.#budget.spend(1 + (nodes.length >> 3));
    for (const { properties, patterns = [], otherProperties = ANY } of nodes) {
      const own = properties?.has(name) ? [properties.get(name)!] : [];
      for (const [pattern, node] of patterns) if (this.matches(pattern, name)) own.push(node);
      for (const node of own.length > 0 ? own : [otherProperties]) if (node !== ANY) found.add(node);
    }
    return [...found];
  }

  item({ nodes }: Choice, index: number): Intersection {
    this.#budget.spend(nodes.length);
    return nodes.flatMap((node) => node.prefixItems?.[index] ?? node.otherItems ?? []);
  }

  matches(pattern: string, text: string): boolean {
    this.#budget.spend(1);
    return getOrCreate(this.#patterns, pattern, () => compilePattern(pattern)).test(text);
  }

  /** Returns the properties that every variant requires and limits to listed values. */
  discriminators(variants: readonly Variant[]): string[] {
    return [...(variants[0]?.required ?? [])].filter((name) =>
      variants.every((variant) => variant.required.has(name) && this.tags(variant, name) !== undefined),
    );
  }

  /** Returns a list that includes every value of a property, if the schema has one. */
  tags(variant: Variant, name: string): Values | undefined {
    const tags = this.#common(variant.nodes.map((node) => this.#valuesOf(node.properties?.get(name) ?? ANY)));
    this.#budget.spend(1 + (tags?.size ?? 0));
    return tags;
  }

  choicesOf(node: SchemaNode): Choice[] {
    return getOrCreate(this.#choices, node, () => {
      const factors: Choice[][] = [[{ nodes: [node], excluded: node.not ? [node.not] : [] }]];
      for (const part of node.allOf ?? []) factors.push(this.choicesOf(part));
      if (node.anyOf) factors.push(node.anyOf.flatMap((branch) => this.#branch(branch, [])));
      if (node.oneOf) {
        const rivals = this.#areDistinct(node.oneOf) ? [] : node.oneOf;
        factors.push(node.oneOf.flatMap((branch, index) => this.#branch(branch, rivals.toSpliced(index, 1))));
      }
      return this.#product(factors);
    });
  }

  #branch(node: SchemaNode, excluded: readonly SchemaNode[]): Choice[] {
    return this.#product([this.choicesOf(node), [{ nodes: [], excluded }]]);
  }

  #product(factors: readonly Choice[][]): Choice[] {
    if (factors.length <= 1) return factors[0] ?? [{ nodes: [ANY], excluded: [] }];
    const middle = factors.length >> 1;
    const [left, right] = [this.#product(factors.slice(0, middle)), this.#product(factors.slice(middle))];
    return left.flatMap((a) =>
      right.map((b) => {
        const [nodes, excluded] = [a.nodes.concat(b.nodes), a.excluded.concat(b.excluded)];
        this.#budget.spend(1 + nodes.length + (excluded.length >> 2));
        return { nodes: [...new Set(nodes)], excluded: [...new Set(excluded)] };
      }),
    );
  }

  /** Recognizes in linear time that the branches of an enumeration or of a discriminated union cannot overlap. */
  #areDistinct(branches: readonly SchemaNode[]): boolean {
    const variants = branches.flatMap((branch) => this.of([branch]));
    this.#budget.spend(variants.length);
    const differ = (lists: Values[]): boolean => {
      const keys = lists.flatMap((values) => [...values.keys()]);
      return new Set(keys).size === keys.length;
    };
    if (variants.every(({ values }) => values)) return differ(variants.map(({ values }) => values!));
    if (variants.some(({ kinds }) => kinds.join() !== 'object')) return false;
    return this.discriminators(variants).some((name) => differ(variants.map((variant) => this.tags(variant, name)!)));
  }

  /** Does not use `choicesOf`, because a property may refer to the union whose choices are being listed. */
  #valuesOf(node: SchemaNode): Values | null {
    return getOrCreate(this.#values, node, () => {
      const branches = (node.anyOf ?? node.oneOf)?.map((branch) => this.#valuesOf(branch));
      for (const values of branches ?? []) this.#budget.spend(values?.size ?? 1);
      const united = branches?.every((each) => each !== null) ? new Map(branches.flatMap((each) => [...each])) : null;
      return this.#common([node.values, united, ...(node.allOf ?? []).map((part) => this.#valuesOf(part))]) ?? null;
    });
  }

  #common(lists: readonly (Values | null | undefined)[]): Values | undefined {
    const [first, ...others] = lists.filter((values) => !!values);
    if (first === undefined || others.length === 0) return first;
    this.#budget.spend(first.size * others.length);
    return new Map([...first].filter(([key]) => others.every((values) => values.has(key))));
  }

  #merge({ nodes, excluded }: Choice): Variant {
    const values = this.#common(nodes.map((node) => node.values));
    const listed = values && new Set(values.values().map(kindOf));
    let kinds: readonly Kind[] = listed ? KINDS.filter((kind) => listed.has(kind)) : KINDS;
    let [required, declared] = [NO_NAMES, NO_NAMES];
    let bounds: Bound[] = [];
    let rules: Rule[] = [];
    for (const node of nodes) {
      if (node.kinds) kinds = kinds.filter((kind) => node.kinds!.includes(kind));
      if (node.bounds) bounds = bounds.concat(node.bounds);
      if (node.rules) rules = rules.concat(node.rules);
    }
    if (kinds.includes('object')) {
      required = new Set(nodes.flatMap((node) => node.required ?? []));
      declared = new Set([...nodes.flatMap((node) => [...(node.properties?.keys() ?? [])]), ...required]);
    }
    this.#budget.spend(nodes.length + declared.size + rules.length + (values?.size ?? 0));
    return { nodes, excluded, kinds, values, bounds, rules, required, declared };
  }
}

/** Describes the contents of a constant array or object. */
function structureOf(value: Json): SchemaNode {
  if (Array.isArray(value)) return { prefixItems: value.map((item) => enumOf([item])), otherItems: NEVER };
  if (!isObject(value)) return ANY;
  const properties = new Map(Object.entries(value).map(([name, each]) => [name, enumOf([each])]));
  return { properties, required: Object.keys(value), otherProperties: NEVER };
}

export function compilePattern(pattern: string, flags = 'u'): RegExp {
  try {
    return new RegExp(pattern, flags);
  } catch {
    // Without the flag, JavaScript accepts an escape such as `\_`, but misreads Java's `\A` or `\p{Alpha}`.
    if (flags !== '' && !/\\[AGHPQRZhpz]/.test(pattern)) return compilePattern(pattern, '');
    throw new UndecidedError(`the pattern ${shown(pattern)} is not a regular expression of JavaScript`);
  }
}
