import { SCHEMA_TYPES } from '@moldau/schema-formats/shapes';
import { Operation } from '@moldau/security';
import { reject } from '../registry-error.ts';
import type { SchemaEntry, VersionEntry } from '../store/entries.ts';
import { isLive } from '../store/registry-state.ts';
import { readInteger, readVersion } from './read-input.ts';
import {
  findVersion,
  flag,
  page,
  type Route,
  type RouteContext,
  showSchema,
  showVersion,
  subjectNotFound,
  versionFilter,
} from './route.ts';

/** A version can be deleted, so unlike an id it is served from memory only after an attempt to catch up. */
const VERSION_WAIT_MS = 1000;

export const readRoutes: readonly Route[] = [
  get(
    '',
    () => ({}),
    () => 0,
  ),
  get(
    'contexts',
    () => ['.'],
    () => 0,
  ),
  get(
    'schemas/types',
    () => SCHEMA_TYPES,
    () => 0,
  ),
  get('schemas', listSchemas),
  get('schemas/ids/:id', getSchema, ifSchemaKnown),
  get('schemas/guids/:guid', getSchema, ifSchemaKnown),
  get('schemas/ids/:id/schema', (context) => getSchema(context).schema, ifSchemaKnown),
  get('schemas/ids/:id/subjects', (context) =>
    page(context.query, [...new Set(usesOf(context).map(({ subject }) => subject))]),
  ),
  get('schemas/ids/:id/versions', (context) => page(context.query, usesOf(context))),
  get('schemas/guids/:guid/ids', (context) => readableSchemas(context).map(({ id }) => ({ context: '.', id }))),
  get('subjects', (context) => page(context.query, listSubjects(context))),
  get('subjects/:subject/metadata', latestWithMetadata),
  get('subjects/:subject/versions', (context) =>
    page(context.query, versionsOf(context)).map(({ version }) => version),
  ),
  get('subjects/:subject/versions/:version', getVersion, ifVersionKnown),
  get('subjects/:subject/versions/:version/schema', (context) => getVersion(context).schema, ifVersionKnown),
  get('subjects/:subject/versions/:version/referencedby', listReferrers),
];

function get(path: string, read: (context: RouteContext) => unknown, staleAfterMs?: Route['staleAfterMs']): Route {
  return {
    method: 'GET',
    path,
    begin: (context) => () => ({ response: read(context) }),
    ...(staleAfterMs && { staleAfterMs }),
  };
}

function namedSchemas({ log: { state }, params: { id, guid } }: RouteContext): SchemaEntry[] {
  const found =
    guid === undefined
      ? [state.get('id', readInteger(id, 0, 'SCHEMA_NOT_FOUND', 'an id'))]
      : state.schemasWith('guid', guid.toLowerCase());
  return found.flatMap((each) => (each?.content === undefined ? [] : each));
}

function isReadable({ log: { state }, permissions }: RouteContext, { id }: SchemaEntry): boolean {
  // A mirror of the compacted log can end between a schema and the latest record of its version.
  return !permissions.areEnforced || permissions.mayReadAny(state, state.versionsWithId(id));
}

function ifSchemaKnown(context: RouteContext): number | undefined {
  const isKnown = namedSchemas(context).some((schema) => isReadable(context, schema));
  return isKnown && !flag(context.query, 'fetchMaxId') ? 0 : undefined;
}

/** Returns at least one. */
function readableSchemas(context: RouteContext): SchemaEntry[] {
  const { log, params, permissions } = context;
  const name = params.id ?? params.guid;
  const named = namedSchemas(context);
  const readable = named.filter((schema) => isReadable(context, schema));
  if (readable.length > 0) return readable;
  for (const { subject } of log.state.versionsWithId(named[0]?.id ?? -1))
    permissions.authorize(Operation.DESCRIBE, subject, `that uses schema ${name}`);
  // A record can be mirrored before its schema, and a consumer would take "not found" for a corrupt record.
  if (log.isStandby && log.state.get('id', name) === undefined)
    reject('STORE_ERROR', `this registry is a standby, and its mirror has not copied schema ${name}`);
  reject('SCHEMA_NOT_FOUND', `Schema ${name} not found`);
}

