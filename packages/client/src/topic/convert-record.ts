// Applies a topic's codecs to whole records. The results are promises only if a codec is async.
import { andThen, isPromise } from '../maybe-promise.ts';
import { lengthOf } from '../producer/pending-record.ts';
import { typeName } from '../producer/validate-record.ts';
import type { AnyProducerRecord, ConsumerRecord } from '../record.ts';
import type { Codec, DecodeContext, EncodeContext } from './codec.ts';
import { CodecError } from './codec-error.ts';
import { awaitRegistry, CODEC_SCHEMA } from './registry-codecs.ts';
import { isTopic, type OutgoingRecord, type RecordHeaders, type Topic, type TypedRecord } from './topic.ts';

type Part = 'key' | 'value';
type Encoded = string | Uint8Array | null;

/** Returns a copy of the record with its topic's name, bytes and header pairs. Throws or rejects with a CodecError. */
export function encodeRecord(
  record: OutgoingRecord,
  warn: EncodeContext['warn'],
): AnyProducerRecord | Promise<AnyProducerRecord> {
  const { topic } = record;
  const pairs = headerPairs(record.headers);
  // The producer rejects a malformed topic or malformed headers, and names the field.
  if (!isTopic(topic)) return { ...record, ...(pairs && { headers: pairs }) } as AnyProducerRecord;
  const copy = { ...record, topic: topic.name };
  if (pairs === undefined && record.headers !== undefined)
    return { ...copy, key: null, value: null } as AnyProducerRecord;
  const headers = pairs ?? [];
  const encode = (part: Part) =>
    andThen(encodePart(topic[part], copy[part], { topic: topic.name, part, headers, warn }), (encoded) =>
      // A codec may reuse its buffer at its next call, while this record still waits.
      encoded instanceof Uint8Array && encoded !== copy[part] ? Buffer.from(encoded) : encoded,
    );
  // Both codecs start at once, so that they see the record before the caller can change it.
  const key = encode('key');
  if (isPromise(key)) key.then(undefined, () => {}); // The value's codec may throw first.
  const value = encode('value');
  if (isPromise(value)) value.then(undefined, () => {});
  return andThen(key, (key) => andThen(value, (value) => ({ ...copy, key, value, headers }) as AnyProducerRecord));
}

/** Returns the headers as a new array of pairs, or undefined if they are neither an array nor a plain object. */
export function headerPairs(headers: RecordHeaders | undefined): EncodeContext['headers'] | undefined {
  if (Array.isArray(headers)) return headers.map((pair) => (Array.isArray(pair) ? pair.slice() : pair) as never);
  if (Object.prototype.toString.call(headers) !== '[object Object]') return undefined;
  return Object.entries(headers!).filter(([, value]) => value !== undefined);
}

/** Encodes a key or a value. Throws or rejects with a CodecError. */
export function encodePart(codec: Codec, given: unknown, context: EncodeContext): Encoded | Promise<Encoded> {
  return convert(context.topic, context.part, () => callEncode(codec, given, context));
}

function callEncode(codec: Codec, given: unknown, context: EncodeContext): Encoded | Promise<Encoded> {
  // A missing key is null. A missing value is a mistake, and must not become a tombstone.
  if (codec.isNullable && (given === null || (given === undefined && context.part === 'key'))) return null;
  if (given === undefined) throw new TypeError(`the record has no ${context.part}`);
  return andThen(codec.encode(given, context), (encoded) => {
    if (encoded !== undefined && encoded !== null && !Number.isNaN(lengthOf(encoded))) return encoded;
    throw new TypeError(`the codec returned ${typeName(encoded)} instead of a string or a Uint8Array`);
  });
}

/** Throws or rejects with a CodecError. */
export function decodeRecord(
  topic: Topic,
  raw: ConsumerRecord,
  warn: DecodeContext['warn'],
): TypedRecord | Promise<TypedRecord> {
  const decode = (part: Part) => decodePart(topic[part], raw, part, warn);
  return andThen(decode('key'), (key) => andThen(decode('value'), (value) => new DecodedRecord(raw, key, value)));
}

/** Decodes a record's key or value. Throws or rejects with a CodecError. */
export function decodePart(codec: Codec, raw: ConsumerRecord, part: Part, warn: DecodeContext['warn']): unknown {
  const decoded = convert(raw, part, () => {
    const content = raw[part];
    if (content !== null) return codec.decode(content, { topic: raw.topic, part, headers: raw.headers, warn });
    if (codec.isNullable) return null;
    throw new TypeError(`the ${part} is null, which only a nullable() codec allows`);
  });
  if (isPromise(decoded) && CODEC_SCHEMA in codec) awaitRegistry(raw, decoded, [codec]);
  return decoded;
}

function convert<Result>(
  source: ConsumerRecord | string,
  part: Part,
  work: () => Result | PromiseLike<Result>,
): Result | Promise<Result> {
  const fail = (cause: unknown): never => {
    throw new CodecError(source, part, cause);
  };
  try {
    const result = work();
    return isPromise(result) ? Promise.resolve(result).catch(fail) : result;
  } catch (cause) {
    return fail(cause);
  }
}

class DecodedRecord implements TypedRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: ConsumerRecord['offset'];
  readonly timestamp: ConsumerRecord['timestamp'];
  readonly leaderEpoch: number;
  readonly key: unknown;
  readonly value: unknown;
  readonly headers: ConsumerRecord['headers'];
  /** It is an ordinary field, so that a copy of the record can still be committed. */
  readonly raw: ConsumerRecord;
  /** It is a field too, and bound to the record, so that it survives both copying and destructuring. */
  readonly header: TypedRecord['header'];

  constructor(raw: ConsumerRecord, key: unknown, value: unknown) {
    this.topic = raw.topic;
    this.partition = raw.partition;
    this.offset = raw.offset;
    this.timestamp = raw.timestamp;
    this.leaderEpoch = raw.leaderEpoch;
    this.key = key;
    this.value = value;
    this.headers = raw.headers;
    this.raw = raw;
    this.header = (wanted) => raw.headers.findLast(([name]) => name === wanted)?.[1]?.toString();
  }
}
