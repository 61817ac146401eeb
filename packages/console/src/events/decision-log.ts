import type { Clock, Timers } from '@moldau/core';
import { batchBytes, nextOffset } from '@moldau/records';
import { perNode } from '../per-node.ts';
import { type Turns, turnsOf } from '../turns.ts';
import { type Decision, stepThrough } from './decision.ts';

/** The metadata log of this node. */
export interface MetadataReader {
  readonly startOffset: number;
  /** Some kilobytes of whole batches, from the one that holds `from` on. Undefined: they have left the log. */
  readBatches(from: number): Promise<Buffer | undefined>;
}

/** An idle controller writes as many empty records in 17 minutes. */
const STRETCH_OFFSETS = 2048;
const KEPT_STRETCHES_MAX = 512;
const KEPT_DECISIONS_MAX = 20_000;

interface Stretch {
  /** Oldest first. */
  readonly decisions: Decision[];
  /** All of the stretch that lies below is read. */
  readTo: number;
  /** Two visitors take turns. */
  reading: Promise<void>;
}

/** Reads the metadata log from its end towards its start, a stretch at a time, and remembers the stretches last asked for. */
export class DecisionLog {
  /** For all that is done with its decisions. */
  readonly turns: Pick<Turns, 'each'>;
  readonly #log: MetadataReader;
  /** By first offset; the one asked for last comes last. */
  readonly #stretches = new Map<number, Stretch>();

  constructor(log: MetadataReader, turns: Pick<Turns, 'each'>) {
    this.#log = log;
    this.turns = turns;
  }

  /** What lies below `before`, which must be committed, newest first; with each part the offset down to which it reaches. */
  async *backwards(before: number): AsyncGenerator<{ readonly decisions: Decision[]; readonly from: number }> {
    for (let to = before; to > this.#log.startOffset; ) {
      const from = Math.floor((to - 1) / STRETCH_OFFSETS) * STRETCH_OFFSETS;
      const stretch = this.#stretch(from);
      const end = to;
      const read = () => this.#read(stretch, end);
      stretch.reading = stretch.reading.then(read, read);
      await stretch.reading;
      yield { decisions: stretch.decisions.filter(({ offset }) => offset < end).reverse(), from };
      to = from;
    }
  }

  get startOffset(): number {
    return this.#log.startOffset;
  }

  async #read(stretch: Stretch, to: number): Promise<void> {
    for (;;) {
      const from = Math.max(stretch.readTo, this.#log.startOffset);
      const batches = from < to ? await this.#log.readBatches(from) : undefined;
      if (batches === undefined || batches.length === 0) return;
      let [at, end] = [0, from];
      for (; at < batches.length && end < to; at += batchBytes(batches, at)) end = nextOffset(batches, at);
      stretch.readTo = Math.min(end, to);
      await this.turns.each(stepThrough(batches.subarray(0, at)), (decision) => {
        if (decision !== undefined && decision.offset >= from && decision.offset < to) stretch.decisions.push(decision);
      });
    }
  }

  #stretch(from: number): Stretch {
    const stretch = this.#stretches.get(from) ?? { decisions: [], readTo: from, reading: Promise.resolve() };
    this.#stretches.delete(from);
    let kept = 0;
    for (const { decisions } of this.#stretches.values()) kept += decisions.length;
    for (const [first, { decisions }] of this.#stretches) {
      if (kept <= KEPT_DECISIONS_MAX && this.#stretches.size < KEPT_STRETCHES_MAX) break;
      kept -= decisions.length;
      this.#stretches.delete(first);
    }
    this.#stretches.set(from, stretch);
    return stretch;
  }
}

export const decisionLogOf = perNode(
  (node: { metadataLog: MetadataReader; clock: Clock; timers: Timers }) =>
    new DecisionLog(node.metadataLog, turnsOf(node)),
);
