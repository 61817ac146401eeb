// The routes whose body is a schema.
import { INT32_MAX } from '@moldau/core';
import { Operation } from '@moldau/security';
import { reject } from '../registry-error.ts';
import type { Entry, SchemaContent, SchemaEntry, VersionEntry } from '../store/entries.ts';
import { isLive } from '../store/registry-state.ts';
import type { Plan, Planner } from '../store/schema-writer.ts';
import { Candidate, type Findings, identityOf } from './candidate.ts';
import { type GivenSchema, readFields, readSchema, readVersion } from './read-input.ts';
import {
  checkWritable,
  findVersion,
  flag,
  type Route,
  type RouteContext,
  showVersion,
  subjectNotFound,
  versionFilter,
} from './route.ts';

type SchemaPlanner = (context: RouteContext, candidate: Candidate, given: GivenSchema) => Plan;

export const registerRoute = schemaRoute('subjects/:subject/versions', Operation.WRITE, register);

export const registrationRoutes: readonly Route[] = [
  registerRoute,
  { method: 'POST', path: 'subjects/:subject', begin: beginLookup },
  schemaRoute('compatibility/subjects/:subject/versions/:version?', Operation.DESCRIBE, testCompatibility),
];

function schemaRoute(path: string, operation: number, plan: SchemaPlanner): Route {
  return {
    method: 'POST',
    path,
    begin(context) {
      context.permissions.authorize(operation, context.subject);
      return plannerOf(context, plan);
    },
  };
}

function plannerOf(context: RouteContext, plan: SchemaPlanner): Planner {
  const given = readSchema(readFields(context.body));
  const findings: Findings = new Map();
  return () => plan(context, new Candidate(context, given, findings), given);
}

/** A client that may not describe the subject finds the versions that it may read, and learns nothing about others. */
function beginLookup(context: RouteContext): Planner {
  const { log, subject, permissions, query } = context;
  if (permissions.mayDescribe(subject)) return plannerOf(context, lookUp);
  let planner: Planner | undefined;
  const isReadable = (version: VersionEntry) => permissions.mayReadAny(log.state, [version]);
  const lookUpReadable: SchemaPlanner = (_, candidate) => {
    const isWanted = versionFilter(query);
    const found = candidate.find((version) => isWanted(version) && isReadable(version));
    if (found !== undefined) return { response: showVersion(context, found) };
    permissions.authorize(Operation.DESCRIBE, subject);
    return lookUp(context, candidate);
  };
  return () => {
    if (!permissions.mayReadAny(log.state, log.state.versions(subject)))
      permissions.authorize(Operation.DESCRIBE, subject);
    planner ??= plannerOf(context, lookUpReadable);
    return planner();
  };
}

function lookUp(context: RouteContext, candidate: Candidate): Plan {
  const isWanted = versionFilter(context.query);
  if (!context.log.state.versions(context.subject).some(isWanted)) subjectNotFound(context.subject);
  return { response: showVersion(context, candidate.find(isWanted) ?? reject('SCHEMA_NOT_FOUND', 'Schema not found')) };
}

function testCompatibility({ log: { state }, subject, params, query }: RouteContext, candidate: Candidate): Plan {
  const version = params.version === undefined ? undefined : readVersion(params.version);
  const versions =
    typeof version === 'number'
      ? [findVersion(state, subject, version, isLive)]
      : state.versions(subject).filter(isLive);
  candidate.content('registration');
  const messages = candidate.incompatibilities(version === 'latest' ? versions.slice(-1) : versions);
  return { response: { is_compatible: messages.length === 0, ...(flag(query, 'verbose') && { messages }) } };
}

