import { HttpError, type Tasks } from '@moldau/console/worker';
import type { RecordPart, SubjectSchema } from '@moldau/operations';
import type { SchemaSource } from '@moldau/schema-formats/shapes';
import { readSchemaId, type SchemaId, type ServedSchema } from '@moldau/schema-formats/writer-schema';
import type { RegistrySource } from './console-tasks.ts';
import { deadlineOf, failAs, fetchDependencies, getJson, subjectSchema } from './registry-lookups.ts';
import { payloadChecker, schemaEncoder } from './schema-codec.ts';

const NOTHING_SENT = 'nothing was sent';

/** Fetches the topic's latest schemas. The function that this returns does the work that needs a time limit. */
export async function prepareEncoding(
  registry: RegistrySource,
  { topic, message, texts }: Tasks['encode']['input'],
): Promise<() => Tasks['encode']['output']> {
  const signal = deadlineOf(registry);
  const bytesOf = (base64: string): Buffer => Buffer.from(base64, 'base64');
  const given = texts.map(({ text, header }) =>
    header === undefined ? undefined : readSchemaId(bytesOf(text), header === null ? null : bytesOf(header)),
  );
  const fetchLatest = async (part: RecordPart) => {
    const latest = await subjectSchema(registry, `${topic}-${part}`, undefined, signal);
    if (latest === null) return undefined;
    const name = `${latest.subject} version ${latest.version}`;
    const source = await fetchDependencies(registry, latest as ServedSchema, signal).catch(failAs(registry, name));
    const ids = new Set(given.flatMap((each, at) => (each && texts[at]!.part === part ? each.id : [])));
    const versions = await versionsWith(registry, latest, ids, signal).catch(failAs(registry, latest.subject));
    return { name, source, versions, id: latest.id, message: part === 'value' ? message : undefined };
  };
  const schemas = { key: await fetchLatest('key'), value: await fetchLatest('value') };
  if (schemas.key === undefined && schemas.value === undefined)
    throw new HttpError(
      404,
      'UNKNOWN_SUBJECT',
      `the registry has neither ${topic}-value nor ${topic}-key`,
      NOTHING_SENT,
    );
  return () => {
    const [key, value] = [schemas.key, schemas.value].map(
      (its) =>
        its &&
        rejectingAs('INVALID_SCHEMA', `cannot encode with ${its.name}`, () =>
          schemaEncoder(its.source, its.id, its.message),
        ),
    );
    const checkers = new Map<SchemaSource, (rest: Buffer) => unknown>();
    return texts.map(({ line, part, text, header }, at) => {
      const [its, what] = [schemas[part], `line ${line}: the ${part}`];
      if (its === undefined) return null;
      const encode = () => (part === 'key' ? key : value)!(text).toString('base64');
      if (header === undefined) return rejectingAs('INVALID_RECORD', `${what} does not fit ${its.name}`, encode);
      return rejectingAs('INVALID_RECORD', `${what} is not valid for any version of ${topic}-${part}`, () => {
        const source = given[at] && its.versions.get(given[at].id);
        if (!source) throw new Error('it lacks the schema id of a live version, so edit it as JSON or send raw bytes');
        checkers.getOrInsertComputed(source, payloadChecker)(given[at]!.payload);
        return null;
      });
    });
  };
}

/** Finds the subject's versions that have these ids or guids. The newest are the most likely. */
async function versionsWith(
  registry: RegistrySource,
  { subject, versions }: SubjectSchema,
  ids: ReadonlySet<SchemaId>,
  signal: AbortSignal,
): Promise<Map<SchemaId, SchemaSource>> {
  const found = new Map<SchemaId, SchemaSource>();
  for (const version of versions.toReversed()) {
    if (found.size === ids.size) break;
    const path = `subjects/${encodeURIComponent(subject)}/versions/${Number(version)}`;
    const served = await getJson<ServedSchema & Record<'id' | 'guid', SchemaId>>(registry, path, signal);
    for (const id of [served.id, served.guid])
      if (ids.has(id)) found.set(id, await fetchDependencies(registry, served, signal));
  }
  return found;
}

function rejectingAs<Result>(code: string, what: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw new HttpError(400, code, `${what}: ${(error as Error).message.slice(0, 300)}`, NOTHING_SENT);
  }
}
