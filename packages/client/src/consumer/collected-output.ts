import { AsyncLocalStorage } from 'node:async_hooks';
import type { ClientPorts } from '../client-ports.ts';
import { sendChannel } from '../diagnostics.ts';
import { andThen, isPromise } from '../maybe-promise.ts';
import { warnOfOptions } from '../producer/ignored-options.ts';
import type { AnyProducerRecord } from '../record.ts';
import { encodeRecord, headerPairs } from '../topic/convert-record.ts';
import { awaitRegistry, CODEC_SCHEMA } from '../topic/registry-codecs.ts';
import { isTopic, type OutgoingRecord } from '../topic/topic.ts';
import { usageError } from '../usage-error.ts';
import type { RunTransaction } from './run-options.ts';

/** An encoded record that waits for its transaction. */
export interface Output {
  readonly record: AnyProducerRecord;
  /** Runs a function in the async context of the call of `tx.send`. It is captured only while sends are traced. */
  readonly inContext?: ReturnType<typeof AsyncLocalStorage.snapshot> | undefined;
}

/**
 * The output of one attempt of a transactional handler. A transaction cannot take back single records, so nothing is
 * sent before the attempt has succeeded.
 */
export class CollectedOutput {
  readonly #outputs: (Output | Promise<Output>)[] = [];
  readonly #warn: ClientPorts['warn'];
  readonly #input: object;
  #isOpen = true;
  #registryCodecs: Set<object> | undefined;

  /** `input` is the first record that the handler receives. */
  constructor(warn: ClientPorts['warn'], input: object) {
    this.#input = input;
    this.#warn = warn;
  }

  /** What the handler receives. */
  readonly tx: RunTransaction = { send: (record, unexpected?: unknown) => this.#add(record, unexpected) };

  /**
   * Calls the handler, and resolves to what it has sent. Rejects if it or a codec has failed. `unlessEnded` cuts the wait
   * for a schema registry short.
   */
  async collect(handle: () => unknown, unlessEnded: (wait: Promise<unknown>) => unknown): Promise<readonly Output[]> {
    try {
      await handle();
    } finally {
      this.#isOpen = false;
    }
    if (!this.#outputs.some(isPromise)) return this.#outputs as Output[];
    const encoded = Promise.all(this.#outputs);
    if (this.#registryCodecs !== undefined) {
      awaitRegistry(this.#input, encoded, this.#registryCodecs);
      await unlessEnded(encoded);
    }
    return await encoded;
  }

  #add(given: OutgoingRecord, unexpected: unknown): void {
    warnOfOptions(this.#warn, 'tx.send()', unexpected);
    if (!this.#isOpen)
      throw usageError('INVALID_TXN_STATE', 'send: the handler has ended', 'await all its work before it returns');
    const inContext = sendChannel.hasSubscribers ? AsyncLocalStorage.snapshot() : undefined;
    const isTyped = isTopic(given?.topic);
    const output = andThen(encodeRecord(copyOf(given), this.#warn), (record): Output => {
      return { record: isTyped ? copyOf(record) : record, inContext }; // A codec may reuse its buffer too.
    });
    if (isPromise(output)) output.then(undefined, () => {}); // `collect` reports it, unless the handler fails too.
    if (isPromise(output) && isTopic(given.topic))
      for (const codec of [given.topic.key, given.topic.value])
        if (CODEC_SCHEMA in codec) this.#registryCodecs = (this.#registryCodecs ?? new Set<object>()).add(codec);
    this.#outputs.push(output);
  }
}

/** A handler cannot wait for the acknowledgement, so it must be free to reuse its buffers at once. */
function copyOf<Sent extends OutgoingRecord | AnyProducerRecord>(record: Sent): Sent {
  const { key, value, headers } = { ...record };
  const pairs = headerPairs(headers);
  return {
    ...record,
    ...(key !== undefined && { key: copyBytes(key) }),
    value: copyBytes(value),
    ...(pairs?.every(Array.isArray) && { headers: pairs.map(([name, content]) => [name, copyBytes(content)]) }),
  };
}

/** The copy keeps its class, on which a codec may depend. The `slice` of a Buffer would not copy. */
function copyBytes(content: unknown): unknown {
  const isTypedArray = ArrayBuffer.isView(content) && 'BYTES_PER_ELEMENT' in content;
  return isTypedArray ? Uint8Array.prototype.slice.call(content) : content;
}
