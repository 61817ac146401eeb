import type { Mark } from './glass.ts';

/** The body of `POST faults`, which only the port of `moldau up` has. */
export type Fault =
  | { readonly fault: 'kill' | 'start' | 'resume'; readonly node: number }
  | { readonly fault: 'pause'; readonly node: number; readonly forMs: number }
  /** `out`: it cannot call the others. `in`: they cannot call it. A call that is let through is answered. */
  | { readonly fault: 'cut'; readonly node: number; readonly ways: 'both' | 'out' | 'in' }
  | { readonly fault: 'write'; readonly on: boolean }
  | { readonly fault: 'heal' | 'check' };

/** `GET faults`, and the answer to each fault once it is done. */
export interface FaultState {
  /** Those of this machine. */
  readonly nodes: readonly { readonly id: number; readonly process: 'running' | 'paused' | 'stopped' }[];
  readonly cuts: readonly Cut[];
  readonly writing: boolean;
  /** Of the records written since `moldau up` began. */
  readonly acknowledged: number;
  /** Sent, and neither acknowledged nor given up. */
  readonly waiting: number;
  readonly check: Check | null;
  /** The latest, oldest first. */
  readonly marks: readonly Mark[];
}

export interface Cut {
  readonly from: number;
  readonly to: number;
}

export interface Check {
  readonly acknowledged: number;
  /** At the very offset that the acknowledgement named. */
  readonly found: number;
  /** Records that stand in the log more than once, or behind one that was sent later. */
  readonly disordered: number;
}

/** Where Write writes. */
export const GLASS_TOPIC = 'glass';
export const PAUSE_MS = 15_000;
