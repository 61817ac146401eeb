import { instantAfter, type MoldauError, type Timer } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import type { ClientPorts } from '../client-ports.ts';
import type { AnyBroker } from './any-broker.ts';
import { type ClusterView, EMPTY_VIEW, updatedView } from './cluster-view.ts';

/** After this long without a response, the request also goes to another broker, because the first one may be down. */
const HEDGE_AFTER_MS = 100;
/** A new broker causes at most one request in this time, because the broker that responds may not know of it yet. */
const BROKER_REFRESH_MS = 500;

export interface MetadataListener {
  /** The topics that the listener uses now. */
  topics(): Iterable<string>;
  changed(view: ClusterView): void;
  /** A retry cannot fix this error. */
  authenticationFailed(error: MoldauError): void;
}

/** Keeps one view of the cluster for all producers and consumers of a client. */
export class MetadataCache {
  readonly #ports: ClientPorts;
  readonly #brokers: AnyBroker;
  readonly #options: { readonly maxAgeMs: number; readonly timeoutMs: number };
  readonly #listeners = new Set<MetadataListener>();
  readonly #topics = new Set<string>();
  #view = EMPTY_VIEW;
  #inFlight: { cancel(): void } | undefined;
  /**
   * True if `refresh` was called while a request was in flight. That response may be too old, so another request
   * follows.
   */
  #needsRefresh = false;
  #refreshTimer: Timer | undefined;
  /** The highest broker epoch in any metadata response. */
  #newestBrokerEpoch = 0;
  #nextBrokerRefresh = Number.NEGATIVE_INFINITY;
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

  /** Returns the function that unsubscribes. */
  listen(listener: MetadataListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Requests metadata now. These topics are also included in later requests, until they are missing and unused. */
  refresh(topics: Iterable<string> = []): void {
    for (const topic of topics) this.#topics.add(topic);
    if (this.#closed) return;
    if (this.#inFlight !== undefined) {
      this.#needsRefresh = true;
      return;
    }
    this.#needsRefresh = false;
    this.#forgetUnusedMissingTopics();
    const { timeoutMs } = this.#options;
    const request = {
      topics: [...this.#topics],
      topicIds: [],
      allTopics: false,
      createMissing: false,
      internal: false,
    };
    const options = { timeoutMs, hedgeAfterMs: HEDGE_AFTER_MS, roundRobin: true };
    this.#inFlight = this.#brokers.call(methods.Admin.Metadata, request, options, (error, response) => {
      this.#inFlight = undefined;
      this.#scheduleRefresh();
      if (response !== undefined) this.#update(response);
      if (error?.error === 'SASL_AUTHENTICATION_FAILED')
        for (const listener of this.#listeners) listener.authenticationFailed(error);
      if (this.#needsRefresh) this.refresh();
    });
  }

  /**
   * Refreshes if a produce or fetch response names a broker that registered after the last metadata response. Otherwise
   * a client of a cluster that has grown would know only the first brokers, and be stranded when they leave.
   */
  noteResponse({ newestBroker }: { readonly newestBroker?: { readonly epoch: number } | undefined }): void {
    if (newestBroker === undefined || newestBroker.epoch <= this.#newestBrokerEpoch) return;
    const now = this.#ports.clock.now();
    if (now < this.#nextBrokerRefresh) return;
    this.#nextBrokerRefresh = now + BROKER_REFRESH_MS;
    this.refresh();
  }

  close(): void {
    this.#closed = true;
    this.#inFlight?.cancel();
    this.#refreshTimer?.cancel();
  }

  #update(response: messages.client.MetadataResponse): void {
    const view = updatedView(this.#view, response);
    // Broker epochs are metadata offsets, so a recovery may lower them too.
    if (view.recoveredAt !== this.#view.recoveredAt) this.#newestBrokerEpoch = 0;
    for (const { epoch } of response.brokers) this.#newestBrokerEpoch = Math.max(this.#newestBrokerEpoch, epoch);
    this.#view = view;
    this.#brokers.setLiveBrokers([...view.brokers.values()]);
    for (const listener of this.#listeners) listener.changed(view);
  }

  #forgetUnusedMissingTopics(): void {
    const unused = new Set(
      this.#topics.values().filter((name) => this.#view.topics.get(name)?.partitions.length === 0),
    );
    if (unused.size === 0) return;
    for (const listener of this.#listeners) for (const name of listener.topics()) unused.delete(name);
    for (const name of unused) this.#topics.delete(name);
    const topics = new Map(this.#view.topics.entries().filter(([name]) => !unused.has(name)));
    this.#view = { ...this.#view, topics };
  }

  /** Schedules the periodic refresh. It also runs after a failed request, or the view could stay stale forever. */
  #scheduleRefresh(): void {
    this.#refreshTimer?.cancel();
    const refreshAt = instantAfter(this.#ports.clock.now(), this.#options.maxAgeMs);
    this.#refreshTimer = this.#ports.timers.at(refreshAt, () => this.refresh());
  }
}
