import type { Mark } from './glass.ts';

/** The body of `POST faults`, which only the console port of `moldau up` serves. */
export type Fault =
  | { readonly fault: 'kill' | 'start' | 'resume'; readonly node: number }
  | { readonly fault: 'pause'; readonly node: number; readonly forMs: number }
  /**
   * With `out` the node cannot call the others, and with `in` they cannot call it. An allowed call still gets its
   * response.
   */
  | { readonly fault: 'cut'; readonly node: number; readonly ways: 'both' | 'out' | 'in' }
  | { readonly fault: 'write'; readonly on: boolean }
  | { readonly fault: 'heal' | 'check' };

/** The response to `GET faults`, and to `POST faults` once the fault is applied. */
export interface FaultState {
  /** The nodes that run on this machine. */
  readonly nodes: readonly { readonly id: number; readonly process: 'running' | 'paused' | 'stopped' }[];
  readonly cuts: readonly Cut[];
  readonly writing: boolean;
  /** The number of records acknowledged since `moldau up` started. */
  readonly acknowledged: number;
  /** The number of records that were sent and have neither been acknowledged nor failed. */
  readonly waiting: number;
  readonly check: Check | null;
  /** The most recent timeline entries, oldest first. */
  readonly marks: readonly Mark[];
}

export interface Cut {
  readonly from: number;
  readonly to: number;
}

export interface Check {
  readonly acknowledged: number;
  /** The number of acknowledged records found at exactly their acknowledged offset. */
  readonly found: number;
  /** The number of records that appear more than once, or after a record that was sent later. */
  readonly disordered: number;
}

/** The topic to which the Write button of the Glass, the replication page, produces. */
export const GLASS_TOPIC = 'glass';
export const PAUSE_MS = 15_000;
