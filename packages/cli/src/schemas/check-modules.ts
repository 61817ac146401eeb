// The part that `moldau schemas check` and `push` share.
import { counted, getOrCreate, mapConcurrently } from '@moldau/core';
import { InvalidSchemaError } from '@moldau/schema-formats/shapes';
import { localSource, type RegistryRequests, schemaOf } from '@moldau/schemas/internal';
import { type Arguments, repeatable } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import { printJson, printLine, printNotice } from '../terminal/print.ts';
import { type CheckedSchema, checkSchema, type SchemaUse } from './check-schema.ts';
import { importTopics } from './import-topics.ts';
import { endAs, registryOpener, registryOptions } from './open-registry.ts';

export const checkOptions = {
  ...registryOptions,
  url: { ...registryOptions.url, defaultDescription: "$MOLDAU_SCHEMA_REGISTRY_URL, or each codec's registry" },
  since: { ...repeatable, describe: 'Skip the versions before this one, as VERSION, SUBJECT=VERSION or latest' },
  json: { type: 'boolean', default: false, describe: 'Print JSON: { schemas, unchecked }' },
} as const;

export type CheckArguments = Arguments<typeof checkOptions, { readonly files: readonly string[] }>;

export interface CheckReport {
  /** Each follows the references that it uses. */
  readonly schemas: readonly CheckedSchema[];
  /** What the check cannot see. */
  readonly unchecked: readonly string[];
}

const SUBJECTS_AT_ONCE = 8;

export async function checkModules(args: CheckArguments): Promise<CheckReport> {
  const since = new Map(args.since.map(parseSince));
  const { uses, unchecked } = await findSchemas(args);
  if (uses.length === 0)
    throw new CommandFailure(
      'rejected',
      `no topic with a codec of moldau/schemas is exported by ${args.files.join(' or ')}`,
    );
  const ofTopics = uses.filter(({ role }) => role !== 'reference');
  for (const [first, second] of Map.groupBy(
    ofTopics,
    ({ registry, subject }) => `${registry.urls} ${subject}`,
  ).values())
    if (second)
      throw new CommandFailure('rejected', `the topics have two schemas for ${first!.subject}; export only one`);
  for (const name of since.keys())
    if (name !== '' && !ofTopics.some(({ subject }) => subject === name))
      throw new CommandFailure('usage', `--since: no exported topic has the subject '${name}'`);
  if (uses.some(({ local }) => local.schemaType === 'JSON'))
    unchecked.push(
      'custom refinements, transforms, coercions and the flags of patterns, which JSON Schema cannot express',
    );
  if (uses.some(({ messages }) => messages.length > 0))
    unchecked.push('a switch to another Protobuf message that its file had already');
  for (const { local, subject } of uses)
    for (const name of local.schemaType === 'JSON' ? new Set(untypedIn(JSON.parse(local.schema), 'the whole')) : [])
      unchecked.push(`${name} of ${subject}, whose JSON Schema allows any value`);
  const schemas = await mapConcurrently(uses, SUBJECTS_AT_ONCE, (use) =>
    checkSchema(use, since.get(use.subject) ?? since.get('') ?? 1).catch((error) => {
      if (!(error instanceof InvalidSchemaError)) return endAs('rejected')(error);
      throw new CommandFailure('rejected', `the schema of ${use.subject} is invalid: ${error.message}`);
    }),
  );
  return { schemas, unchecked };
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

function parseSince(text: string): [subject: string, version: number] {
  const [, subject = '', version] = /^(?:(.+)=)?([1-9]\d*|latest)$/i.exec(text) ?? [];
  if (version !== undefined) return [subject, Number(version) || Number.POSITIVE_INFINITY];
  throw new CommandFailure('usage', `--since ${text}: expected a version such as 3, orders-value=3 or latest`);
}

async function findSchemas(args: CheckArguments): Promise<{ uses: SchemaUse[]; unchecked: string[] }> {
  const open = await registryOpener(args);
  const registries = new Map<object, RegistryRequests>();
  const [uses, unchecked] = [new Map<string, SchemaUse>(), new Set<string>()];
  const add = (use: Omit<SchemaUse, 'messages'>) => {
    const key = JSON.stringify([use.registry.urls, use.subject, localSource(use.local)]);
    const known = uses.get(key);
    if (!known)
      for (const local of use.local.references) add({ ...use, subject: local.subject, role: 'reference', local });
    const messages = [...new Set([known?.messages ?? [], use.local.message ?? []].flat())];
    // A schema with several roles gets the strictest check.
    uses.set(key, { ...(!known || known.role === 'reference' || use.role === 'key' ? use : known), messages });
  };
  for (const file of args.files) {
    const topics = await importTopics(file);
    if (topics.length === 0) unchecked.add(`${file}, which exports no typed topic`);
    for (const topic of topics)
      for (const role of ['key', 'value'] as const) {
        const local = schemaOf(topic[role]);
        if (local === undefined) {
          unchecked.add(`the ${role} of ${topic.name}, whose codec uses no registry`);
          continue;
        }
        if (topic[role].isNullable)
          unchecked.add(
            `${role === 'key' ? 'null keys' : 'tombstones'} in ${topic.name}, which only a nullable() codec reads`,
          );
        const registry = getOrCreate(registries, local.registryOptions(), () => open(local.registryOptions()));
        add({ registry, subject: local.subject(topic.name, role), role, local });
      }
  }
  return { uses: [...uses.values()], unchecked: [...unchecked] };
}

export function printCheck({ schemas, unchecked }: CheckReport, asJson: boolean): void {
  if (asJson) {
    const shown = schemas.map(({ registry, local: _local, messages: _messages, ...rest }) => ({
      ...rest,
      url: registry.urls.join(),
    }));
    printJson({ schemas: shown, unchecked });
    return;
  }
  for (const { subject, role, status, id, version, comparedVersions, breaks, registry } of schemas) {
    for (const { message } of breaks) printLine(`${subject}: ${message}`);
    if (id !== null)
      printLine(
        `${subject}: ${status === 'registered' ? 'already ' : ''}registered as version ${version}, with id ${id}`,
      );
    else if (status === 'new') printLine(`${subject}: ${registry.urls} has no version to compare with`);
    else if (role === 'reference') printLine(`${subject}: changed, and compared within the schemas that use it`);
    else if (breaks.length === 0)
      printLine(`${subject}: compatible with ${counted(comparedVersions.length, 'version')}`);
  }
  for (const what of unchecked) printNotice(`not checked: ${what}`);
}
