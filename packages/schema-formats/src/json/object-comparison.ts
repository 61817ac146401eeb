import { pushAll } from '@moldau/core';
import { type Comparison, closest, under, underField } from '../comparison.ts';
import type { ComparisonRules, Difference } from '../shapes.ts';
import { ANY, enumOf, NEVER, type SchemaNode } from './schema-node.ts';
import type { Intersection, Variant, Variants } from './variants.ts';

const STRING: SchemaNode = { kinds: ['string'] };

type Compare = (writer: Intersection, reader: Intersection) => Difference[];

/** Compares the properties of two objects, which is where the policies differ. */
export class ObjectComparison {
  readonly #comparison: Comparison;
  readonly #variants: Variants;
  readonly #policy: ComparisonRules['policy'];
  readonly #compare: Compare;

  constructor(comparison: Comparison, variants: Variants, policy: ComparisonRules['policy'], compare: Compare) {
    this.#comparison = comparison;
    this.#variants = variants;
    this.#policy = policy;
    this.#compare = compare;
  }

  compare(writer: Variant, reader: Variant): Difference[] {
    const found: Difference[] = [];
    for (const name of reader.declared.union(writer.declared))
      pushAll(found, underField(name, [...this.#presence(writer, reader, name), ...this.#value(writer, reader, name)]));
    for (const node of reader.nodes) {
      for (const [pattern, read] of node.patterns ?? []) pushAll(found, this.#undeclared(writer, node, read, pattern));
      if (node.otherProperties) pushAll(found, this.#undeclared(writer, node, node.otherProperties));
      if (node.propertyNames) pushAll(found, under('.<key>', this.#names(writer, node.propertyNames)));
    }
    return found;
  }

  /** Returns what the writer may put into a property. */
  written(writer: Variant, name: string): Intersection {
    const nodes = this.#variants.property(writer, name);
    if (writer.declared.has(name) || !this.#writesOnlyDeclared(writer)) return nodes;
    const patterns = writer.nodes.flatMap((node) => [...(node.patterns?.keys() ?? [])]);
    return patterns.some((pattern) => this.#variants.matches(pattern, name)) ? nodes : [NEVER];
  }

  /** An object without `properties`, or with a type for further ones, is a map whose writer may use any name. */
  #writesOnlyDeclared({ nodes, rules }: Variant): boolean {
    return (
      this.#policy !== 'STRICT' &&
      nodes.some((node) => node.properties) &&
      nodes.every(({ otherProperties = ANY }) => otherProperties === ANY || otherProperties === NEVER) &&
      // A subschema such as `then` may declare further properties.
      !rules.some(({ keyword, value, consequences }) => consequences || (keyword === 'unevaluatedProperties' && value))
    );
  }

  #presence(writer: Variant, reader: Variant, name: string): Difference[] {
    if (!reader.required.has(name) || writer.required.has(name)) return [];
    if (writer.declared.has(name)) return this.#comparison.difference('is now required', 'is no longer required');
    if (this.#policy === 'LENIENT' && this.#variants.property(reader, name).some((node) => node.hasDefault)) return [];
    return this.#comparison.difference('is new and required', 'was removed');
  }

  #value(writer: Variant, reader: Variant, name: string): Difference[] {
    const [written, read] = [this.written(writer, name), this.#variants.property(reader, name)];
    const isUnknown = !reader.declared.has(name) && read.includes(NEVER);
    const isUntyped = !writer.declared.has(name) && written.length === 0;
    if (this.#policy === 'LENIENT' && (isUnknown || isUntyped)) return [];
    const found = this.#compare(written, read);
    if (found.length === 0) return found;
    if (isUnknown)
      return this.#comparison.difference(
        'was removed, and the newer schema rejects unknown properties',
        'is new, and the older schema rejects unknown properties',
      );
    if (!isUntyped) return found;
    return this.#comparison.difference(
      'is new, and the older schema allows any value under that name',
      'was removed, and the newer schema allows any value under that name',
    );
  }

  /** Compares the properties that neither side names: those that match the reader's pattern, or else none of them. */
  #undeclared(writer: Variant, reader: SchemaNode, read: SchemaNode, pattern?: string): Difference[] {
    if (read === ANY || (this.#policy === 'LENIENT' && read === NEVER)) return [];
    const byPatterns = ({ patterns = new Map() }: SchemaNode): SchemaNode[] => {
      this.#comparison.budget.spend(1 + patterns.size);
      return [...patterns].flatMap(([own, node]) => (pattern === undefined && reader.patterns?.has(own) ? [] : node));
    };
    // Each list covers all that the writer may put there, so one compatible list suffices.
    let lists = writer.nodes.map((node) => {
      const same = pattern === undefined ? undefined : node.patterns?.get(pattern);
      if (same !== undefined) return [same];
      return [...(this.#policy === 'LENIENT' ? [] : byPatterns(node)), node.otherProperties ?? ANY];
    });
    // A codec also writes the properties that its schema does not declare, and a closed reader rejects any of them.
    if (this.#writesOnlyDeclared(writer) && read !== NEVER) lists.unshift(writer.nodes.flatMap(byPatterns));
    const typed = lists.filter((list) => !list.includes(ANY));
    if (typed.length > 0 || this.#policy === 'LENIENT') lists = typed;
    const found = closest(lists, (list) => list.flatMap((node) => this.#compare([node], [read]))) ?? [];
    if (found.length === 0 || read !== NEVER) return under('.*', found);
    return this.#comparison.difference('no longer allows unknown properties', 'now allows unknown properties');
  }

  #names(writer: Variant, read: SchemaNode): Difference[] {
    const written = [STRING, ...writer.nodes.flatMap((node) => node.propertyNames ?? [])];
    const found = this.#compare(written, [read]);
    const isClosed = this.#writesOnlyDeclared(writer) || writer.nodes.some((node) => node.otherProperties === NEVER);
    if (found.length === 0 || !isClosed || writer.nodes.some((node) => node.patterns)) return found;
    return this.#compare([enumOf([...writer.declared]), ...written], [read]);
  }
}
