import { isPromise, usageError } from '@moldau/client/internal';
import { getOrCreate, invalidConfig } from '@moldau/core';
import { type AvroType, parseAvro, stripComments } from '@moldau/schema-formats/avro';
import type { SchemaSource } from '@moldau/schema-formats/shapes';
import type { AvroReference } from '../codec-options.ts';
import { localReferences } from '../local-references.ts';
import { localSource } from '../registry-calls.ts';
import type { CodecFormat } from '../registry-codec.ts';
import type { LocalSchema } from '../registry-contract.ts';
import { AvroReader } from './avro-reader.ts';
import { checked } from './avro-values.ts';
import { logicalConversions, logicalTypeOf } from './logical-types.ts';
import { avroWriter, underlying } from './write-avro.ts';

export function avroFormat<Value, Input>(
  schema: object | string,
  references: AvroReference['references'],
  logicalTypes = false,
): CodecFormat<Value, Input> {
  if (typeof logicalTypes !== 'boolean') throw invalidConfig('`logicalTypes` is not a boolean', 'pass true or false');
  if (logicalTypes && typeof Temporal === 'undefined')
    throw invalidConfig('`logicalTypes` needs Temporal, which this runtime lacks', 'use an official build of Node 26');
  const parse = (source: SchemaSource, whose: string): AvroType => {
    try {
      return parseAvro(source).root;
    } catch (error) {
      throw usageError('INVALID_CONFIG', `schemas.avro() cannot parse ${whose} schema: ${(error as Error).message}`);
    }
  };
  const local = localSchema({ schema, references });
  const own = parse(localSource(local), 'its');
  const logical = logicalTypes ? logicalTypeOf(own) : undefined;
  const readers = new WeakMap<SchemaSource, (payload: Buffer) => unknown>();
  // Confluent's serializers write a value whose whole schema is `bytes` without its length.
  const readerOf = (source: SchemaSource) => {
    if (source.schemaType !== 'AVRO') throw new TypeError(`the writer's schema is ${source.schemaType}, not AVRO`);
    const writer = parse(source, "the writer's");
    const reader = new AvroReader(writer, own, logicalTypes ? logicalConversions : undefined);
    const withLength = writer.kind === 'bytes' ? avroWriter(writer) : undefined;
    return (payload: Buffer) => reader.read(withLength?.(payload) ?? payload);
  };
  const read = (source: SchemaSource, payload: Buffer): Value =>
    getOrCreate(readers, source, () => readerOf(source))(payload) as Value;
  return {
    ...local,
    encode:
      own.kind === 'bytes'
        ? (value) => Buffer.from(checked(own, underlying(logical, value)) as Uint8Array)
        : avroWriter(own, logicalTypes),
    decode(payload, _context, writer) {
      if (writer === undefined) throw new TypeError('neither a prefix nor a header names the schema of this Avro data');
      const source = writer();
      return isPromise(source) ? source.then((fetched) => read(fetched, payload)) : read(source, payload);
    },
  };
}

/** A string is either JSON or the name of a type. An object may have a bigint as the default of a long. */
function localSchema({ schema, references }: Pick<AvroReference, 'schema' | 'references'>): LocalSchema {
  const { rawJSON } = JSON as unknown as { rawJSON(text: string): unknown };
  const text =
    typeof schema === 'string' && /^\s*["[{/]/.test(schema)
      ? stripComments(schema).trim()
      : JSON.stringify(schema, (_key, value) => (typeof value === 'bigint' ? rawJSON(String(value)) : value));
  return { schemaType: 'AVRO', schema: text, references: localReferences(references, {}, localSchema) };
}
