import type { Codec, DecodeContext, EncodeContext } from '@moldau/client';
import {
  andThen,
  CODEC_SCHEMA,
  isPromise,
  KEY_LOOKUP,
  registryOutage,
  SCHEMA_ID_HEADERS,
  usageError,
} from '@moldau/client/internal';
import { type Clock, checkOptions, INT32_MAX, invalidConfig } from '@moldau/core';
import type { SchemaSource } from '@moldau/schema-formats/shapes';
import { readSchemaId, type SchemaId, writeSchemaId } from '@moldau/schema-formats/writer-schema';
import type { SchemaCodecOptions } from './codec-options.ts';
import { LookupCache } from './lookup-cache.ts';
import { fetchSource, isNotFound, localSource, registrationOf } from './registry-calls.ts';
import type {
  CodecSchema,
  LocalSchema,
  RegistryRequests,
  SchemaRegistryOptions,
  ServedSchema,
} from './registry-contract.ts';
import type { RegistryError } from './registry-error.ts';

/** The part of a codec that depends on the schema's type. */
export interface CodecFormat<Value, Input = Value> extends LocalSchema {
  /** Follows the id, in the prefix or in the header. Protobuf has its message indexes there. */
  readonly afterId?: Uint8Array;
  /** Returns what other clients would misread if records name a version with this text. */
  problemWith?(text: string): string | undefined;
  /** Returns the data alone, in a buffer that it does not reuse. */
  encode: Codec<Value, Input>['encode'];
  /**
   * `payload` is what follows the id, so it begins with the writer's `afterId`. `writer` is undefined if the record
   * names no schema. Otherwise it fetches the writer's schema, and returns the same object while that is cached.
   */
  decode(
    payload: Buffer,
    context: DecodeContext,
    writer: (() => SchemaSource | Promise<SchemaSource>) | undefined,
  ): Value | PromiseLike<Value>;
}

/** What the codecs of one registry share. */
export interface CodecHost {
  readonly registry: RegistryRequests;
  readonly options: SchemaRegistryOptions;
  readonly clock: Pick<Clock, 'now'>;
  /** The schemas by id or guid. */
  readonly writers: LookupCache<SchemaId, SchemaSource>;
}

export const CODEC_OPTIONS = { subject: true, register: true, id: true } as const;

/** Returns the schema of a codec from any copy of `moldau/schemas`, or undefined for another codec. */
export function schemaOf(codec: unknown): CodecSchema | undefined {
  return Object(codec)[CODEC_SCHEMA];
}

export function registryCodec<Value, Input>(
  host: CodecHost,
  format: CodecFormat<Value, Input>,
  options: SchemaCodecOptions = {},
): Codec<Value, Input> {
  const described = describe(host, format, options);
  const prefixes = new LookupCache<string, Buffer>(host.clock);
  const frame = (data: string | Uint8Array, { topic, part, headers, warn }: EncodeContext) => {
    const subject = described.subject(topic, part);
    return andThen(
      prefixes.get(subject, () => fetchPrefix(host, subject, described, format, { warn })),
      (prefix) => {
        // A header that was copied from another record would name the wrong schema.
        for (let index = headers.length - 1; index >= 0; index--)
          if (headers[index]?.[0] === SCHEMA_ID_HEADERS[part]) headers.splice(index, 1);
        if (described.id === 'prefix')
          return Buffer.concat([prefix, typeof data === 'string' ? Buffer.from(data) : data]);
        headers.push([SCHEMA_ID_HEADERS[part], prefix]);
        return data;
      },
    );
  };
  // A remembered failure would hide the rows of a subject that was registered since.
  const lookups = new LookupCache<string, Buffer>(host.clock, 0);
  const frameForLookup = (data: string | Uint8Array, { topic, part }: EncodeContext) => {
    if (described.id === 'header') return data;
    const subject = described.subject(topic, part);
    const hint = 'a table finds keys by their bytes, so use the key schema of its producers';
    const prefix = lookups.get(subject, () =>
      fetchPrefix(host, subject, { ...described, register: false }, format, { hint }),
    );
    const framed = andThen(prefix, (bytes) => Buffer.concat([bytes, Buffer.from(data)]));
    // Without the subject, no producer has written a key with a prefix yet.
    return isPromise(framed)
      ? framed.catch((error) => (error.cause?.errorCode === 40401 ? data : Promise.reject(error)))
      : framed;
  };
  const codec: Codec<Value, Input> = {
    // The data is encoded first, because the caller may change the value while the registry responds.
    encode: (value, context) =>
      andThen(format.encode(value, context), (data) => (KEY_LOOKUP in context ? frameForLookup : frame)(data, context)),
    decode(content, context) {
      const { id, payload } = splitId(content, context);
      const writer = id === undefined ? undefined : () => host.writers.get(id, () => fetchWriter(host.registry, id));
      return format.decode(payload, context, writer);
    },
  };
  const isWaiting = () => prefixes.pending + host.writers.pending > 0;
  return Object.assign(codec, { [CODEC_SCHEMA]: { ...described, isWaiting } });
}

