import { mapConcurrently } from '@moldau/core';
import { type Difference, describeDifference, InvalidSchemaError, ParsedSchema } from '@moldau/schema-formats';
import {
  checkNewSubject,
  fetchSource,
  type LocalSchema,
  localSource,
  type RegistryError,
  type RegistryRequests,
  registrationOf,
  subjectPath,
} from '@moldau/schemas/internal';
import { ignoreMissing, REQUESTS_IN_FLIGHT, readVersion, versionNumbers } from './read-registry.ts';
import { changedDefaults, changedLogicalTypes, uncheckedInJson } from './unchecked-fields.ts';

/** A schema of the application, and the place where it is registered. */
export interface SchemaUse {
  readonly registry: RegistryRequests;
  readonly subject: string;
  readonly role: 'key' | 'value' | 'reference';
  readonly local: LocalSchema;
  /** The Protobuf messages of the topics that share this subject. */
  readonly messages: readonly string[];
}

export interface Break {
  /** The registry would reject a schema with a break of the kind `registry`, even with `push --force`. */
  readonly kind: 'forward' | 'backward' | 'key' | 'registry';
  readonly version: number | null;
  readonly path: string;
  readonly message: string;
}

export interface CheckedSchema extends Pick<SchemaUse, 'registry' | 'subject' | 'role'> {
  /** A subject has none if its codec no longer uses the registry. */
  readonly local?: LocalSchema;
  readonly status: 'new' | 'changed' | 'registered';
  readonly id: number | null;
  readonly version: number | null;
  readonly comparedVersions: readonly number[];
  readonly breaks: readonly Break[];
  /** What the check cannot see in this schema. */
  readonly unchecked?: readonly string[];
}

/** Compares a schema with the live versions from `since`, and always with the latest. It writes nothing. */
export async function checkSchema(use: SchemaUse, since: number): Promise<CheckedSchema> {
  const { registry, subject, local, role } = use;
  const parsed = new ParsedSchema(localSource(local));
  const live = await versionNumbers(registry, subject);
  if (live.length === 0) checkNewSubject(subject);
  const found = await registrationOf(registry, subject, local, false).catch(ignoreMissing);
  if (found === undefined) parsed.validate();
  const status = found ? 'registered' : live.length === 0 ? 'new' : 'changed';
  // A reference is compared as a part of each schema that uses it.
  const { compared = [], skipped = [] } = Object.groupBy(role === 'reference' ? [] : live, (each) =>
    each >= since || each === live.at(-1) ? 'compared' : 'skipped',
  );
  const compare = (version: number) => compareWith(use, parsed, version, found?.id);
  const results = await mapConcurrently(compared, REQUESTS_IN_FLIGHT, compare);
  const breaks = results.flatMap((result) => result.breaks ?? []);
  if (status === 'changed') for (const rejection of await rejectionOf(use)) breaks.push(rejection);
  const unchecked = [
    ...(local.schemaType === 'JSON' ? uncheckedInJson(local, subject, live.length > 0) : []),
    ...results.flatMap((result) => result.unchecked ?? []),
  ];
  if (skipped.length > 0)
    unchecked.push(`version${skipped.length > 1 ? 's' : ''} ${skipped.join(', ')} of ${subject}, which --since skips`);
  const [id, version] = [found?.id ?? null, found?.version ?? null];
  return { registry, subject, role, local, status, id, version, comparedVersions: compared, breaks, unchecked };
}

async function compareWith(
  use: SchemaUse,
  parsed: ParsedSchema,
  version: number,
  id?: number,
): Promise<Partial<Pick<CheckedSchema, 'breaks' | 'unchecked'>>> {
  const served = await readVersion(use.registry, use.subject, version);
  if (served.id === id) return {};
  if (use.role === 'key') {
    const message = `the key schema differs from version ${version}, so equal keys could go to different partitions`;
    return { breaks: [{ kind: 'key', version, path: '', message }] };
  }
  const source = await fetchSource(use.registry, served);
  const differences = (
    direction: 'forward' | 'backward',
    policy: 'CONSUMERS' | 'STRICT' = 'CONSUMERS',
  ): Difference[] => {
    try {
      return parsed.differencesFrom(new ParsedSchema(source), { direction, policy, messages: use.messages });
    } catch (error) {
      if (!(error instanceof InvalidSchemaError)) throw error;
      return [{ path: '', change: `cannot be compared: ${error.message}` }];
    }
  };
  const effects = [
    ['forward', `consumers of version ${version} would fail`],
    ['backward', `records of version ${version} would be unreadable`],
  ] as const;
  const breaks = effects.flatMap(([kind, effect]) =>
    differences(kind).map((each) => ({
      kind,
      version,
      path: each.path,
      message: `${effect}: ${describeDifference(each)}`,
    })),
  );
  if (breaks.length > 0) return { breaks };
  const notices = (find: typeof changedDefaults, what: string): string[] =>
    find(source, localSource(use.local)).map(
      (path) => `${path} of ${use.subject}, whose ${what} differs from that in version ${version}`,
    );
  // STRICT differs only in that a writer may write properties that it does not declare.
  const undeclared = (source.schemaType === 'JSON' ? effects : [])
    .flatMap(([kind]) => differences(kind, 'STRICT'))
    .map(
      (each) =>
        `undeclared properties of ${use.subject}, which producers may write; since version ${version}, ${describeDifference(each)}`,
    );
  return {
    unchecked: [
      ...undeclared,
      ...notices(changedDefaults, 'default'),
      ...notices(changedLogicalTypes, 'logical type or precision'),
    ],
  };
}

/** A subject's own level and policy may reject a harmless change. The registry needs the references to decide. */
async function rejectionOf({ registry, subject, local }: SchemaUse): Promise<Break[]> {
  const references = await mapConcurrently(local.references, 1, async (used) => {
    const found = await registrationOf(registry, used.subject, used, false).catch(ignoreMissing);
    return { name: used.name, subject: used.subject, version: found?.version };
  });
  if (references.some(({ version }) => version === undefined)) return [];
  const test = (suffix: string) =>
    registry.request<{ is_compatible: boolean; messages?: string[] }>(
      'POST',
      `/compatibility${subjectPath(subject)}/versions${suffix}?verbose=true`,
      { schemaType: local.schemaType, schema: local.schema, references },
    );
  // Karapace lacks the route for all versions, and its response has no error code.
  const verdict = await test('').catch((error: RegistryError) =>
    error.status === 404 || error.status === 405 ? test('/latest') : Promise.reject(error),
  );
  const message = `the registry would reject the schema: ${verdict.messages?.join('; ') || 'it is incompatible'}`;
  return verdict.is_compatible ? [] : [{ kind: 'registry', version: null, path: '', message }];
}
