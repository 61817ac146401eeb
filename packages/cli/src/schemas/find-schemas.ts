import type { Codec, Topic } from '@moldau/client';
import { getOrCreate } from '@moldau/core';
import { localSource, type RegistryRequests, schemaOf } from '@moldau/schemas/internal';
import type { Arguments } from '../command.ts';
import type { SchemaUse } from './check-schema.ts';
import { importTopics } from './import-topics.ts';
import { registryOpener, type registryOptions } from './open-registry.ts';
import { isSchemaFile, readSchemaFile } from './read-schema-file.ts';

/** A key or a value whose codec uses no registry, and the subject that an earlier codec would have had. */
export interface PlainPart {
  readonly topic: string;
  readonly role: 'key' | 'value';
  readonly subject: string;
  readonly codec: Codec;
  /** That of the topic's other part. */
  readonly registry: RegistryRequests | undefined;
}

export interface FoundSchemas {
  /** Each follows the references that it uses. */
  readonly uses: readonly SchemaUse[];
  readonly plainParts: readonly PlainPart[];
  readonly unchecked: readonly string[];
}

type Sources = Arguments<
  typeof registryOptions,
  { readonly files: readonly string[]; readonly importPath: readonly string[] }
>;

const ROLES = ['key', 'value'] as const;

/** Collects the schemas of the modules and schema files on the command line. */
export async function findSchemas(args: Sources): Promise<FoundSchemas> {
  const open = await registryOpener(args);
  const registries = new Map<object | undefined, RegistryRequests>();
  const registryOf = (options?: Parameters<typeof open>[0]) => getOrCreate(registries, options, () => open(options));
  const [uses, unchecked] = [new Map<string, SchemaUse>(), new Set<string>()];
  const plainParts: PlainPart[] = [];
  const addTopic = (topic: Topic) => {
    const options = ROLES.map((role) => schemaOf(topic[role])?.registryOptions()).find(Boolean);
    for (const role of ROLES) {
      const [codec, local] = [topic[role], schemaOf(topic[role])];
      for (const what of uncheckedOfCodec(topic.name, role, codec)) unchecked.add(what);
      const subject = local?.subject(topic.name, role) ?? `${topic.name}-${role}`;
      if (local) addUse(uses, { registry: registryOf(local.registryOptions()), subject, role, local });
      else plainParts.push({ topic: topic.name, role, subject, codec, registry: options && registryOf(options) });
    }
  };
  for (const file of args.files) {
    if (isSchemaFile(file)) {
      const { subject, local } = readSchemaFile(file, args.importPath);
      const role = subject.endsWith('-key') ? 'key' : 'value';
      addUse(uses, { registry: registryOf(), subject, role, local });
      if (local.schemaType === 'PROTOBUF') unchecked.add(`which message of ${subject} its records hold`);
      if (role === 'key')
        unchecked.add(`whether the keys of ${subject} have their schema id in a prefix or in a header`);
      else if (!subject.endsWith('-value'))
        unchecked.add(`whether ${subject} is used for keys, which any change moves`);
      continue;
    }
    const topics = await importTopics(file);
    if (topics.length === 0) unchecked.add(`${file}, which exports no typed topic`);
    topics.forEach(addTopic);
  }
  return { uses: [...uses.values()], plainParts, unchecked: [...unchecked] };
}

function addUse(uses: Map<string, SchemaUse>, use: Omit<SchemaUse, 'messages'>): void {
  const key = JSON.stringify([use.registry.urls, use.subject, localSource(use.local)]);
  const known = uses.get(key);
  if (!known)
    for (const local of use.local.references)
      addUse(uses, { ...use, subject: local.subject, role: 'reference', local });
  const messages = [...new Set([known?.messages ?? [], use.local.message ?? []].flat())];
  // A schema with several roles gets the strictest check.
  const strictest = !known || known.role === 'reference' || use.role === 'key' ? use : known;
  // Two zod schemas may have one text, and differ in what it does not show.
  const hidden = [...(known?.local.hidden ?? []), ...(use.local.hidden ?? [])];
  uses.set(key, { ...strictest, local: { ...strictest.local, hidden }, messages });
}

function uncheckedOfCodec(topic: string, role: 'key' | 'value', codec: Codec): string[] {
  const local = schemaOf(codec);
  if (local === undefined) return [`the ${role} of ${topic}, whose codec uses no registry`];
  const nulls = `${role === 'key' ? 'null keys' : 'tombstones'} in ${topic}, which only a nullable() codec reads`;
  const place = `whether older keys of ${topic} have the same subject, and their schema id in a ${local.id}; if not, equal keys go to different partitions`;
  return [...(codec.isNullable ? [nulls] : []), ...(role === 'key' ? [place] : [])];
}
