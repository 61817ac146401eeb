import { runAfter, type Timer } from '@moldau/core';
import type { ClientParts } from '../client-parts.ts';
import { isPromise } from '../maybe-promise.ts';
import type { ConsumerRecord } from '../record.ts';
import { CodecError } from '../topic/codec-error.ts';
import { decodeRecord } from '../topic/convert-record.ts';
import type { Topic, TypedRecord } from '../topic/topic.ts';
import type { PartitionReader } from './partition-reader.ts';

const PENDING = Symbol('pending');

type Decoding = TypedRecord | CodecError | typeof PENDING;

/**
 * Decodes the records of typed topics while they are still in their partition's buffer. A poll takes only decoded
 * records, so neither the position nor a commit can pass a record that is undecodable or waits for an async codec.
 */
export class RecordDecoder {
  readonly #parts: ClientParts;
  readonly #topics: ReadonlyMap<string, Topic>;
  readonly #decoded: () => void;
  readonly #decodings = new WeakMap<ConsumerRecord, Decoding>();
  /** The partitions whose next record was undecodable when a poll last looked. */
  readonly #failing = new Set<PartitionReader>();
  /** One for each record that an async codec is working on. A waiting poll has no other limit. */
  readonly #timeouts = new Set<Timer>();

  /** `decoded` is called when an async codec has finished a record. */
  constructor(parts: ClientParts, topics: readonly Topic[], decoded: () => void) {
    this.#parts = parts;
    this.#topics = new Map(topics.map((topic) => [topic.name, topic]));
    this.#decoded = decoded;
  }

  /** Decodes a record that was taken as bytes. Throws or rejects with a CodecError. */
  decode(record: ConsumerRecord): TypedRecord | Promise<TypedRecord> {
    return decodeRecord(this.#topics.get(record.topic)!, record, this.#parts.ports.warn);
  }

  /** Cancels the timers, which would keep the process alive. */
  stop(): void {
    for (const timer of this.#timeouts) timer.cancel();
  }

  /** Whether `throwFailure` may have an error to throw. */
  get hasFailure(): boolean {
    return this.#failing.size > 0;
  }

  /** Returns a function that starts decoding a partition's next records, and returns how many a poll may take now. */
  roomFor(maxRecords: number): (reader: PartitionReader) => number {
    return (reader) => this.#prepare(reader, maxRecords);
  }

  #prepare(reader: PartitionReader, maxRecords: number): number {
    const ahead = reader.peek(maxRecords);
    // Taking then yields no record, but it passes transaction markers and reports a corrupt batch.
    if (ahead.length === 0) return 1;
    let ready = 0;
    for (const [index, record] of ahead.entries()) {
      const decoding = this.#decodings.get(record) ?? this.#start(record);
      if (decoding instanceof CodecError) {
        if (index === 0) this.#failing.add(reader);
        break;
      }
      if (decoding !== PENDING && index === ready) ready++;
    }
    return ready;
  }

  /** Returns the decoded form of records that `roomFor` allowed a poll to take. */
  resultsOf(records: readonly ConsumerRecord[]): TypedRecord[] {
    return records.map((record) => this.#decodings.get(record) as TypedRecord);
  }

  /** Throws if a partition cannot continue because of its next record. A later poll decodes that record again. */
  throwFailure(isAssigned: (reader: PartitionReader) => boolean): void {
    for (const reader of this.#failing) {
      this.#failing.delete(reader);
      const [next] = isAssigned(reader) ? reader.peek(1) : [];
      const decoding = next && this.#decodings.get(next);
      if (!(decoding instanceof CodecError)) continue;
      this.#decodings.delete(next!);
      throw decoding;
    }
  }

  #start(record: ConsumerRecord): Decoding {
    let decoding: Decoding = PENDING;
    try {
      const result = this.decode(record);
      if (isPromise(result)) this.#await(record, result);
      else decoding = result;
    } catch (error) {
      decoding = error as CodecError;
    }
    this.#decodings.set(record, decoding);
    return decoding;
  }

  #await(record: ConsumerRecord, result: PromiseLike<TypedRecord>): void {
    const { configuration, ports } = this.#parts;
    const timeoutMs = configuration['default.api.timeout.ms'];
    const settle = (outcome: Decoding) => {
      if (!this.#timeouts.delete(timer)) return;
      timer.cancel();
      this.#decodings.set(record, outcome);
      this.#decoded();
    };
    const timer = runAfter(ports, timeoutMs, () => {
      const cause = Object.assign(new Error(`a codec did not return within ${timeoutMs} ms`), { retriable: true });
      settle(new CodecError(record, 'value', cause));
    });
    this.#timeouts.add(timer);
    result.then(settle, settle);
  }
}
