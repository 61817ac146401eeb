import { SCHEMAS_TOPIC } from '@moldau/core';
import { reject } from '../registry-error.ts';
import { GLOBAL, type SchemaEntry, type VersionEntry } from '../store/entries.ts';
import { isLive, type RegistryState } from '../store/registry-state.ts';
import type { SchemaLog } from '../store/schema-log.ts';
import type { Planner } from '../store/schema-writer.ts';
import type { Permissions } from './permissions.ts';
import { readInteger, readWord } from './read-input.ts';

export interface RouteContext {
  /** A planner reads `log.state` each time it runs, because a reload replaces it. */
  readonly log: Pick<SchemaLog, 'state' | 'isStandby' | 'nextId' | 'lineage'>;
  readonly permissions: Permissions;
  /** GLOBAL if the path has none. */
  readonly subject: string;
  readonly params: Readonly<Record<string, string | undefined>>;
  readonly query: URLSearchParams;
  readonly body: Buffer;
}

export interface Route {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** A last segment that ends in `?` is optional. */
  readonly path: string;
  /** Validates and authorizes what it can without the state. */
  readonly begin: (context: RouteContext) => Planner;
  /**
   * Consumers need these responses even while the node cannot catch up (SR5). If the state has the result, this returns
   * how long the request waits for newer changes.
   */
  readonly staleAfterMs?: (context: RouteContext) => number | undefined;
}

export function flag(query: URLSearchParams, name: string): boolean {
  return readWord(query.get(name) || 'false', ['TRUE', 'FALSE'], 'BAD_REQUEST', name) === 'TRUE';
}

/** Selects versions by the parameters `deleted` and `deletedOnly`. */
export function versionFilter(query: URLSearchParams): (version: VersionEntry) => boolean {
  if (flag(query, 'deletedOnly')) return (version) => !isLive(version);
  return flag(query, 'deleted') ? () => true : isLive;
}

export function page<Item>(query: URLSearchParams, items: readonly Item[]): Item[] {
  const offset = readInteger(query.get('offset') || 0, 0, 'BAD_REQUEST', 'offset');
  const limit = readInteger(query.get('limit') || -1, -1, 'BAD_REQUEST', 'limit');
  return items.slice(offset, limit > 0 ? offset + limit : undefined);
}

export function subjectNotFound(subject: string): never {
  reject('SUBJECT_NOT_FOUND', `Subject '${subject}' not found.`);
}

export function findVersion(
  state: RegistryState,
  subject: string,
  version: number | 'latest',
  isWanted: (version: VersionEntry) => boolean,
): VersionEntry {
  const versions = state.versions(subject);
  const found = version === 'latest' ? versions.findLast(isWanted) : state.version(subject, version);
  if (found !== undefined && isWanted(found)) return found;
  return versions.some(isWanted)
    ? reject('VERSION_NOT_FOUND', `Version ${version} not found.`)
    : subjectNotFound(subject);
}

export function checkNotStandby({ log }: RouteContext): void {
  if (log.isStandby)
    reject(
      'NOT_PERMITTED',
      `this registry is a read-only standby until the mirror topic ${SCHEMAS_TOPIC} is promoted; if it was never copied, delete the mirror or exclude that topic, and run moldau schemas skip-ids`,
    );
}

export function checkWritable(context: RouteContext): void {
  const { log, subject } = context;
  const mode = log.state.effectiveMode(subject);
  checkNotStandby(context);
  if (mode.startsWith('READONLY')) reject('NOT_PERMITTED', `${nameOf(subject)} is in ${mode} mode`);
}

export function nameOf(subject: string): string {
  return subject === GLOBAL ? 'the registry' : `subject '${subject}'`;
}

/** The fields of a schema in a response. */
export function showSchema({ content }: SchemaEntry, query: URLSearchParams): { readonly schema: string } {
  const { schemaType, schema, serialized, references, metadata } = content!;
  const format = query.get('format')?.toLowerCase();
  if (format === 'resolved' && schemaType === 'AVRO' && references.length > 0)
    reject('BAD_REQUEST', 'Moldau does not support format=resolved; read the references separately');
  const fields = {
    ...(schemaType !== 'AVRO' && { schemaType }),
    ...(references.length > 0 && { references }),
    metadata,
  };
  return { ...fields, schema: format === 'serialized' ? (serialized ?? schema) : schema };
}

export function showVersion(
  { log, query }: RouteContext,
  found: VersionEntry,
  schema: SchemaEntry = { ...log.state.get('id', found.id)!, content: log.state.contentOf(found) },
): { readonly schema: string } {
  const fields = { subject: found.subject, version: found.version, id: found.id, guid: schema.guid };
  return { ...fields, ...showSchema(schema, query), ...(!isLive(found) && { deleted: true }) };
}
