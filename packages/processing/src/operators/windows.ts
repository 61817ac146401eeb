import { isPromise } from '@moldau/client/internal';
import { checkAreOptions, checkOptions, invalidConfig } from '@moldau/core';
import { checkFunction, checkIntegers } from '../runtime/argument-checks.ts';
import type { Binary } from '../state/binary.ts';
import { checkChoice, synchronous } from '../topology/check-arguments.ts';
import type {
  CalendarWindowOptions,
  FixedWindowOptions,
  SessionWindowOptions,
  Windowed,
} from '../topology/stream-contract.ts';
import { isLate, type KeyState, type Operator } from './operator.ts';
import { type AnyAggregate, adder } from './per-key.ts';
import { calendarBounds, fixedBounds, type WindowBounds } from './window-bounds.ts';

type Fixed = FixedWindowOptions<unknown, unknown, unknown>;
type Calendar = CalendarWindowOptions<unknown, unknown, unknown>;
type Session = SessionWindowOptions<unknown, unknown, unknown>;
type Emit = NonNullable<Operator['emit']>;

export const WINDOWED = { hasSlots: true, rejectsLateRecords: true, clock: 'event' } as const;
const COMMON_OPTIONS = { state: true, initial: true, add: true, graceMs: 'number', emit: true } as const;

export function windowOperator(label: string, options: Fixed | Calendar | Session): Operator {
  checkAreOptions(options, "window('per-minute', { sizeMs, state, initial, add })");
  const { graceMs = 0, emit = 'final', gapMs, period, timeZone } = options as Calendar & Session;
  if (timeZone !== undefined && period === undefined)
    throw invalidConfig(
      `${label} has a timeZone but no period`,
      "pass period: 'day', 'week' or 'month' instead of a length",
    );
  if (gapMs !== undefined) checkOptions(options as Session, { ...COMMON_OPTIONS, gapMs: 'number', merge: true });
  else if (period === undefined)
    checkOptions(options as Fixed, { ...COMMON_OPTIONS, sizeMs: 'number', advanceMs: 'number' });
  else checkOptions(options as Calendar, { ...COMMON_OPTIONS, period: true, timeZone: true, firstDayOfWeek: true });
  checkIntegers({ graceMs }, 0, label);
  checkChoice('emit', emit, ['final', 'updates'], label);
  if (gapMs !== undefined) return sessionWindows(label, options as Session, graceMs, emit);
  const bounds =
    period === undefined ? fixedBounds(label, options as Fixed) : calendarBounds(label, options as Calendar);
  return boundedWindows(label, options, bounds, graceMs, emit);
}

/** A window's slot is its start, and its timer gives its end. */
function boundedWindows(
  label: string,
  options: AnyAggregate,
  bounds: WindowBounds,
  graceMs: number,
  emit: Emit,
): Operator {
  const { state: codec } = options;
  const isFinal = emit === 'final';
  const add = adder(label, options);
  const close: Operator['onTimer'] = async ({ slot, entry }, state) => {
    const end = entry.timerAt! - graceMs;
    state.emit({ start: Number(slot), end, value: await state.decode(codec, entry.value) }, end - 1);
    state.delete(slot);
  };
  return {
    ...WINDOWED,
    shape: { kind: 'window', ...bounds.shape, graceMs },
    holdBackMs: isFinal ? graceMs : graceMs + bounds.longestMs,
    emit,
    isOrderFree: isFinal,
    async handle(item, state) {
      for (const { start, end } of bounds.containing(item.time)) {
        if (isLate(item, end + graceMs, state)) {
          state.late();
          continue;
        }
        const slot = String(start);
        const added = add(state.get(slot)?.value, item, state);
        const value = isPromise(added) ? await added : added;
        const stored = state.encode(codec, value);
        state.set(slot, isPromise(stored) ? await stored : stored, end + graceMs);
        if (!isFinal) state.emit({ start, end, value }, item.time);
      }
    },
    onTimer: isFinal ? close : undefined,
    onUnemitted: close,
  };
}

/**
 * Time is divided into buckets so short that all records of one belong to the same session. Each bucket has an entry
 * for its part of the session, and a part that closes is merged into the next. So a record costs one entry, however many
 * sessions of its key are open.
 */
function sessionWindows(label: string, options: Session, graceMs: number, emit: Emit): Operator {
  const { state: codec, gapMs, merge } = options;
  checkIntegers({ gapMs }, 1, label);
  checkFunction(merge, `\`merge\` of ${label}`);
  const add = adder(label, options);
  const decoded = async (part: Windowed<Binary>, state: KeyState): Promise<Windowed<unknown>> => {
    return { ...part, value: await state.decode(codec, part.value) };
  };
  const write = async (bucket: number, { start, end, value }: Windowed<unknown>, state: KeyState) => {
    const stored = `${start} ${end} ${await state.encode(codec, value)}`;
    state.set(String(bucket), stored as Binary, end + gapMs + graceMs + 1);
  };
  /** Returns the session with the part in a neighboring bucket, or undefined if that is no part of it. */
  const extended = async (session: Windowed<unknown>, bucket: number, state: KeyState) => {
    const part = partIn(bucket, state);
    if (part === undefined || Math.max(part.start - session.end, session.start - part.end) > gapMs) return undefined;
    const other = await decoded(part, state);
    const [earlier, later] = other.end < session.end ? [other, session] : [session, other];
    const start = Math.min(earlier.start, later.start);
    return { start, end: later.end, value: synchronous(merge(earlier.value, later.value), label) };
  };
  return {
    ...WINDOWED,
    shape: { kind: 'session', gapMs, graceMs },
    holdBackMs: gapMs + graceMs,
    emit,
    async handle(item, state) {
      const { time } = item;
      if (isLate(item, time + gapMs + graceMs + 1, state)) return state.late();
      const bucket = Math.floor(time / (gapMs + 1));
      const { start = time, end = time, value } = partIn(bucket, state) ?? {};
      let session = { start: Math.min(start, time), end: Math.max(end, time), value: await add(value, item, state) };
      await write(bucket, session, state);
      if (emit === 'final') return;
      for (const direction of [-1, 1])
        for (let next = bucket + direction; ; next += direction) {
          const longer = await extended(session, next, state);
          if (longer === undefined) break;
          session = longer;
        }
      state.emit(session, time);
    },
    async onTimer({ slot, isUnemitted }, state) {
      const bucket = Number(slot);
      const session = await decoded(partIn(bucket, state)!, state);
      const longer = await extended(session, bucket + 1, state);
      if (longer !== undefined) await write(bucket + 1, longer, state);
      else if (isUnemitted) state.emit(session, session.end);
      state.delete(slot);
    },
  };
}

function partIn(bucket: number, state: KeyState): Windowed<Binary> | undefined {
  const stored = state.get(String(bucket))?.value;
  if (stored === undefined) return undefined;
  const [start = '', end = ''] = stored.split(' ', 2);
  return { start: Number(start), end: Number(end), value: stored.slice(start.length + end.length + 2) as Binary };
}
