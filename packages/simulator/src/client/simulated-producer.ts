import type { Cluster, Producer } from '@moldau/client';
import { type Ports, runAfter } from '@moldau/core';
import type { ClientHistory, Send } from '../history/client-history.ts';
import { encodeValue } from './record-value.ts';

export interface ProducerOptions {
  /** Identifies the producer in the history. */
  readonly producer: number;
  readonly topic: string;
  /** The partition that gets most of its records. */
  readonly partition: number;
  /** The partition count of the topic. */
  readonly partitions: number;
  readonly acks: 'all' | 'leader';
  /** The mean pause between bursts. */
  readonly pauseMs: number;
  readonly recordsMax: number;
}

const OLDEST_MS = 10_000;

/** Writes numbered records with the SDK until it is stopped. Some bursts write to two partitions. */
export class SimulatedProducer {
  readonly #ports: Ports;
  readonly #history: ClientHistory;
  readonly #options: ProducerOptions;
  readonly #producer: Producer;
  #stopped = false;
  #open = 0;
  #pauseMs: number;
  /** The last delivery error, if there was one. */
  lastError: string | undefined;

  constructor(ports: Ports, cluster: Cluster, history: ClientHistory, options: ProducerOptions) {
    this.#ports = ports;
    this.#history = history;
    this.#options = options;
    this.#pauseMs = options.pauseMs;
    this.#producer = cluster.producer({ acks: options.acks === 'all' ? 'all' : '1' });
    this.#producer.on('error', ({ message }) => {
      this.lastError = message;
    });
    this.#pause();
  }

  /** Sends twice as often from now on. */
  hurry(): void {
    this.#pauseMs = this.#options.pauseMs / 2;
  }

  /** Stops sending. Records in flight still complete. */
  stop(): void {
    this.#stopped = true;
  }

  /** Whether the producer is stopped and every send has completed. */
  get isIdle(): boolean {
    return this.#stopped && this.#open === 0;
  }

  #pause(): void {
    const { random } = this.#ports;
    runAfter(this.#ports, random.next() * 2 * this.#pauseMs, () => this.#burst());
  }

  #burst(): void {
    if (this.#stopped) return;
    const { random } = this.#ports;
    const { producer, topic, partition: home, partitions, acks, recordsMax } = this.#options;
    const other = random.integer(3) === 0 ? random.integer(partitions) : home;
    // Some bursts have one record. Its batch starts and ends at the same offset, which exposes off-by-one errors.
    const isLone = random.integer(4) === 0;
    for (let left = isLone ? 1 : 1 + random.integer(recordsMax); left > 0; left--) {
      const partition = left % 2 === 0 ? home : other;
      const send = this.#history.send({ producer, partition, acks, idempotent: acks === 'all' });
      const value = encodeValue(send.number, random.integer(200));
      // Timestamps are out of order, so the last record does not always have the maximum timestamp.
      const timestamp = this.#ports.clock.wall() - random.integer(OLDEST_MS);
      this.#open++;
      this.#producer.enqueue({ topic, partition, value, timestamp }, (error, at) =>
        this.#delivered(send, error, at?.offset),
      );
    }
    this.#pause();
  }

  /** After an error the record may or may not be in the log. */
  #delivered(send: Send, error: unknown, offset = -1): void {
    this.#open--;
    if (error !== undefined) return;
    try {
      this.#history.acknowledge(send, offset);
    } catch (violation) {
      // The SDK catches exceptions from callbacks, so the violation is thrown again from a separate event.
      const { clock, timers } = this.#ports;
      timers.at(clock.now(), () => {
        throw violation;
      });
    }
  }
}
