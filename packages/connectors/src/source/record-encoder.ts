import { Buffer } from 'node:buffer'; // The global `Buffer` is a getter, which is slower.
import { type AnyProducerRecord, MoldauError, type OutgoingRecord, type ProducerOptions } from '@moldau/client';
import { encodeRecord, isPromise, isUsageError, sizeOf, validateRecord } from '@moldau/client/internal';
import {
  checkSettingsAreKnown,
  confirmMissing,
  describeTopics,
  recordBytesOf,
  rejectionOf,
  type TopicFacts,
  withTimestampMargin,
} from '@moldau/processing/runtime';
import { type ConnectorRun, outageOf, retryInRun } from '../connector-run.ts';
import { InvalidDataError } from '../errors.ts';

/** No record is rejected because of an older description of its topic. */
const DESCRIPTION_VALID_MS = 1000;
/** Records can name any number of missing topics. */
const DESCRIPTIONS_MAX = 10_000;
/** The most that the two lengths of a header need beyond the estimate of `sizeOf`. */
const HEADER_MARGIN_BYTES = 5;
/** Compression makes random bytes larger, but this fraction of a limit still fits. */
const INCOMPRESSIBLE_FRACTION = 0.98;

/** A record that is not encoded or checked again. It copies bytes, because a codec or a source may reuse its buffers. */
class EncodedRecord {
  readonly #bytes: number;

  constructor(record: AnyProducerRecord, bytes: number) {
    const own = Object.assign(this, record as object) as Record<string, unknown>;
    const { key, value, headers } = record;
    if (typeof key !== 'string') own.key = copyOf(key);
    if (typeof value !== 'string') own.value = copyOf(value);
    if (headers?.length) own.headers = headers.map(([name, content]) => [name, copyOf(content)]);
    this.#bytes = withHeaderMargins(record, bytes);
  }

  get bytes(): number {
    return this.#bytes;
  }
}

type Encoded = EncodedRecord & AnyProducerRecord;

/** Encodes the records of a source, and rejects those that would fail every transaction. */
export class RecordEncoder {
  readonly #run: ConnectorRun;
  readonly #sender: Parameters<typeof rejectionOf>[0];
  /** The source waits for one of these topics if it is missing. */
  readonly #declared: ReadonlySet<string>;
  /** The limits of each topic, or why it cannot be written. */
  readonly #topics = new Map<string, { readonly found: TopicFacts | string; readonly at: number }>();
  #needsMargins = false;

  constructor(run: ConnectorRun, declared: ReadonlyMap<string, TopicFacts>, producer: ProducerOptions) {
    this.#run = run;
    this.#sender = { ports: run.ports, recordBytes: recordBytesOf(producer) };
    this.#declared = new Set(declared.keys());
    for (const [name, found] of declared) this.#topics.set(name, { found, at: run.ports.clock.now() });
  }

  readonly encode = (record: OutgoingRecord): Encoded | Promise<Encoded> => {
    if (record instanceof EncodedRecord) return record as Encoded;
    let encoded: ReturnType<typeof encodeRecord>;
    try {
      const isEncoded = typeof record.topic === 'string' && record.headers === undefined;
      encoded = isEncoded ? (record as AnyProducerRecord) : encodeRecord(record, this.#run.ports.warn);
    } catch (error) {
      return rethrowAsInvalid(error);
    }
    return isPromise(encoded) ? encoded.then(this.#accept, rethrowAsInvalid) : this.#accept(encoded);
  };

  /** Called after a failed commit. `needsMargins` means that the brokers reject a record despite current limits. */
  forgetLimits(needsMargins: boolean): void {
    this.#topics.clear();
    this.#needsMargins ||= needsMargins;
  }

  readonly #accept = (given: AnyProducerRecord): Encoded | Promise<Encoded> => {
    const { clock } = this.#run.ports;
    const bytes = typeof (given.timestamp ?? 0) === 'number' ? sizeOf(given) : Number.NaN;
    if (Number.isNaN(bytes)) rethrowAsInvalid(validateRecord(given, bytes, clock.wall(), clock.wall()));
    const record = new EncodedRecord(given, bytes) as Encoded;
    const known = this.#topics.get(record.topic);
    if (known !== undefined) {
      const problem = this.#problemOf(record, known.found);
      if (problem === undefined) return record;
      if (clock.now() - known.at < DESCRIPTION_VALID_MS) throw new InvalidDataError(problem);
    }
    return retryInRun(this.#run, () => this.#describe(record.topic)).then((found) => {
      if (this.#topics.size >= DESCRIPTIONS_MAX) this.#topics.clear();
      this.#topics.set(record.topic, { found, at: clock.now() });
      return this.#accept(record);
    });
  };

  #problemOf(record: Encoded, found: TopicFacts | string): string | undefined {
    if (typeof found === 'string') return found;
    const { topic, partition = 0 } = record;
    if (!Number.isInteger(partition) || partition < 0 || partition >= found.partitions)
      return `${topic} has no partition ${typeof partition === 'number' ? partition : `of type ${typeof partition}`}`;
    return rejectionOf(this.#sender, record, record.bytes, found)?.message;
  }

  async #describe(topic: string): Promise<TopicFacts | string> {
    const isDeclared = this.#declared.has(topic);
    if (!isDeclared && (!/^(?!__)[\w.-]{1,249}$/.test(topic) || topic === `${this.#run.name}.tasks`))
      return `a source cannot write to the topic ${JSON.stringify(topic.slice(0, 250))}`;
    try {
      const found = (await describeTopics(this.#run, [topic], this.#run.lifetime.ending)).get(topic);
      if (found === undefined && isDeclared) throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', topic);
      if (found === undefined) {
        await confirmMissing(this.#run, [topic], this.#run.lifetime.ending);
        return `the topic ${topic} does not exist`;
      }
      checkSettingsAreKnown(topic, found);
      if (!this.#needsMargins) return found;
      return { ...withTimestampMargin(found), recordBytes: found.recordBytes * INCOMPRESSIBLE_FRACTION };
    } catch (error) {
      const name = error instanceof MoldauError && error.error;
      if (isDeclared || (name !== 'TOPIC_AUTHORIZATION_FAILED' && name !== 'INVALID_TOPIC_EXCEPTION')) throw error;
      return (error as MoldauError).message;
    }
  }
}

/** Returns the size that is compared with a topic's limit. `bytes` is the estimate of `sizeOf`. */
export function withHeaderMargins({ headers }: AnyProducerRecord, bytes: number): number {
  return (
    headers?.reduce((sum, [name]) => sum + Buffer.byteLength(name) - name.length + HEADER_MARGIN_BYTES, bytes) ?? bytes
  );
}

function copyOf(content: AnyProducerRecord['key']): AnyProducerRecord['value'] {
  return ArrayBuffer.isView(content) ? Buffer.from(content) : (content ?? null);
}

/** An outage or a misuse of a codec is not the fault of the record. */
function rethrowAsInvalid(cause: unknown): never {
  if (outageOf(cause) !== undefined || isUsageError(cause)) throw cause;
  throw new InvalidDataError((cause as Error).message, { cause });
}
