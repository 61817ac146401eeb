import { closeSync, openSync, writeSync } from 'node:fs';
import type { ConsumerRecord, TopicPartition } from '@moldau/client';
import type { HistoryEvent, ReadRecord } from './events.ts';

const LINES_PER_WRITE = 500;

/** Collects the events of a round, and writes them to a file as JSON lines. */
export class HistoryLog implements Disposable {
  readonly events: HistoryEvent[] = [];
  #file: number | undefined;
  #lines: string[] = [];

  constructor(path: string) {
    this.#file = openSync(path, 'w');
  }

  add(event: HistoryEvent): void {
    if (this.#file === undefined) return;
    this.events.push(event);
    if (this.#lines.push(`${JSON.stringify({ at: now(), ...event })}\n`) >= LINES_PER_WRITE) this.#write(this.#file);
  }

  note(text: string): void {
    this.add({ type: 'note', text });
  }

  [Symbol.dispose](): void {
    if (this.#file === undefined) return;
    this.#write(this.#file);
    closeSync(this.#file);
    this.#file = undefined;
  }

  #write(file: number): void {
    writeSync(file, this.#lines.join(''));
    this.#lines = [];
  }
}

/** In ms of CLOCK_MONOTONIC, which Java's `System.nanoTime` reads too. */
export function now(): number {
  return Number(process.hrtime.bigint() / 1000n) / 1000;
}

export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export function byPartition(records: readonly ConsumerRecord[]): [partition: string, records: ReadRecord[]][] {
  return Array.from(Map.groupBy(records, partitionName), ([partition, some]) => [
    partition,
    some.map(({ offset, value }) => [offset, String(value)]),
  ]);
}
