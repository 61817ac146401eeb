import type { ConsumerRecord } from '@moldau/client';
import type { Binary } from '../state/binary.ts';

/** The stream time and the watermark before the first record. */
export const NO_TIME = -1;
/** The watermark of an input that never holds a step back: a table, or a partition that does not exist. */
export const END_OF_TIME: number = Number.MAX_SAFE_INTEGER;

/** The orders of timers follow those of all records, and each step has a range of this size. */
export const TIMER_ORDER: number = 2 ** 30;

/** A record on its way through the steps of a task. Branches share it, so it never changes. */
export interface Item {
  readonly key: unknown;
  readonly keyBytes: Binary | null;
  readonly value: unknown;
  /** The event time. */
  readonly time: number;
  /** The highest event time of its input partition when it was read. It decides whether the record is late. */
  readonly streamTime: number;
  /**
   * Orders it among the records of other inputs and senders. It is the stream time of its input record. For the result of
   * a timer it lies just before the stream time at which the inputs make the timer due.
   */
  readonly sortTime: number;
  /** Neither this item nor a later one from the same step has a lower stream time, unless an input was idle. */
  readonly watermark: number;
  /** The rank of its input record in the round, which decides between equal sort times. */
  readonly order: number;
  /** The input record. For the output of a timer it has the changelog's name, the state, and the offset -1. */
  readonly origin: ConsumerRecord;
}

/** How far event time has advanced at a step. */
export interface Progress {
  readonly watermark: number;
  /** The name of the input partition that determines the watermark. */
  readonly heldBy: string;
  /**
   * Set if all inputs of the step have just been found idle. Other inputs may then advance a later step's watermark up
   * to this time, after which a timer may still produce output.
   */
  readonly idleUpTo: number | undefined;
  /** Every input record that was acknowledged before this time of the wall clock has reached the step. */
  readonly readUpTo: number;
}

/** What a step passes on in one round. */
export interface Batch extends Progress {
  readonly items: readonly Item[];
}
