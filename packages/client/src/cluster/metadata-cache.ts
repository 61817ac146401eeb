import type { Instant, MoldauError, Timer } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { ClientPorts } from '../client-ports.ts';
import type { AnyBroker } from './any-broker.ts';
import { type ClusterView, NOTHING_KNOWN, updatedView } from './cluster-view.ts';

/** A broker that has not answered by then may be the very one whose silence made somebody ask. */
const IMPATIENCE_MS = 100;

/** Keeps one view of the cluster for all producers and consumers of a client. */
export class MetadataCache {
  readonly #ports: ClientPorts;
  readonly #brokers: AnyBroker;
  readonly #options: { readonly maxAgeMs: number; readonly timeoutMs: number };
  readonly #listeners = new Map<(view: ClusterView) => void, (error: MoldauError) => void>();
  readonly #topics = new Set<string>();
  #view = NOTHING_KNOWN;
  #asking: { cancel(): void } | undefined;
  /** Asked again during a call: its answer may be older than the reason. */
  #askAgain = false;
  #aging: Timer | undefined;
  #closed = false;

  constructor(
    ports: ClientPorts,
    brokers: AnyBroker,
    options: { readonly maxAgeMs: number; readonly timeoutMs: number },
  ) {
    this.#ports = ports;
    this.#brokers = brokers;
    this.#options = options;
  }

  get view(): ClusterView {
    return this.#view;
  }

  /** Called with each new view; `refused` when the client cannot log in any more, which no waiting mends. The returned function ends it. */
  listen(listener: (view: ClusterView) => void, refused: (error: MoldauError) => void = () => {}): () => void {
    this.#listeners.set(listener, refused);
    return () => this.#listeners.delete(listener);
  }

  /** Asks now, for these topics too from now on. */
  refresh(topics: Iterable<string> = []): void {
    for (const topic of topics) this.#topics.add(topic);
    if (this.#closed) return;
    if (this.#asking !== undefined) {
      this.#askAgain = true;
      return;
    }
    this.#askAgain = false;
    const { timeoutMs } = this.#options;
    const request = {
      topics: [...this.#topics],
      topicIds: [],
      allTopics: false,
      createMissing: false,
      internal: false,
    };
    const options = { timeoutMs, hedgeAfterMs: IMPATIENCE_MS, roundRobin: true };
    this.#asking = this.#brokers.call(methods.Admin.Metadata, request, options, (error, answer) => {
      this.#asking = undefined;
      this.#renewLater();
      if (answer !== undefined) this.#take(updatedView(this.#view, answer));
      if (error?.error === 'SASL_AUTHENTICATION_FAILED') for (const refused of this.#listeners.values()) refused(error);
      if (this.#askAgain) this.refresh();
    });
  }

  close(): void {
    this.#closed = true;
    this.#asking?.cancel();
    this.#aging?.cancel();
  }

  #take(view: ClusterView): void {
    this.#view = view;
    this.#brokers.learn([...view.brokers.values()]);
    for (const listener of this.#listeners.keys()) listener(view);
  }

  /** After a failure too: nobody else may ask. */
  #renewLater(): void {
    this.#aging?.cancel();
    const renewAt = (this.#ports.clock.now() + this.#options.maxAgeMs) as Instant;
    this.#aging = this.#ports.timers.at(renewAt, () => this.refresh());
  }
}
