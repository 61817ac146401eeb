// The sequences of requests that the codecs and the CLI share.

import type { SchemaReference, SchemaSource } from '@moldau/schema-formats/shapes';
import { resolveReferences, withDependencies } from '@moldau/schema-formats/writer-schema';
import { spellsOutMapEntries } from './protobuf/message-indexes.ts';
import type { LocalSchema, RegistryRequests, ServedSchema } from './registry-contract.ts';
import { RegistryError } from './registry-error.ts';

export interface Registration {
  readonly id: number;
  /** Older registries have none. */
  readonly guid?: string;
  readonly version: number;
  /** The registered text, which older registries omit for a new version. */
  readonly schema?: string;
  /** Whether the subject lacked the schema before. */
  readonly isNew: boolean;
}

/** Throws for a name that a URL would lose, because the request would then address another resource. */
export function subjectPath(subject: string, resource = 'subjects'): string {
  if (/^\.{0,2}$/.test(subject))
    throw new RegistryError(`subject '${subject}'`, { detail: 'a URL cannot contain this name', retriable: false });
  return `/${resource}/${encodeURIComponent(subject)}`;
}

/** What a subject has only by mistake, and the remedy. */
const MISTAKES = [
  [/^\s|\s$|\p{C}/u, 'it has white space at an end, or an invisible character; remove that'],
  [
    /\{.*\}|<\w+>|%s|\$topic|^(?:[\w.]+\.)?(?:Topic|Record|TopicRecord)NameStrategy$/i,
    'a subject is taken literally, and is no template or strategy; pass the name, or a function of the topic',
  ],
] as const;

/** Throws a RegistryError for a mistaken name. A subject that exists is not checked, because records have its ids. */
export function checkNewSubject(subject: string): void {
  for (const [pattern, detail] of MISTAKES)
    if (pattern.test(subject))
      throw new RegistryError(`the subject ${JSON.stringify(subject)} cannot be created`, { detail, retriable: false });
}

/** Whether the registry itself has responded that a subject, a version or a schema is missing. */
export function isNotFound(error: unknown): boolean {
  return error instanceof RegistryError && [40401, 40402, 40403].includes(error.errorCode!);
}

/**
 * Finds a schema and its references in their subjects, and with `register` adds the missing ones. The lookup comes
 * first, because it needs no permission to write.
 */
export function registrationOf(
  registry: RegistryRequests,
  subject: string,
  local: LocalSchema,
  register: boolean,
): Promise<Registration> {
  const versions = new Map<string, number>();
  const find = async (
    subject: string,
    { schemaType, schema: own, reordered, references: used }: LocalSchema,
  ): Promise<Registration> => {
    const references: SchemaReference[] = [];
    for (const reference of used) {
      const key = `${reference.subject}\n${reference.schema}`;
      if (!versions.has(key)) versions.set(key, (await find(reference.subject, reference)).version);
      references.push({ name: reference.name, subject: reference.subject, version: versions.get(key)! });
    }
    const post = (suffix: string, schema = own) =>
      registry.request<Registration>('POST', subjectPath(subject) + suffix, { schemaType, schema, references });
    const lookUpReordered = async (error: RegistryError) => {
      const found = reordered !== undefined && error.errorCode === 40403 ? await post('', reordered) : undefined;
      if (found === undefined || spellsOutMapEntries(found.schema)) throw error;
      return found;
    };
    try {
      return { ...(await post('').catch(lookUpReordered)), isNew: false };
    } catch (error) {
      if (!register || !isNotFound(error)) throw error;
      if ((error as RegistryError).errorCode === 40401) checkNewSubject(subject);
    }
    const added = await post('/versions');
    // Older registries respond with the id alone.
    return { ...(added.version > 0 ? added : await post('')), isNew: true };
  };
  return find(subject, local);
}

/** Fetches the direct and indirect references of a schema, including soft-deleted ones. */
export function fetchSource(registry: RegistryRequests, served: ServedSchema): Promise<SchemaSource> {
  return withDependencies(served, ({ subject, version }) =>
    registry.request('GET', `${subjectPath(subject)}/versions/${version}?deleted=true`),
  );
}

export function localSource(local: LocalSchema): SchemaSource {
  return resolveReferences(local, (reference) => reference);
}
