// Names the fields whose meaning can change although the comparison of two registered schemas finds no break.
import { isDeepStrictEqual } from 'node:util';
import { type AvroType, branchesOf, branchName, type Field, parseAvro, readerIndex } from '@moldau/schema-formats/avro';
import { changedProtobufDefaults, Linker } from '@moldau/schema-formats/protobuf';
import type { SchemaSource } from '@moldau/schema-formats/shapes';
import type { LocalSchema } from '@moldau/schemas/internal';

/** Returns the notices for a JSON schema. A registered version does not show what an older zod schema had. */
export function uncheckedInJson(local: LocalSchema, subject: string, hasOlderVersions: boolean): string[] {
  const schema = JSON.parse(local.schema);
  const untyped = untypedIn(schema, 'the whole').map(
    (name) => `${name} of ${subject}, whose JSON Schema allows any value`,
  );
  const hidden = (local.hidden ?? []).map(
    ({ path, constructs }) => `${path || 'the whole'} of ${subject}, which has ${constructs.join(' and ')}`,
  );
  const fields = [...new Set(leavesOf(schema, schema, '', new Set()))].map(
    (path) => path.replace(/^\./, '') || 'the whole',
  );
  const removed = `the fallbacks, defaults, transforms and refinements that older schemas of ${subject} may have had at ${fields.join(', ')}`;
  return [...untyped, ...hidden, ...(hasOlderVersions ? [removed] : [])];
}

/** Names the properties without a type. A library also writes them so if it cannot convert their type. */
function untypedIn(schema: unknown, name: string): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  if (Object.keys(schema).every((keyword) => ['$schema', 'title', 'description'].includes(keyword))) return [name];
  const { properties, definitions, $defs, items, anyOf, oneOf, propertyNames, additionalProperties } = Object(schema);
  return [
    ...Object.entries({ ...definitions, ...$defs, ...properties }).flatMap(([key, part]) => untypedIn(part, key)),
    ...[items, anyOf, oneOf, propertyNames && additionalProperties].flat().flatMap((part) => untypedIn(part, name)),
  ];
}

/** Returns the paths of the innermost fields. A definition is expanded only at its first use. */
function leavesOf(schema: unknown, root: unknown, path: string, expanded: Set<string>): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { $ref, properties, patternProperties, additionalProperties, items, additionalItems, anyOf, oneOf, allOf } =
    Object(schema);
  const under = (step: string, parts: unknown[]) =>
    parts.flat().flatMap((part) => leavesOf(part, root, path + step, expanded));
  const steps =
    typeof $ref === 'string' && $ref.startsWith('#/') && !expanded.has($ref) ? $ref.split('/').slice(1) : [];
  expanded.add($ref);
  const target = steps.length > 0 && steps.reduce((node, step) => Object(node)[step], root);
  const leaves = [
    ...under('', [target, anyOf, oneOf, allOf]),
    ...Object.entries(properties ?? {}).flatMap(([name, part]) => under(`.${name}`, [part])),
    ...under('.*', [additionalProperties, Object.values(patternProperties ?? {})]),
    ...(Array.isArray(items) ? items.flatMap((part, index) => under(`[${index}]`, [part])) : under('[]', [items])),
    ...under('[]', [additionalItems]),
  ];
  return leaves.length > 0 ? leaves : [path];
}

/** Returns the paths of the fields and Avro enums whose default has changed. It applies to the data that lacks them. */
export function changedDefaults(older: SchemaSource, newer: SchemaSource): string[] {
  if (older.schemaType === 'PROTOBUF' && newer.schemaType === 'PROTOBUF') {
    const [before, after] = [older, newer].map(({ schema, dependencies }) => new Linker(dependencies).link(schema));
    return changedProtobufDefaults(before!.file, after!.file);
  }
  const changed = avroPairs(older, newer).flatMap(({ path, before, after }) => {
    const defaults = [before, after].map(({ attributes }) => attributes.default);
    if (defaults.includes(undefined) || isDeepStrictEqual(defaults[0], defaults[1])) return [];
    return 'kind' in after ? (after.kind === 'enum' ? [after.name] : []) : [path];
  });
  return [...new Set(changed)];
}

/** Returns the paths at which an Avro logical type or a decimal's precision differs. Schema resolution ignores both. */
export function changedLogicalTypes(older: SchemaSource, newer: SchemaSource): string[] {
  const meaningOf = ({ attributes: { logicalType, precision } }: AvroType | Field): unknown =>
    logicalType === 'decimal' ? [logicalType, precision] : logicalType;
  const changed = avroPairs(older, newer).filter(
    ({ before, after }) => 'kind' in after && !isDeepStrictEqual(meaningOf(before), meaningOf(after)),
  );
  return [...new Set(changed.map(({ path }) => path || 'the whole'))];
}

/** Two fields or two types of which one reads the data of the other. */
interface AvroPair {
  readonly path: string;
  readonly before: AvroType | Field;
  readonly after: AvroType | Field;
}

/** The fields of a record are listed only at its first use. Other formats have no pairs. */
function avroPairs(older: SchemaSource, newer: SchemaSource): AvroPair[] {
  if (older.schemaType !== 'AVRO' || newer.schemaType !== 'AVRO') return [];
  const [pairs, visited]: [AvroPair[], Set<string>] = [[], new Set()];
  const visit = (olderType: AvroType, newerType: AvroType, path: string): void => {
    const forward = resolvedBranches(newerType, olderType).map(([after, before]) => [before, after] as const);
    for (const [before, after] of [...resolvedBranches(olderType, newerType), ...forward]) {
      pairs.push({ path, before, after });
      if (visited.has(`${before.id} ${after.id}`)) continue;
      visited.add(`${before.id} ${after.id}`);
      if ('element' in before && 'element' in after)
        visit(before.element, after.element, path + (after.kind === 'array' ? '[]' : '.*'));
      if (before.kind !== 'record' || after.kind !== 'record') continue;
      for (const [name, field] of after.fields) {
        const source = [name, ...field.aliases].map((each) => before.fields.get(each)).find(Boolean);
        if (source === undefined) continue;
        const own = path ? `${path}.${name}` : name;
        pairs.push({ path: own, before: source, after: field });
        visit(source.type, field.type, own);
      }
    }
  };
  visit(parseAvro(older).root, parseAvro(newer).root, '');
  return pairs;
}

/** Returns each branch of the writer with the branch that reads it. */
function resolvedBranches(writer: AvroType, reader: AvroType): (readonly [written: AvroType, read: AvroType])[] {
  const readersOf = readerIndex(reader);
  return branchesOf(writer).flatMap((written) => {
    const candidates = readersOf(written);
    const read = candidates.find((each) => branchName(each) === branchName(written)) ?? candidates[0];
    return read ? [[written, read] as const] : [];
  });
}
