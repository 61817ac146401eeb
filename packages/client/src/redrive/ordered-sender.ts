// A record that is too large is sent again with compression, because the original may have fit only that way. That takes
// a second producer, so the records after it must wait. A redrive may not be allowed to read a topic's size limit, and
// learns it instead: only a record that is larger than all that its topic has accepted holds back the later ones.
import { isRecordError, type MoldauError, pushAll } from '@moldau/core';
import type { LibraryClient } from '../library-client.ts';
import { sizeOf } from '../producer/pending-record.ts';
import { isTooLarge } from '../producer/produce-errors.ts';
import type { Producer } from '../producer.ts';
import type { ProducerRecord } from '../record.ts';

const RECORD_BYTES_MAX = 64 * 1024 * 1024;

export interface SendFailure {
  readonly error: MoldauError;
  /** Whether the record itself is at fault, so that another attempt would fail too. */
  readonly isFinal: boolean;
}

/** Sends the records of a redrive in their order. */
export class OrderedSender {
  readonly #plain: Producer;
  readonly #compressing: Producer;
  /** By topic, the size of the largest record that it has accepted from the plain producer. */
  readonly #acceptedBytes = new Map<string, number>();
  /** After that, a send fails as an invalid request, which is not its record's fault. */
  #isClosed = false;

  constructor(client: LibraryClient, onStalled: (message: string) => void) {
    const watched = (producer: Producer) =>
      producer
        .on('error', () => {}) // the caller reports the record
        .on('stalled', ({ message }) => onStalled(message));
    this.#plain = watched(client.producer({}));
    this.#compressing = watched(client.producer({ compressionType: 'zstd', maxRequestSize: RECORD_BYTES_MAX }));
  }

  /** Returns the failure of each record, or undefined. Those that still wait after a failure that is not final share it. */
  async send(records: readonly ProducerRecord[]): Promise<(SendFailure | undefined)[]> {
    const results: (SendFailure | undefined)[] = [];
    while (results.length < records.length) {
      const rest = records.slice(results.length);
      const larger = rest.findIndex((record) => this.#isLargest(record));
      pushAll(results, await this.#sendTogether(larger < 0 ? rest : rest.slice(0, larger + 1)));
      const stop = results.find((failure) => failure?.isFinal === false);
      if (stop !== undefined) return records.map((_, index) => (index < results.length ? results[index] : stop));
    }
    return results;
  }

  async close(timeoutMs: number): Promise<void> {
    this.#isClosed = true;
    await Promise.all([this.#plain, this.#compressing].map((producer) => producer.close({ timeoutMs })));
  }

  /**
   * Only the last record may be compressed. An earlier one is too large only if the limit was lowered, or if the client
   * compresses and it shrinks less. That stops the redrive, and the next run sends it before its successors.
   */
  async #sendTogether(records: readonly ProducerRecord[]): Promise<(SendFailure | undefined)[]> {
    const errors = await Promise.all(records.map((record) => errorOf(this.#plain.send(record))));
    for (const [index, record] of records.entries())
      if (errors[index] === undefined && this.#isLargest(record)) this.#acceptedBytes.set(record.topic, sizeOf(record));
    const last = errors.pop();
    const earlier = errors.map((error) => error && { error, isFinal: this.#isFinal(error) && !isTooLarge(error) });
    const error = last && isTooLarge(last) ? await errorOf(this.#compressing.send(records.at(-1)!)) : last;
    return [...earlier, error && { error, isFinal: this.#isFinal(error) }];
  }

  #isLargest(record: ProducerRecord): boolean {
    return sizeOf(record) > (this.#acceptedBytes.get(record.topic) ?? 0);
  }

  #isFinal(error: MoldauError): boolean {
    return !this.#isClosed && isRecordError(error);
  }
}

function errorOf(sent: Promise<unknown>): Promise<MoldauError | undefined> {
  return sent.then(
    () => undefined,
    (error: MoldauError) => error,
  );
}
