import type { Clock, Timer, Timers } from '@moldau/core';

export interface MessageBatcherPorts {
  readonly clock: Clock;
  readonly timers: Timers;
}

/** What one turn of the loop has to say to a peer. It leaves in one message, which costs more than all that is in it. */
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

  /** What has not left is never said. */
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
