import { Environment } from '@marcbachmann/cel-js';
import { type Readers, Refusal, type Sieve, wrongRequest } from '@moldau/console/worker';
import { decode as decodeMessagePack } from '@msgpack/msgpack';
import { avroDecoder, plainData } from './avro-decoder.ts';
import { protobufDecoder } from './protobuf-decoder.ts';
import { FRAME_BYTES, isFramed, type SchemaRegistry } from './schema-registry.ts';

const SIEVES_MAX = 100;

const cel = new Environment({ homogeneousAggregateLiterals: false })
  .registerVariable('key', 'dyn')
  .registerVariable('value', 'dyn')
  .registerVariable('headers', 'map')
  .registerVariable('timestamp', 'int')
  .registerVariable('partition', 'int')
  .registerVariable('offset', 'int');

/** A search brings the same sieve with each task. */
const made = new Map<string, Readers>();

/** Throws a Refusal for a filter or a schema that is none. */
export function readersOf(sieve: Sieve, registry: SchemaRegistry | undefined): Readers {
  const { where, as, schema, message } = sieve;
  const key = JSON.stringify([where, as, schema, message]);
  const readers = made.get(key) ?? {
    filter: where === undefined ? undefined : filterOf(where),
    decode: decoderOf(sieve, registry),
  };
  if (made.size >= SIEVES_MAX) made.clear();
  made.set(key, readers);
  return readers;
}

function filterOf(where: string): Readers['filter'] {
  const { error, type } = cel.check(where);
  if (error === undefined && (type === 'bool' || type === 'dyn')) return cel.parse(where);
  const place = error?.range === undefined ? '' : ` at character ${error.range.start + 1}`;
  const why = error === undefined ? `it gives ${type}, not true or false` : `${error.summary}${place}`;
  const remedy = 'write CEL over key, value, headers, timestamp, partition and offset: value.status >= 500';
  throw new Refusal(400, 'INVALID_FILTER', 'the filter cannot be used', why, remedy);
}

function decoderOf(sieve: Sieve, registry: SchemaRegistry | undefined): Readers['decode'] {
  const { as, schema } = sieve;
  if (as === 'msgpack') return (value) => plainData(decodeMessagePack(value, { useBigInt64: true }));
  if (as === 'auto') return (value) => (isFramed(value) ? registry?.decode(value) : undefined);
  if (as !== 'avro' && as !== 'protobuf') return () => undefined;
  if (schema !== undefined) return pastedDecoder(sieve, schema);
  if (registry === undefined)
    throw wrongRequest(`${as} needs a schema`, 'give it, or set schema.registry.url on the nodes');
  return (value) => {
    if (!isFramed(value)) throw new Error('the value does not begin with the id of a schema');
    return registry.decode(value);
  };
}

/** Values may have the frame of a registry all the same. */
function pastedDecoder({ as, message }: Sieve, schema: string): Readers['decode'] {
  try {
    if (as === 'protobuf') {
      const decode = protobufDecoder([schema], message);
      return (value) => (isFramed(value) ? decode(value.subarray(FRAME_BYTES), true) : decode(value, false));
    }
    const decode = avroDecoder([schema]);
    return (value) => {
      try {
        return decode(value);
      } catch (error) {
        if (!isFramed(value)) throw error;
        return decode(value.subarray(FRAME_BYTES));
      }
    };
  } catch (error) {
    const remedy = as === 'avro' ? 'give the JSON of an Avro schema' : 'give the text of a .proto file';
    throw new Refusal(
      400,
      'INVALID_SCHEMA',
      'the schema cannot be used',
      (error as Error).message.slice(0, 300),
      remedy,
    );
  }
}