/** Producers register at every start, so a schema that the subject has is returned in any mode. */
function register(context: RouteContext, candidate: Candidate, given: GivenSchema): Plan {
  const { log, subject } = context;
  const { state } = log;
  const isImporting = state.effectiveMode(subject) === 'IMPORT';
  if (isImporting && given.id !== undefined) return importVersion(context, candidate, { ...given, id: given.id });
  const existing = candidate.find((each) => isLive(each) && each.version === (given.version ?? each.version));
  if (existing !== undefined && existing.id === (given.id ?? existing.id))
    return { response: showVersion(context, existing) };
  checkWritable(context);
  if (isImporting) reject('NOT_PERMITTED', `subject '${subject}' is in IMPORT mode, in which a new schema needs an id`);
  if (existing !== undefined) reject('ID_MISMATCH', `the schema already has the id ${existing.id}, not ${given.id}`);
  if (given.id !== undefined) reject('NOT_PERMITTED', `subject '${subject}' must be in IMPORT mode to accept an id`);
  const version = nextVersion(context);
  if (version !== (given.version ?? version))
    reject('INVALID_SCHEMA', `the next version of subject '${subject}' is ${version}, not ${given.version}`);
  const content = candidate.content('registration');
  const problems = candidate.incompatibilities(state.versions(subject).filter(isLive));
  if (problems.length > 0) {
    const level = state.effectiveConfig(subject).compatibilityLevel;
    reject(
      'INCOMPATIBLE_SCHEMA',
      `the schema is incompatible with subject '${subject}' at level ${level}: ${problems.join('; ')}`,
    );
  }
  const [known] = state.schemasWith('identity', identityOf(content));
  if (known === undefined && log.nextId > INT32_MAX) reject('NOT_PERMITTED', 'the registry has no unused id left');
  const schema = known ?? newSchema(log.nextId, content);
  if (schema.guid !== (given.guid ?? schema.guid))
    reject('NOT_PERMITTED', `subject '${subject}' must be in IMPORT mode to accept a guid`);
  return addVersion(context, 'register', version, schema, content);
}

function importVersion(
  context: RouteContext,
  candidate: Candidate,
  given: GivenSchema & { readonly id: number },
): Plan {
  const { log, subject, permissions, query } = context;
  const { state } = log;
  const { id, version, guid } = given;
  permissions.authorizeAdministration();
  const content = candidate.content('import');
  const assigned = state.get('id', id);
  // Clients may have cached the deleted schema, so this one exception to SR1 needs an explicit request.
  const reuses = flag(query, 'reuseDeletedId') && assigned !== undefined && state.isDeleted(assigned);
  const schema = assigned === undefined || reuses ? newSchema(id, content, guid) : assigned;
  if (schema.identity !== identityOf(content)) reject('NOT_PERMITTED', `the id ${id} belongs to another schema`);
  if (schema.guid !== (guid ?? schema.guid)) reject('NOT_PERMITTED', `the id ${id} has the guid ${schema.guid}`);
  if (state.schemasWith('guid', schema.guid).some((each) => each.id !== id && each.identity !== schema.identity))
    reject('NOT_PERMITTED', `the guid ${schema.guid} belongs to another schema`);
  const existing =
    version === undefined
      ? state.versions(subject).find((each) => each.id === id && isLive(each))
      : state.version(subject, version);
  if (existing?.id === id) return { response: showVersion(context, existing) };
  if (existing !== undefined)
    reject('ID_MISMATCH', `version ${version} of subject '${subject}' has the id ${existing.id}, not ${id}`);
  checkWritable(context);
  return addVersion(
    context,
    reuses ? 'reuse a deleted id to import' : 'import',
    version ?? nextVersion(context),
    schema,
    content,
  );
}

function nextVersion({ log, subject }: RouteContext): number {
  const last = log.state.versions(subject).at(-1)?.version ?? 0;
  return last < INT32_MAX ? last + 1 : reject('INVALID_VERSION', `subject '${subject}' has no unused version left`);
}

function newSchema(id: number, content: SchemaContent, guid?: string): SchemaEntry {
  const identity = identityOf(content);
  const hex = Buffer.from(identity, 'base64url').toString('hex', 0, 16);
  return { kind: 'id', id, guid: guid ?? hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'), identity };
}

function addVersion(
  context: RouteContext,
  verb: string,
  version: number,
  schema: SchemaEntry,
  content: SchemaContent,
): Plan {
  const { log, subject } = context;
  const { id } = schema;
  const stored = schema.content === undefined ? { ...schema, content } : schema;
  const added: VersionEntry = { kind: 'version', subject, version, id, state: 'live' };
  const nextId: Entry = { kind: 'next-id', nextId: Math.max(log.nextId, id + 1), lineage: log.lineage };
  return {
    entries: stored === schema ? [added] : [nextId, stored, added],
    response: showVersion(context, added, stored),
    what: `${verb} version ${version} of subject '${subject}' with id ${id}`,
  };
}
