import type { Clock, Timer, Timers } from '@moldau/core';

export interface MessageBatcherPorts {
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Collects the items added in one event-loop iteration and sends them as one message, to save per-message overhead. */
export class MessageBatcher<Item> {
  readonly #ports: MessageBatcherPorts;
  readonly #send: (items: Item[]) => void;
  #items: Item[] = [];
  #flushTimer: Timer | undefined;

  constructor(ports: MessageBatcherPorts, send: (items: Item[]) => void) {
    this.#ports = ports;
    this.#send = send;
  }

  add(item: Item): void {
    const { clock, timers } = this.#ports;
    if (this.#items.push(item) === 1) this.#flushTimer = timers.at(clock.now(), () => this.#send(this.#take()));
  }

  /** Discards the items that have not been sent. */
  drop(): void {
    this.#flushTimer?.cancel();
    this.#take();
  }

  #take(): Item[] {
    const items = this.#items;
    this.#items = [];
    return items;
  }
}
