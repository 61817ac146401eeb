import type { Codec } from '@moldau/client';
import type { Binary } from '../state/binary.ts';
import type { Entry } from '../state/state-file.ts';
import type { Item } from '../topology/item.ts';
import type { RecordContext } from '../topology/stream-contract.ts';

/** The properties of a step that its stored state depends on. */
export type Shape = Readonly<Record<string, string | number>>;

/**
 * The state of the current key. It has an entry for each *slot*, such as the start of a window, or a single one with
 * the empty slot. Changes and output take effect only when the operator has returned, so a failure changes nothing.
 */
export interface KeyState {
  /** The time of the step's latest timer that has fired. It never falls (SP5). */
  readonly closedTo: number;
  get(slot: string): Entry | undefined;
  set(slot: string, value: Binary, timerAt: number | undefined): void;
  delete(slot: string): void;
  encode(codec: Codec, value: unknown): Binary | Promise<Binary>;
  /** Returns the value or a promise of it. Ends the run if the codec rejects the bytes. */
  decode(codec: Codec, stored: Binary): unknown;
  /** Decodes the result of `storeValue`. */
  decodeStored(codec: Codec, stored: Binary, topic?: string): unknown;
  /** Without a time, the output has the event time and the stream time of the current record. */
  emit(value: unknown, time?: number): void;
  /** Called before a join decodes a pair of this size. It throws if there are too many. */
  countPair(bytes: number): void;
  /** Writes the current record to the topic for late records. */
  late(): void;
}

export interface DueTimer {
  /** It has the timer's key and time. */
  readonly item: Item;
  readonly slot: string;
  readonly entry: Entry;
  /** Its window was opened with `emit: 'final'`, or while such a window was open. */
  readonly isUnemitted: boolean;
}

/** The logic of a stateful step. All tasks share it, so it holds no state itself. */
export interface Operator {
  readonly shape: Shape;
  readonly hasSlots: boolean;
  readonly rejectsLateRecords: boolean;
  /** What fires the timers. Undefined if there are none. */
  readonly clock: 'event' | 'wall' | undefined;
  /** How far the event time of an output can be behind the watermark. */
  readonly holdBackMs: number;
  /** The option of a window. */
  readonly emit?: 'final' | 'updates';
  /** Whether its results depend neither on the order of its records nor on when they arrive. */
  readonly isOrderFree?: boolean;
  handle(item: Item, state: KeyState): void | Promise<void>;
  /** It must change or delete the entry. Without this method, a timer deletes its entry. */
  readonly onTimer?: ((timer: DueTimer, state: KeyState) => Promise<void>) | undefined;
  /** Takes the place of a missing `onTimer` for an unemitted window. */
  readonly onUnemitted?: Operator['onTimer'];
}

export function contextOf<Key>({ key, time, origin }: Item): RecordContext<Key> {
  return { key: key as Key, time, headers: origin.headers };
}

/**
 * Whether a window that closes at this time no longer takes the record. The record's stream time depends only on its
 * input partition, so a replay decides alike (SP6). The step can have closed more only after an input was idle.
 */
export function isLate(item: Item, closesAt: number, { closedTo }: KeyState): boolean {
  return Math.max(item.streamTime, closedTo) >= closesAt;
}
