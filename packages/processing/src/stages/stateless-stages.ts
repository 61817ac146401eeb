import type { HandlerContext } from '@moldau/client';
import { Retrier } from '@moldau/client/internal';
import { getOrCreate, Slots } from '@moldau/core';
import { contextOf } from '../operators/operator.ts';
import { type Batch, type Item, NO_TIME } from '../topology/item.ts';
import type { AsyncStep, TransformStep } from '../topology/step.ts';
import { OutputBudget, RESULT_OBJECT_BYTES } from './output-budget.ts';
import { CALLS_PER_SLOT_MAX, type Stage, type StageHost } from './stage.ts';
import { Watermarks } from './watermarks.ts';

export function transformStage(host: StageHost, step: TransformStep): Stage {
  const { apply } = step;
  return ([batch], round) => {
    const items: Item[] = [];
    const budget = new OutputBudget(round.size > 1);
    for (const item of batch!.items)
      try {
        const values = apply(item);
        if (values.length > 1) budget.addResults(values.length * RESULT_OBJECT_BYTES);
        for (const value of values) if (value !== item.value) budget.addResults(knownBytesOf(value));
        for (const value of values) items.push(Object.is(value, item.value) ? item : { ...item, value });
      } catch (error) {
        host.output.fail(step, item.origin, error);
      }
    return { ...batch!, items };
  };
}

/** Measuring an object would cost as much as encoding it. */
function knownBytesOf(value: unknown): number {
  return typeof value === 'string' || value instanceof Uint8Array ? value.length : 0;
}

/** `holdBackMs` is that of the step. A watermark beyond the sort time would depend on how far a round looks ahead. */
export function mergeStage(holdBackMs: number): Stage {
  const watermarks = new Watermarks([0, 1].map(() => ({ watermark: NO_TIME, heldBy: '' })));
  return (batches) => {
    const items: Item[] = [];
    const taken = [0, 0];
    const nextOf = (side: number) => {
      const item = batches[side]!.items[taken[side]!];
      if (item === undefined) watermarks.report(side, batches[side]!);
      else watermarks.record(side, item.watermark);
      return item;
    };
    for (;;) {
      const [left, right] = [nextOf(0), nextOf(1)];
      if (left === undefined) nextOf(0); // An idle side is lifted to the other's new watermark.
      const side =
        left !== undefined && (right === undefined || (left.sortTime - right.sortTime || left.order - right.order) <= 0)
          ? 0
          : 1;
      const item = side === 0 ? left : right;
      if (item === undefined) return { ...watermarks.takeProgress(), items };
      const reached = Math.max(Math.floor(item.sortTime) - holdBackMs, NO_TIME);
      items.push({ ...item, watermark: Math.min(watermarks.watermark, reached) });
      taken[side]!++;
    }
  };
}

interface Call {
  readonly item: Item;
  /** The attempt that may still deliver its result. One that has timed out may end after its successor. */
  current?: HandlerContext;
  result?: unknown;
}

export function asyncStage(host: StageHost, step: AsyncStep): Stage {
  const { environment, interrupted, lost } = host;
  const slots = getOrCreate(environment.slots, step, () => new Slots(step.options.concurrency));
  const retrier = retrierOf(host, step);
  const recheck = () => retrier.recheck();
  return async ([batch], round): Promise<Batch> => {
    if (batch!.items.length === 0) return batch!;
    const calls = batch!.items.map((item): Call => ({ item }));
    round.calls?.set(step, (round.calls.get(step) ?? 0) + calls.length);
    let [endsRound, waiting] = [false, calls.length];
    const run = async (call: Call) => {
      endsRound ||= waiting-- > CALLS_PER_SLOT_MAX * step.options.concurrency && interrupted.aborted;
      if (endsRound || lost.aborted) return 'unfinished';
      const outcome = await retrier.process(call).catch((error: unknown) => ({ error, attempts: 1 }));
      endsRound ||= outcome === 'unfinished' || (outcome !== 'done' && environment.deadLetterTopic === undefined);
      return outcome;
    };
    for (const signal of [interrupted, lost]) signal.addEventListener('abort', recheck);
    const outcomes = await Promise.all(calls.map((call) => slots.run(() => run(call))));
    for (const signal of [interrupted, lost]) signal.removeEventListener('abort', recheck);
    const items = calls.flatMap(({ item, result }, index) => {
      const outcome = outcomes[index]!;
      if (outcome === 'done') return { ...item, value: result };
      if (typeof outcome === 'string') throw interrupted.reason;
      host.output.fail(step, item.origin, outcome.error, outcome.attempts);
      return [];
    });
    return { ...batch!, items };
  };
}

function retrierOf({ environment, interrupted, lost }: StageHost, step: AsyncStep): Retrier<Call> {
  const backoff = environment.skipsBackoff ? { initialMs: 0 } : step.options.backoff;
  // With any dead-letter topic the retrier returns a failure, which the task then handles.
  const options = { ...step.options, backoff, deadLetterTopic: '' };
  return new Retrier<Call>({ ...environment, session: undefined }, options, {
    async call(call, current) {
      call.current = current;
      const result = await step.call(call.item.value as never, {
        ...contextOf<never>(call.item),
        attempt: current.attempt,
        isLastAttempt: current.isLastAttempt,
        get signal() {
          return current.signal;
        },
      });
      if (call.current === current) call.result = result;
    },
    recordsOf: ({ item }) => [item.origin],
    isHeld: () => !lost.aborted,
    isLost: () => lost.aborted,
    isEnding: () => interrupted.aborted,
  });
}
