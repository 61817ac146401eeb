import { HttpError, type Tasks } from '@moldau/console/worker';
import type { RecordPart } from '@moldau/operations';
import type { ServedSchema } from '@moldau/schema-formats/writer-schema';
import type { RegistrySource } from './console-tasks.ts';
import { deadlineOf, failAs, fetchDependencies, subjectSchema } from './registry-lookups.ts';
import { schemaEncoder } from './schema-codec.ts';

const NOTHING_SENT = 'nothing was sent';

/** Fetches the topic's latest schemas. The function that this returns does the work that needs a time limit. */
export async function prepareEncoding(
  registry: RegistrySource,
  { topic, message, texts }: Tasks['encode']['input'],
): Promise<() => Tasks['encode']['output']> {
  const signal = deadlineOf(registry);
  const fetchLatest = async (part: RecordPart) => {
    const latest = await subjectSchema(registry, `${topic}-${part}`, undefined, signal);
    if (latest === null) return undefined;
    const name = `${latest.subject} version ${latest.version}`;
    const source = await fetchDependencies(registry, latest as ServedSchema, signal).catch(failAs(registry, name));
    return { name, source, id: latest.id, message: part === 'value' ? message : undefined };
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
    return texts.map(({ line, part, text }) =>
      rejectingAs(
        'INVALID_RECORD',
        `line ${line}: the ${part} does not fit ${schemas[part]?.name}`,
        () => (part === 'key' ? key : value)?.(text).toString('base64') ?? null,
      ),
    );
  };
}

function rejectingAs<Result>(code: string, what: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw new HttpError(400, code, `${what}: ${(error as Error).message.slice(0, 300)}`, NOTHING_SENT);
  }
}
