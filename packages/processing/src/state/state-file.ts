// The I/O port of local state.
import type { Binary } from './binary.ts';

/** A key's state in one store. */
export interface Entry {
  readonly value: Binary;
  /** The time of the key's timer: a safe integer of at least 0. */
  readonly timerAt: number | undefined;
}

export interface KeyTimer {
  readonly at: number;
  readonly key: Binary;
}

/** The new entries of one store by their keys. Null deletes a key. */
export type Changes = ReadonlyMap<Binary, Entry | null>;

/**
 * The checkpointed stores of one task or table. A key may have any length, also 0. A method that finds the file corrupt
 * throws a CorruptStateError. Any other failure is a MoldauError that names the path and the cause.
 */
export interface StateFile {
  /** The text that the last `write` has stored, or undefined for an empty file. */
  readonly checkpoint: string | undefined;
  /** The size on disk as of the last write. */
  readonly bytes: number;
  get(store: string, key: Binary): Entry | undefined;
  /** Yields lazily, in no particular order. The iteration may continue across writes, and then may or may not see them. */
  entries(store: string): Iterable<readonly [Binary, Entry]>;
  /** Returns the first timers by time that follow `after`, which is from an earlier call. */
  timers(store: string, after: KeyTimer | undefined, limit: number): KeyTimer[];
  countTimers(store: string): number;
  /** Stores the changes of each store and the checkpoint atomically, and flushes them. One write runs at a time. */
  write(changes: ReadonlyMap<string, Changes>, checkpoint: string): Promise<void>;
  /** Deletes everything, also from a corrupt file. */
  clear(): Promise<void>;
  /** Waits for a running write. Later reads throw. */
  close(): Promise<void>;
}

/** A directory that one run or table has locked. */
export interface StateDirectory {
  /** Creates the file if it is missing, and replaces one that is corrupt with an empty one. */
  open(name: string): Promise<StateFile>;
  /** Deletes the files that have not been open for this long, counted at most from when the directory was locked. */
  removeUnused(forMs: number): Promise<void>;
  /** Closes the open files, and releases the lock. */
  close(): Promise<void>;
}

/** Creates and locks the directory `name` in `path`. */
export type OpenStateDirectory = (path: string, name: string) => Promise<StateDirectory>;
