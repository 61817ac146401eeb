import type { Clock, Timer, Timers } from '@moldau/core';

export interface MessageBatcherPorts {
  readonly clock: Clock;
  readonly timers: Timers;
}

/**
 * Sends the items of one event-loop iteration to a peer as one message, because a message costs more than its items.
 */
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
