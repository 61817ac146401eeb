// The operators with one entry for each key.
import { andThen, checkCodec, typeName, usageError } from '@moldau/client/internal';
import { checkOptions, mistakenTime } from '@moldau/core';
import { checkFunction, checkIntegers } from '../runtime/argument-checks.ts';
import type { Binary } from '../state/binary.ts';
import type { Entry } from '../state/state-file.ts';
import { checkChoice, synchronous, timeOf } from '../topology/check-arguments.ts';
import type { Item } from '../topology/item.ts';
import type { AggregateOptions, ProcessOptions, ProcessResult } from '../topology/stream-contract.ts';
import { contextOf, type KeyState, type Operator } from './operator.ts';

type Result = ProcessResult<unknown, unknown>;
export type AnyAggregate = AggregateOptions<unknown, unknown, unknown>;

export const REAL_TIMES_FROM: number = Date.UTC(1990, 0);
/** A smaller number is a duration, or a time in seconds. */
export const DURATION_MS_MAX: number = 3650 * 86_400_000;

export const PER_KEY = { hasSlots: false, rejectsLateRecords: false, holdBackMs: 0, clock: undefined } as const;

export function processOperator(label: string, options: ProcessOptions<unknown, unknown, unknown, unknown>): Operator {
  checkOptions(options, { state: true, handle: true, onTimer: true, clock: true });
  const { state: codec, handle, onTimer, clock = 'event' } = options;
  checkCodec(codec, `the \`state\` of ${label}`);
  checkFunction(handle, `\`handle\` of ${label}`);
  if (onTimer !== undefined) checkFunction(onTimer, `\`onTimer\` of ${label}`);
  checkChoice('clock', clock, ['event', 'wall'], label);
  const withState = async ({ key, time, origin }: Item, entry: Entry | undefined, state: KeyState) => {
    const current = entry && (await state.decode(codec, entry.value));
    return { key, time, headers: origin.headers, state: current, timerAt: entry?.timerAt };
  };
  const apply = async (result: Result, { time }: Item, entry: Entry | undefined, state: KeyState, firedAt?: number) => {
    const { state: next, timerAt: due = next === null || firedAt !== undefined ? null : entry?.timerAt } = result;
    const timerAt = due === null || due === undefined ? undefined : Math.ceil(timeOf(due, 'timerAt'));
    const value = next === undefined ? entry?.value : next === null ? undefined : await state.encode(codec, next);
    if (timerAt !== undefined && timerAt !== entry?.timerAt && onTimer === undefined)
      throw usageError('INVALID_REQUEST', `${label} sets a timer`, 'give it an `onTimer`');
    if (timerAt !== undefined && timerAt !== entry?.timerAt) checkTimerUnit(timerAt, time);
    if (timerAt !== undefined && value === undefined) throw new TypeError('a key without state cannot have a timer');
    if (timerAt !== undefined && timerAt <= (firedAt ?? -1))
      throw new RangeError(`the timer of ${firedAt} sets the next one to ${timerAt}, which is not later`);
    if (value !== entry?.value || timerAt !== entry?.timerAt)
      if (value === undefined) state.delete('');
      else state.set('', value, timerAt);
    for (const output of result.output ?? []) state.emit(output);
  };
  return {
    ...PER_KEY,
    shape: { kind: 'process', clock },
    clock: onTimer && clock,
    async handle(item, state) {
      const entry = state.get('');
      await apply(checkResult(handle(item.value, await withState(item, entry, state)), label), item, entry, state);
    },
    async onTimer({ item, entry }, state) {
      await apply(checkResult(onTimer!(await withState(item, entry, state)), label), item, entry, state, entry.timerAt);
    },
  };
}

/** Event time may really be old, so a timer is compared with the time of its record. A timer of 0 means at once. */
function checkTimerUnit(timerAt: number, time: number): void {
  if (time < REAL_TIMES_FROM) return;
  const mistake =
    timerAt > 0 && timerAt < DURATION_MS_MAX
      ? 'it is before 1980; add a duration to `time`, and multiply seconds by 1000'
      : timerAt > time && mistakenTime(timerAt, time);
  if (mistake) throw new RangeError(`timerAt=${timerAt} is not in milliseconds since 1970: ${mistake}`);
}

function checkResult(result: Result | undefined, label: string): Result {
  if (synchronous(result, label) === undefined) return {};
  const reject = (what: string) =>
    usageError('INVALID_REQUEST', `a handler of ${label} returned ${what}`, 'return { state, timerAt, output: [] }');
  if (typeof result !== 'object' || result === null || Array.isArray(result)) throw reject(typeName(result));
  for (const field in result)
    if (field !== 'state' && field !== 'timerAt' && field !== 'output') throw reject(`the unknown field '${field}'`);
  const { state, output = [] } = result;
  if (!Array.isArray(output)) throw reject(`${typeName(output)} as its output`);
  for (const each of [state, ...output]) synchronous(each, label);
  return result;
}

export function aggregateOperator(label: string, options: AnyAggregate): Operator {
  checkOptions(options, { state: true, initial: true, add: true });
  const add = adder(label, options);
  return {
    ...PER_KEY,
    shape: { kind: 'aggregate' },
    handle: (item, state) =>
      andThen(add(state.get('')?.value, item, state), (value) => {
        state.emit(value);
        if (value === null) return state.delete('');
        return andThen(state.encode(options.state, value), (stored) => state.set('', stored, undefined));
      }),
  };
}

/** Checks the options, and returns a function that adds a record to a stored aggregate. It may return a promise. */
export function adder(
  label: string,
  { state: codec, initial, add }: AnyAggregate,
): (stored: Binary | undefined, item: Item, state: KeyState) => unknown {
  checkCodec(codec, `the \`state\` of ${label}`);
  checkFunction(initial, `\`initial\` of ${label}`);
  checkFunction(add, `\`add\` of ${label}`);
  return (stored, item, state) => {
    const before = stored === undefined ? synchronous(initial(), label) : state.decode(codec, stored);
    return andThen(before, (sum) => synchronous(add(sum, item.value, contextOf(item)), label));
  };
}

/** `hasPassed` recognizes a record that this step has kept before, and that a redrive has sent again. */
export function distinctOperator(
  label: string,
  options: { readonly forMs: number },
  hasPassed: (item: Item) => boolean,
): Operator {
  checkOptions(options, { forMs: 'number' });
  const { forMs } = options;
  checkIntegers({ forMs }, 1, label);
  return {
    ...PER_KEY,
    shape: { kind: 'distinct' },
    clock: 'event',
    handle(item, state) {
      const isNew = item.streamTime >= (state.get('')?.timerAt ?? -1);
      if (isNew) state.set('', '' as Binary, item.streamTime + forMs);
      if (isNew || hasPassed(item)) state.emit(item.value);
    },
  };
}
