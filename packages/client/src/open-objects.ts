// An application may create a producer for each request, and never close it. So each new producer makes the client
// suspend its oldest idle ones. Those end their streams, and the client drops its references to them, so that they can
// be collected. The next send resumes a producer. Consumers and queues own partitions and locks, so they only cause a
// warning.
import type { ClientPorts } from './client-ports.ts';
import type { Consumer } from './consumer.ts';
import { suspend } from './producer/producer-contract.ts';
import type { Producer } from './producer.ts';
import type { Queue } from './queue.ts';
import { warnOnce } from './warn-once.ts';

/** More producers keep their streams only while they have records, or if they resume after the last one was created. */
export const CONNECTED_PRODUCERS_MAX = 16;
/** This many unclosed objects of one kind are probably a leak. */
export const WARN_ABOVE = 100;

export type Opened = Producer | Consumer | Queue;
export type OpenedKind = 'producer' | 'consumer' | 'queue';

/** The producers, consumers and queues that a client must close. */
export class OpenObjects {
  readonly #warn: ClientPorts['warn'];
  readonly #all = new Set<Opened>();
  /** The producers that are not suspended, in the order in which they were created or resumed. */
  readonly #connected = new Set<Producer>();
  /** They include the producers that were released. */
  readonly #counts = { producer: 0, consumer: 0, queue: 0 };
  #isClosing = false;

  constructor(warn: ClientPorts['warn']) {
    this.#warn = warn;
  }

  [Symbol.iterator](): IterableIterator<Opened> {
    return this.#all.values();
  }

  add(kind: OpenedKind, opened: Opened): void {
    this.#all.add(opened);
    if (++this.#counts[kind] <= WARN_ABOVE) return;
    const advice = `each call of client.${kind}() creates a new one, so reuse it, or close it after use`;
    warnOnce(this.#warn, `a client has more than ${WARN_ABOVE} ${kind}s that are not closed; ${advice}`);
  }

  addProducer(producer: Producer): void {
    for (const older of this.#connected) {
      if (this.#connected.size < CONNECTED_PRODUCERS_MAX) break;
      if (older[suspend](() => this.#all.delete(older))) this.#connected.delete(older);
    }
    this.#connected.add(producer);
    this.add('producer', producer);
  }

  /** Takes back a suspended producer. Returns false if the client has closed its producers meanwhile. */
  resume(producer: Producer): boolean {
    this.#all.add(producer);
    this.#connected.add(producer);
    return !this.#isClosing;
  }

  closed(kind: OpenedKind, opened: Opened): void {
    this.#counts[kind]--;
    this.#all.delete(opened);
    this.#connected.delete(opened as Producer);
  }

  /** Returns what is left to close. A producer that resumes afterward closes itself. */
  beginLastClose(): Opened[] {
    this.#isClosing = true;
    return [...this.#all];
  }
}
