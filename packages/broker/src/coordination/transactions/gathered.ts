import type { Clock, Timer, Timers } from '@moldau/core';

export interface GatheredPorts {
  readonly clock: Clock;
  readonly timers: Timers;
}

/** What one turn of the loop has to say to a peer. It leaves in one message, which costs more than all that is in it. */
export class Gathered<Item> {
  readonly #ports: GatheredPorts;
  readonly #say: (items: Item[]) => void;
  #items: Item[] = [];
  #turnEnd: Timer | undefined;

  constructor(ports: GatheredPorts, say: (items: Item[]) => void) {
    this.#ports = ports;
    this.#say = say;
  }

  add(item: Item): void {
    const { clock, timers } = this.#ports;
    if (this.#items.push(item) === 1) this.#turnEnd = timers.at(clock.now(), () => this.#say(this.#take()));
  }

  /** What has not left is never said. */
  drop(): void {
    this.#turnEnd?.cancel();
    this.#take();
  }

  #take(): Item[] {
    const items = this.#items;
    this.#items = [];
    return items;
  }
}
