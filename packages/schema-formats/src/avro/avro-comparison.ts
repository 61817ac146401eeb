import { getOrCreate } from '@moldau/core';
import { Comparison, closest, under, underField } from '../comparison.ts';
import { shown } from '../exact-json.ts';
import type { ComparisonRules, Difference } from '../shapes.ts';
import { type AvroType, type Field, typeName } from './avro-parser.ts';
import { branchesOf, readerIndex } from './resolution.ts';

/** Applies the rules of schema resolution in Avro's specification. */
export class AvroComparison extends Comparison {
  readonly #protectsConsumers: boolean;
  readonly #indexes = new Map<AvroType, ReturnType<typeof readerIndex>>();

  constructor({ direction, policy }: ComparisonRules) {
    super(direction);
    this.#protectsConsumers = policy === 'CONSUMERS';
  }

  compare(writer: AvroType, reader: AvroType): Difference[] {
    return this.once(`${writer.id} ${reader.id}`, () => {
      const readersOf = getOrCreate(this.#indexes, reader, () => readerIndex(reader));
      const names = new Set(branchesOf(writer).flatMap((each) => ('name' in each ? each.name : [])));
      return branchesOf(writer).flatMap((written) => {
        const matches = readersOf(written);
        this.budget.spend(1 + matches.length);
        const candidates = matches.filter((read) => !this.#protectsConsumers || !isOtherBranch(written, read, names));
        const hasUnion = writer.kind === 'union' || reader.kind === 'union';
        const found = closest(candidates, (read) =>
          hasUnion ? this.compare(written, read) : this.#contents(written, read),
        );
        if (found !== undefined) return found;
        // A long union would make the sentence unreadable.
        if (branchesOf(writer).length + branchesOf(reader).length <= 4)
          return this.changed(typeName(writer), typeName(reader));
        return this.difference(`no longer allows ${typeName(written)}`, `now also allows ${typeName(written)}`);
      });
    });
  }

  #contents(writer: AvroType, reader: AvroType): Difference[] {
    if ('element' in writer && 'element' in reader)
      return under(writer.kind === 'array' ? '[]' : '.*', this.compare(writer.element, reader.element));
    if (writer.kind === 'record' && reader.kind === 'record')
      return [...reader.fields].flatMap(([name, field]) => underField(name, this.#field(writer.fields, name, field)));
    if (writer.kind === 'enum' && reader.kind === 'enum') {
      if (reader.symbols.has(reader.attributes.default as string)) return [];
      this.budget.spend(writer.symbols.size);
      const unknown = [...writer.symbols.keys()].filter((symbol) => !reader.symbols.has(symbol));
      return unknown.flatMap((symbol) => this.unknownValue(shown(symbol)));
    }
    if (writer.kind === 'fixed' && writer.attributes.size !== reader.attributes.size)
      return this.changed(shown(writer.attributes.size), shown(reader.attributes.size), 'size');
    if (this.#protectsConsumers && writer.kind === 'bytes' && reader.kind === 'string')
      return this.changed('bytes', 'string');
    const [written, read] = this.#protectsConsumers ? [writer, reader].map(logicalTypeOf) : [];
    return written && read && written !== read ? this.changed(written, read, 'logical type') : [];
  }

  #field(written: ReadonlyMap<string, Field>, name: string, field: Field): Difference[] {
    this.budget.spend(1 + field.aliases.length);
    const [source, second] = [...new Set([name, ...field.aliases])].filter((each) => written.has(each));
    if (second !== undefined)
      return this.difference(`matches both ${shown(source)} and ${shown(second)} by its aliases`);
    if (source !== undefined) return this.compare(written.get(source)!.type, field.type);
    if (!('default' in field.attributes))
      return this.difference('is new and has no default', 'was removed and had no default');
    // Only a reader's aliases apply.
    const renamed = this.#protectsConsumers && written.keys().find((each) => written.get(each)!.aliases.includes(name));
    return renamed
      ? this.difference(
          `was renamed from ${shown(renamed)} without an alias`,
          `was renamed to ${shown(renamed)}, so its default would be read`,
        )
      : [];
  }
}

/** Avro ignores namespaces, so a consumer would take this branch for another that the writer has too. */
function isOtherBranch(written: AvroType, read: AvroType, writtenNames: ReadonlySet<string>): boolean {
  if (!('name' in written && 'name' in read)) return false;
  return read.name !== written.name && writtenNames.has(read.name) && !read.aliases.includes(written.name);
}

function logicalTypeOf({ attributes: { logicalType, scale = 0 } }: AvroType): string | undefined {
  if (logicalType === undefined) return undefined;
  return logicalType === 'decimal' ? `"decimal" with scale ${shown(scale)}` : shown(logicalType);
}
