import { type Instant, instantAfter, invalidCall, MoldauError, type Timer } from '@moldau/core';
import type { ClientParts } from '../client-parts.ts';
import { isPromise } from '../maybe-promise.ts';
import type { AnyProducerRecord } from '../record.ts';
import { encodeRecord } from '../topic/convert-record.ts';
import { isTopic, type OutgoingRecord } from '../topic/topic.ts';
import { Fifo } from './fifo.ts';
import type { Listener } from './pending-record.ts';
import { Withdrawable } from './waiting-records.ts';

/** The producer counts as full while this many records wait, because their size is not known yet. */
const WAITING_MAX = 1000;

/** Where encoded records go. */
export interface EncodedRecords {
  append(record: AnyProducerRecord, listener: Listener | undefined, token: unknown): void;
  reject(topic: string, error: MoldauError, listener: Listener | undefined, token: unknown): void;
}

interface Entry {
  readonly topic: string;
  readonly listener: Listener | undefined;
  readonly token: unknown;
  readonly acceptedAt: Instant;
  /** Undefined while a codec is working. */
  outcome: AnyProducerRecord | MoldauError | undefined;
  /** Called when this record and all earlier ones have left the queue. */
  followers?: (() => void)[];
}

/** Encodes records, and passes them on in the order of the calls. While an async codec works, later records wait. */
export class EncodingQueue {
  readonly #parts: ClientParts;
  readonly #target: EncodedRecords;
  readonly #entries = new Fifo<Entry>();
  readonly #withdrawable = new Map<Withdrawable, Entry>();
  #last: Entry | undefined;
  #timer: Timer | undefined;

  constructor(parts: ClientParts, target: EncodedRecords) {
    this.#parts = parts;
    this.#target = target;
  }

  get isEmpty(): boolean {
    return this.#last === undefined;
  }

  get isFull(): boolean {
    return this.#last !== undefined && this.#entries.length >= WAITING_MAX;
  }

  add(record: OutgoingRecord, listener: Listener | undefined, token: unknown): void {
    const topic = topicNameOf(record);
    const entry: Entry = { topic, listener, token, acceptedAt: this.#parts.ports.clock.now(), outcome: undefined };
    try {
      const encoded = encodeRecord(record, this.#parts.ports.warn);
      const settle = (outcome: Entry['outcome']) => {
        entry.outcome ??= outcome;
        this.#release();
      };
      if (isPromise(encoded)) encoded.then(settle, settle);
      else entry.outcome = encoded;
    } catch (cause) {
      entry.outcome =
        cause instanceof MoldauError ? cause : invalidCall(`cannot read a record for ${topic}`, { cause });
    }
    if (this.isEmpty && entry.outcome !== undefined) return this.#passOn(entry);
    this.#entries.push(entry);
    if (token instanceof Withdrawable) this.#withdrawable.set(token, entry);
    this.#last = entry;
    this.#release();
  }

  /** Calls `work` when all records added so far have left the queue. */
  afterAll(work: () => void): void {
    if (this.#last === undefined) return work();
    this.#last.followers ??= [];
    this.#last.followers.push(work);
  }

  /** Makes sure that a waiting record is never sent. Returns false if it has left the queue. */
  withdraw(token: Withdrawable, error: () => MoldauError): boolean {
    const entry = this.#withdrawable.get(token);
    if (entry === undefined) return false;
    entry.outcome = error();
    this.#release();
    return true;
  }

  /** Fails all waiting records. */
  abandon(error: MoldauError): void {
    for (const entry of this.#entries) entry.outcome = error;
    this.#release();
  }

  #release(): void {
    for (let entry = this.#entries.first; entry?.outcome !== undefined; entry = this.#entries.first) {
      this.#timer?.cancel();
      this.#timer = undefined;
      this.#entries.shift();
      if (entry.token instanceof Withdrawable) this.#withdrawable.delete(entry.token);
      if (entry === this.#last) this.#last = undefined;
      this.#passOn(entry);
      for (const work of entry.followers ?? []) work();
    }
    const { first } = this.#entries;
    if (first !== undefined) this.#timer ??= this.#limit(first);
  }

  #limit(entry: Entry): Timer {
    const maxBlockMs = this.#parts.configuration['max.block.ms'];
    return this.#parts.ports.timers.at(instantAfter(entry.acceptedAt, maxBlockMs), () => {
      const what = `the codec of ${entry.topic} did not return within ${maxBlockMs} ms, so the record was not sent`;
      entry.outcome ??= new MoldauError('REQUEST_TIMED_OUT', what, { isLocal: true });
      this.#release();
    });
  }

  #passOn({ topic, outcome, listener, token }: Entry): void {
    if (outcome instanceof MoldauError) this.#target.reject(topic, outcome, listener, token);
    else this.#target.append(outcome!, listener, token);
  }
}

export function topicNameOf({ topic }: OutgoingRecord): string {
  return isTopic(topic) ? topic.name : topic;
}
