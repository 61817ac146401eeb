// Names the fields whose meaning can change although the comparison of two registered schemas finds no break.
import { isDeepStrictEqual } from 'node:util';
import { type AvroType, parseAvro } from '@moldau/schema-formats/avro';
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
  if (older.schemaType !== 'AVRO' || newer.schemaType !== 'AVRO') return [];
  const [before, after] = [defaultsOf(older), defaultsOf(newer)];
  return [...after.keys()].filter((path) => before.has(path) && !isDeepStrictEqual(before.get(path), after.get(path)));
}

function defaultsOf(source: SchemaSource): Map<string, unknown> {
  const [defaults, visited] = [new Map<string, unknown>(), new Set<AvroType>()];
  const visit = (type: AvroType, path: string): void => {
    if (visited.has(type)) return;
    visited.add(type);
    if (type.kind === 'union') for (const branch of type.branches) visit(branch, path);
    else if ('element' in type) visit(type.element, path + (type.kind === 'array' ? '[]' : '.*'));
    else if (type.kind === 'enum' && 'default' in type.attributes) defaults.set(type.name, type.attributes.default);
    else if (type.kind === 'record')
      for (const [name, field] of type.fields) {
        const own = path ? `${path}.${name}` : name;
        if ('default' in field.attributes) defaults.set(own, field.attributes.default);
        visit(field.type, own);
      }
  };
  visit(parseAvro(source).root, '');
  return defaults;
}
