import { createRequire } from 'node:module';
import type { Codec, StandardSchema } from '@moldau/client';
import { systemClock } from '@moldau/client/system';
import { checkOptions, MoldauError } from '@moldau/core';
import { avroFormat } from '../avro/avro-format.ts';
import type {
  AvroCodecOptions,
  JsonCodecOptions,
  SchemaCodecOptions,
  SchemaRegistryOptions,
} from '../codec-options.ts';
import { fileText } from '../file-text.ts';
import { jsonFormat } from '../json/json-format.ts';
import { LookupCache } from '../lookup-cache.ts';
import { protobufFormat } from '../protobuf/protobuf-format.ts';
import type { ProtobufSchema } from '../protobuf/protobuf-schema.ts';
import { CODEC_OPTIONS, type CodecHost, registryCodec } from '../registry-codec.ts';
import { RegistryClient } from './registry-client.ts';

/** Creates codecs whose schemas are in one registry. */
export interface SchemaRegistry {
  /**
   * Returns a codec like `json(schema)` that registers the JSON Schema of the schema's input. Its consumers also read
   * plain JSON, and never call the registry. With zod, it writes the defaults of omitted fields into values, and warns
   * of a record that violates the registered schema.
   *
   * @param schema A schema of zod or ArkType, or one of valibot inside `toStandardJsonSchema`.
   * @throws INVALID_CONFIG for an invalid option, or if the schema cannot be converted to JSON Schema.
   */
  json<Value, Input = Value>(schema: StandardSchema<Input, Value>, options?: JsonCodecOptions): Codec<Value, Input>;
  /**
   * Returns a codec for Avro. Its consumers fetch each writer's schema, and resolve it to this one.
   *
   * @param schema An Avro schema, as an object or as the text or the bytes of an `.avsc` file.
   * @throws INVALID_CONFIG for an invalid option or schema.
   */
  avro<Value = unknown, Input = Value>(schema: object | string, options?: AvroCodecOptions): Codec<Value, Input>;
  /**
   * Returns a codec for one Protobuf message, and registers the files that it imports under their paths. Its consumers
   * call the registry only for a record whose message indexes are not this message's.
   *
   * @param schema A message's schema that `protoc-gen-es` has generated.
   * @throws INVALID_CONFIG for an invalid option or schema, or if the package `@bufbuild/protobuf` is not installed.
   */
  protobuf<Value = unknown>(schema: ProtobufSchema<Value>, options?: SchemaCodecOptions): Codec<Value>;
  /**
   * Ends the requests of its codecs, which during an outage would keep the process alive until their timeouts. Call it
   * after closing the client. The codecs then work only with the schemas that they have already.
   */
  close(): void;
}

/**
 * Returns the codecs of a registry that has Confluent's API. It connects when a codec needs to, and keeps no process alive while it is idle.
 *
 * @throws INVALID_CONFIG for an unknown or invalid option.
 */
export function schemaRegistry(options: SchemaRegistryOptions): SchemaRegistry {
  const registry = new RegistryClient(options);
  const host: CodecHost = {
    registry,
    options: { ...options },
    clock: systemClock,
    writers: new LookupCache(systemClock),
  };
  return {
    json(schema, given = {}) {
      checkOptions(given, { ...CODEC_OPTIONS, references: true, jsonSchema: true, largeIntegers: true, widen: true });
      const { references, jsonSchema, largeIntegers, widen, ...common } = given;
      return registryCodec(host, jsonFormat(schema, { references, jsonSchema, largeIntegers, widen }), common);
    },
    avro(schema, given = {}) {
      checkOptions(given, { ...CODEC_OPTIONS, references: true, logicalTypes: true });
      const { references, logicalTypes, ...common } = given;
      return registryCodec(host, avroFormat(fileText(schema), references, logicalTypes), common);
    },
    protobuf: (schema, given) => registryCodec(host, protobufFormat(loadPeer, schema), given),
    close: () => registry.close(),
  };
}

/** Loads a module of the optional peer dependency. */
function loadPeer(module: string): unknown {
  try {
    return createRequire(import.meta.url)(module);
  } catch (cause) {
    const hint = 'run `npm install @bufbuild/protobuf`';
    throw new MoldauError('INVALID_CONFIG', `schemas.protobuf() cannot load ${module}`, { hint, cause, isLocal: true });
  }
}
