import { type Ports, runAfter } from '@moldau/core';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import type { TransactionalProducer } from './transactional-producer.ts';

export interface SuccessionOptions {
  /** The producers alternate between two machines, so a predecessor can still run when its successor starts. */
  readonly machines: readonly [SimulatedMachine, SimulatedMachine];
  /** The mean time until the next producer takes over. */
  readonly reignMs: number;
  begin(ports: Ports): TransactionalProducer;
}

/**
 * The successive producers of one transactional id. Some crash in the middle of a transaction, and their requests
 * arrive late. Others keep running until they are fenced.
 */
export class ProducerSuccession {
  readonly #ports: Ports;
  readonly #options: SuccessionOptions;
  readonly #producers: [TransactionalProducer | undefined, TransactionalProducer | undefined] = [undefined, undefined];
  #turn = 0;
  #isStopped = false;

  constructor(ports: Ports, options: SuccessionOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#begin();
    this.#scheduleTakeover();
  }

  /** Lets all running producers finish their current transaction. */
  stop(): void {
    this.#isStopped = true;
    for (const producer of this.#producers) producer?.stop();
  }

  /** After `stop`: describes what is unfinished, or returns undefined. */
  get waitsFor(): string | undefined {
    const busy = this.#producers.find((producer) => producer?.isBusy);
    return busy && `a transactional producer is not done, last error: ${busy.lastError}`;
  }

  #scheduleTakeover(): void {
    const { random } = this.#ports;
    runAfter(this.#ports, random.next() * 2 * this.#options.reignMs, () => {
      if (this.#isStopped) return;
      if (random.integer(2) === 0) this.#end(this.#turn, random.integer(2) === 0 ? 'process' : 'power');
      this.#turn = 1 - this.#turn;
      this.#end(this.#turn, 'process');
      this.#begin();
      this.#scheduleTakeover();
    });
  }

  #end(turn: number, how: 'process' | 'power'): void {
    this.#options.machines[turn]!.crash(how);
    this.#producers[turn] = undefined;
  }

  #begin(): void {
    const turn = this.#turn;
    this.#options.machines[turn]!.start((ports) => {
      const producer = this.#options.begin(ports);
      if (this.#isStopped) producer.stop();
      this.#producers[turn] = producer;
    });
  }
}