function describe(
  host: CodecHost,
  { schemaType, schema, references, message, reordered, hidden }: LocalSchema,
  options: SchemaCodecOptions,
): CodecSchema {
  checkOptions(options, CODEC_OPTIONS);
  const {
    subject: given = (topic, part) => `${topic}-${part}`,
    id = 'prefix',
    register = host.options.register ?? true,
  } = options;
  if (id !== 'prefix' && id !== 'header') throw invalidConfig(`id '${id}' is unknown`, "use 'prefix' or 'header'");
  if (typeof register !== 'boolean') throw invalidConfig('`register` is not a boolean', 'pass true or false');
  const subject: CodecSchema['subject'] = (topic, part) => {
    const name = typeof given === 'function' ? given(topic, part) : given;
    if (typeof name === 'string' && name !== '') return name;
    throw usageError('INVALID_CONFIG', `the \`subject\` of the codec for ${topic} is empty or not a string`);
  };
  return {
    schemaType,
    schema,
    references,
    message,
    reordered,
    hidden,
    subject,
    id,
    register,
    registryOptions: () => host.options,
  };
}

interface PrefixOptions {
  /** The remedy if the schema is missing. */
  readonly hint?: string;
  readonly warn?: EncodeContext['warn'];
}

async function fetchPrefix(
  { registry, writers }: CodecHost,
  subject: string,
  local: CodecSchema,
  { afterId = Buffer.alloc(0), problemWith }: Pick<CodecFormat<unknown>, 'afterId' | 'problemWith'>,
  { hint: hintIfMissing = 'register the schema with `moldau schemas push`', warn }: PrefixOptions,
): Promise<Buffer> {
  const {
    id,
    guid,
    version,
    schema = '',
  } = await registrationOf(registry, subject, local, local.register).catch((error) =>
    fail(error, isNotFound(error) ? hintIfMissing : undefined),
  );
  if (!Number.isInteger(id)) throw usageError('INVALID_CONFIG', `${registry.urls} responded without a schema id`);
  if (local.id === 'header' && !guid)
    throw usageError('INVALID_CONFIG', "id: 'header' needs a schema registry that assigns guids", "use id: 'prefix'");
  const problem = problemWith?.(schema);
  if (problem !== undefined) warn?.(`under version ${version} of the subject ${subject}, ${problem}`);
  const key = local.id === 'header' ? guid! : id;
  writers.set(key, localSource(local));
  return Buffer.concat([writeSchemaId(key), afterId]);
}

function splitId(content: Buffer, context: DecodeContext | undefined): { id?: SchemaId; payload: Buffer } {
  const name = SCHEMA_ID_HEADERS[context?.part ?? 'value'];
  const header = context?.headers.findLast(([each]) => each === name)?.[1];
  const found = readSchemaId(content, header);
  if (found !== undefined) return found;
  if (header) throw new TypeError(`the header ${name} is not a schema id`);
  if (content[0] === 0) throw new TypeError(`the schema id prefix is truncated: it has ${content.length} of 5 bytes`);
  return { payload: content };
}

async function fetchWriter(registry: RegistryRequests, id: SchemaId): Promise<SchemaSource> {
  const kind = typeof id === 'number' ? 'id' : 'guid';
  const unknown = new Error(`the schema registry has no schema with the ${kind} ${id}`);
  if (typeof id === 'number' && (id === 0 || id > INT32_MAX)) throw unknown;
  const served = await registry
    .request<ServedSchema>('GET', `/schemas/${kind}s/${id}`)
    .catch((error) => (isNotFound(error) ? Promise.reject(unknown) : fail(error)));
  if (typeof served?.schema !== 'string')
    throw usageError('INVALID_CONFIG', `${registry.urls} responded without a schema`);
  return await fetchSource(registry, served).catch(fail);
}

/** The record is not at fault, so neither kind of error lets it become a dead letter. */
function fail(error: RegistryError, hint?: string): never {
  if (error.retriable) throw registryOutage(error.message, error);
  const name =
    error.status === 401
      ? 'SASL_AUTHENTICATION_FAILED'
      : error.status === 403
        ? 'TOPIC_AUTHORIZATION_FAILED'
        : 'INVALID_CONFIG';
  throw Object.assign(usageError(name, error.message, hint), { cause: error });
}