function getSchema(context: RouteContext): { readonly schema: string } {
  const { log, query } = context;
  return {
    ...showSchema(readableSchemas(context)[0]!, query),
    ...(flag(query, 'fetchMaxId') && { maxId: log.nextId - 1 }),
  };
}

function usesOf(context: RouteContext): Pick<VersionEntry, 'subject' | 'version'>[] {
  const { log, query, permissions } = context;
  return [...log.state.versionsWithId(readableSchemas(context)[0]!.id)]
    .filter(versionFilter(query))
    .flatMap(({ subject, version }) => (permissions.mayDescribe(subject) ? { subject, version } : []))
    .sort((one, other) =>
      one.subject === other.subject ? one.version - other.version : one.subject < other.subject ? -1 : 1,
    );
}

/** The prefix `:*:` means all contexts. */
function listSubjects({ log: { state }, query, permissions }: RouteContext): string[] {
  const prefix = (query.get('subjectPrefix') ?? '').replace(/^:[.*]:/, '');
  const [isWanted, quantifier] = [versionFilter(query), flag(query, 'deletedOnly') ? 'every' : 'some'] as const;
  return [...state.subjects()]
    .filter((subject) => subject.startsWith(prefix) && state.versions(subject)[quantifier](isWanted))
    .filter((subject) => permissions.mayDescribe(subject))
    .sort();
}

function listSchemas(context: RouteContext): unknown[] {
  const { log, query } = context;
  const [isWanted, start] = [versionFilter(query), flag(query, 'latestOnly') ? -1 : 0];
  const versions = listSubjects(context).flatMap((subject) =>
    log.state.versions(subject).filter(isWanted).slice(start),
  );
  return page(query, versions).map((version) => showVersion(context, version));
}

function versionsOf({ log, subject, query, permissions }: RouteContext): VersionEntry[] {
  permissions.authorize(Operation.DESCRIBE, subject);
  const all = log.state.versions(subject);
  const versions = all.filter(versionFilter(query));
  return versions.length > 0 || all.some(isLive) ? versions : subjectNotFound(subject);
}

function latestWithMetadata(context: RouteContext): unknown {
  const { log, query } = context;
  const [keys, values] = [query.getAll('key'), query.getAll('value')];
  if (keys.length !== values.length) reject('BAD_REQUEST', "each parameter 'key' needs a 'value'");
  const found = versionsOf(context).findLast((version) =>
    keys.every((key, index) => log.state.contentOf(version).metadata?.properties?.[key] === values[index]),
  );
  return showVersion(context, found ?? reject('SCHEMA_NOT_FOUND', 'no version has this metadata'));
}

function ifVersionKnown({ log: { state }, subject, params, query, permissions }: RouteContext): number | undefined {
  const version = readVersion(params.version);
  const found = version === 'latest' ? undefined : state.version(subject, version);
  return found && versionFilter(query)(found) && permissions.mayReadAny(state, [found]) ? VERSION_WAIT_MS : undefined;
}

function getVersion(context: RouteContext): { readonly schema: string } {
  const { log, subject, params, query, permissions } = context;
  const version = readVersion(params.version);
  permissions.authorizeVersion(log.state, subject, version);
  return showVersion(context, findVersion(log.state, subject, version, versionFilter(query)));
}

function listReferrers({ log: { state }, subject, params, query, permissions }: RouteContext): number[] {
  permissions.authorize(Operation.DESCRIBE, subject);
  const version = readVersion(params.version);
  const referrers = state.referrersOf(findVersion(state, subject, version, version === 'latest' ? isLive : () => true));
  const ids = referrers.flatMap((each) => (isLive(each) && permissions.mayDescribe(each.subject) ? each.id : []));
  return page(
    query,
    [...new Set(ids)].sort((one, other) => one - other),
  );
}
