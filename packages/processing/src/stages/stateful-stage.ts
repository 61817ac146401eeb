import type { Timestamp } from '@moldau/client';
import { type Binary, toBuffer } from '../state/binary.ts';
import type { Entry } from '../state/state-file.ts';
import type { Store } from '../state/store.ts';
import { storedRecord } from '../state/stored-value.ts';
import { type Batch, END_OF_TIME, type Item, NO_TIME, type Progress, TIMER_ORDER } from '../topology/item.ts';
import type { StatefulStep } from '../topology/step.ts';
import { KeyUpdate, keyOfEntry } from './key-update.ts';
import { OutputBudget } from './output-budget.ts';
import { PlacementCheck } from './placement-check.ts';
import type { Round, StageHost } from './stage.ts';

/** A round fires this many timers for each record that it may take. A join has up to two. */
const TIMERS_PER_RECORD = 2;
/** How many more it fires to keep their order: for the key of one record, or among those that the round has set. */
const EXTRA_TIMERS_MAX = 10_000;
/** Fewer if their results may need slow calls, because a round is committed only when those have ended. */
const EXTRA_CALLS_PER_RECORD = 50;
/** A round leaves the other timers to the next once it has fired those of this much state, unless their order matters. */
const TIMER_BYTES_MAX = 1024 * 1024;
/** A timer of the wall clock waits for the records that were acknowledged at least this long before its time. */
const UNREAD_MS_MAX = 1000;

/** The place of a result among the other records. */
type Place = Pick<Item, 'sortTime' | 'order' | 'watermark'>;

/** Runs an operator on the store of one task, and fires its timers between the records. */
export class StatefulStage {
  readonly step: StatefulStep;
  /** Whether it matters that no record overtakes one of its timers. */
  readonly hasOrderedTimers: boolean;
  /** The progress of the step's input in the last round. */
  progress: Progress | undefined;
  /** Whether the last round has left due timers for the next. */
  hasDueTimers = false;
  readonly #host: StageHost;
  readonly #store: Store;
  readonly #placement: PlacementCheck | undefined;
  /** How far the watermark of the step's input is behind the sort time. */
  readonly #delayMs: number;
  readonly #timerOrder: number;
  /** Up to this time, timers belong to windows that were opened when they were emitted only at their close. */
  readonly #unemittedTo: number;
  readonly #hasCalls: boolean;
  #closedTo: number;
  #items: Item[] = [];
  #budget = new OutputBudget(false);
  #timers = { fired: 0, left: 0, extra: 0, before: 0, bytes: 0, regular: 0 };

  constructor(host: StageHost, step: StatefulStep, store: Store, times: readonly number[]) {
    const [closedTo = NO_TIME, unemittedTo = NO_TIME] = times;
    const { plan } = host.environment.layout;
    this.step = step;
    const { clock, onTimer, isOrderFree } = step.operator;
    this.hasOrderedTimers =
      clock === 'event' && onTimer !== undefined && (!isOrderFree || plan.ordering.isMerged(step));
    this.#hasCalls = plan.stepsOf('async').length > 0;
    this.#host = host;
    this.#store = store;
    this.#placement = PlacementCheck.of(host, step, store);
    this.#delayMs = plan.ordering.holdBackMs(step.parents[0]!);
    this.#timerOrder = TIMER_ORDER * (plan.steps.indexOf(step) + 1);
    this.#closedTo = closedTo;
    const lastTimer = () => store.entries().reduce((last, [, { timerAt = last }]) => Math.max(last, timerAt), NO_TIME);
    this.#unemittedTo =
      step.operator.emit === 'final' ? END_OF_TIME : unemittedTo === END_OF_TIME ? lastTimer() : unemittedTo;
  }

  /** What the task commits with the state, and passes to the constructor after a restore. */
  get times(): readonly number[] {
    return this.#unemittedTo === NO_TIME ? [this.#closedTo] : [this.#closedTo, this.#unemittedTo];
  }

  /** The sort time at which the first timer that the last round has left is due. */
  get leftFrom(): number {
    return this.hasDueTimers && this.hasOrderedTimers
      ? this.#store.timersFrom + this.#delayMs
      : Number.POSITIVE_INFINITY;
  }

  hasTimerBy(sortTime: number): boolean {
    return this.#store.timersFrom + this.#delayMs <= sortTime;
  }

  /** The sort time at which more timers are due than a round of this size fires. */
  timerLimitAt(size: number): number {
    return this.#store.timeAfter(size * TIMERS_PER_RECORD) + this.#delayMs;
  }

  /** `leftFrom` is that of the earlier steps of the subtopology, whose timers come first. */
  async run({ items: inputs, ...progress }: Batch, round: Round, leftFrom: number): Promise<Batch> {
    const { watermark, idleUpTo } = progress;
    const { clock } = this.step.operator;
    this.#budget = new OutputBudget(round.size > 1);
    this.#timers = {
      fired: 0,
      bytes: 0,
      regular: round.size * TIMERS_PER_RECORD,
      left: round.size * TIMERS_PER_RECORD,
      extra: this.hasOrderedTimers ? (this.#hasCalls ? round.size * EXTRA_CALLS_PER_RECORD : EXTRA_TIMERS_MAX) : 0,
      before: this.hasOrderedTimers ? leftFrom - this.#delayMs : Number.POSITIVE_INFINITY,
    };
    for (const item of inputs) {
      if (clock === 'event' && this.#store.timersFrom <= item.watermark)
        await this.#fireUpTo(item.watermark, item.watermark);
      const place = { sortTime: item.sortTime, order: item.order, watermark: this.#heldBack(item.watermark) };
      if (this.#isOverdue(item, item.streamTime)) await this.#fireOverdue(item, item.streamTime, place);
      try {
        if (item.keyBytes === null) throw new TypeError('the record has no key');
        this.#placement?.check(item, item.keyBytes);
        const update = this.#updateOf(item.keyBytes);
        const handling = this.step.operator.handle(item, update);
        if (handling !== undefined) await handling;
        this.#budget.addResults(update.resultBytes);
        this.#apply(update, item, place, item.streamTime - this.step.operator.holdBackMs);
      } catch (error) {
        this.#host.output.fail(this.step, item.origin, error);
      }
      // A timer that is set to a time that has passed follows its record at once.
      if (this.#isOverdue(item, item.watermark)) await this.#fireOverdue(item, item.watermark, place);
    }
    const wall = Math.min(this.#host.environment.ports.clock.wall(), progress.readUpTo + UNREAD_MS_MAX);
    if (clock !== undefined) await this.#fireUpTo(clock === 'event' ? watermark : wall, watermark);
    this.progress = progress;
    const passed = idleUpTo === undefined ? undefined : this.#heldBack(idleUpTo);
    return { ...progress, items: this.#items.splice(0), watermark: this.#heldBack(watermark), idleUpTo: passed };
  }

  /** Returns the watermark to pass on, so that no later output of this step is late. */
  #heldBack(watermark: number): number {
    const { clock, holdBackMs } = this.step.operator;
    const reached =
      clock === 'event' && this.#timersHaveResults ? Math.min(watermark, this.#store.timersFrom - 1) : watermark;
    return reached === END_OF_TIME ? reached : Math.max(reached - holdBackMs, NO_TIME);
  }

  get #timersHaveResults(): boolean {
    return (
      this.step.operator.onTimer !== undefined || (this.#closedTo <= this.#unemittedTo && this.#unemittedTo !== NO_TIME)
    );
  }

  /** Whether the single timer of the record's key is due by this time. */
  #isOverdue({ keyBytes }: Item, time: number): boolean {
    const { clock, onTimer, hasSlots } = this.step.operator;
    if (clock !== 'event' || onTimer === undefined || hasSlots || keyBytes === null || this.#store.timersFrom > time)
      return false;
    return (this.#store.get(keyBytes)?.timerAt ?? Number.POSITIVE_INFINITY) <= time;
  }

  /** Fires it, although the watermark may wait for another input, or the round be at its limit. */
  async #fireOverdue(item: Item, time: number, place: Place): Promise<void> {
    for (let fired = 0; fired < EXTRA_TIMERS_MAX && this.#isOverdue(item, time); fired++)
      await this.#fire(item.keyBytes!, this.#store.get(item.keyBytes!)!, place);
  }

  /** The results of a timer precede the records of its time. */
  async #fireUpTo(time: number, watermark: number): Promise<void> {
    for (const timers = this.#timers; ; timers.left--) {
      const timer = this.#store.firstTimer();
      this.hasDueTimers = timer !== undefined && timer.at <= time;
      if (timer === undefined || !this.hasDueTimers || timers.left <= 0 || timer.at >= timers.before) return;
      if (!this.#mayLoad(timer.entry)) return;
      const reached = Math.min(watermark, timer.at);
      const sortTime = reached + this.#delayMs - 0.5;
      await this.#fire(timer.key, timer.entry, {
        sortTime,
        order: this.#timerOrder + timers.fired++,
        watermark: this.#heldBack(reached),
      });
    }
  }

  /**
   * A timer's result is about as large as its state. Records of this round would overtake an ordered timer that is left, so
   * then the round is repeated with a lower size, which does not limit the extra timers.
   */
  #mayLoad({ value }: Entry): boolean {
    const timers = this.#timers;
    if (!this.#timersHaveResults) return true;
    if (!this.hasOrderedTimers && timers.bytes >= TIMER_BYTES_MAX) return false;
    timers.bytes += value.length;
    if (this.hasOrderedTimers && timers.fired < timers.regular) this.#budget.checkRound(timers.bytes);
    return true;
  }

  async #fire(entryKey: Binary, entry: Entry, place: Place): Promise<void> {
    const { operator, changelog } = this.step;
    const time = Math.max(entry.timerAt!, operator.clock === 'wall' ? this.#host.environment.ports.clock.wall() : 0);
    this.#closedTo = Math.max(this.#closedTo, time);
    const isUnemitted = time <= this.#unemittedTo;
    const onTimer = operator.onTimer ?? (isUnemitted ? operator.onUnemitted : undefined);
    if (onTimer === undefined) return this.#store.set(entryKey, null);
    const keyBytes = keyOfEntry(entryKey, operator);
    const stored = storedRecord(changelog, toBuffer(entryKey), toBuffer(entry.value));
    const origin = { ...stored, partition: this.#host.partition, timestamp: time as Timestamp };
    try {
      const update = this.#updateOf(keyBytes);
      const key = await update.decodeKey();
      const item = { key, keyBytes, value: undefined, time, streamTime: time, origin, ...place };
      await onTimer({ item, slot: entryKey.slice(keyBytes.length + 1), entry, isUnemitted }, update);
      this.#apply(update, item, place, NO_TIME);
    } catch (error) {
      this.#host.output.fail(this.step, origin, error);
      // No later record reaches a closed window, whose state is now in the dead letter.
      this.#store.set(entryKey, operator.hasSlots ? null : { value: entry.value, timerAt: undefined });
    }
  }

  #updateOf(key: Binary): KeyUpdate {
    return new KeyUpdate(this.#host, this.step, this.#store, key, this.#closedTo, this.#budget);
  }

  /** No result has a stream time below `lowest`. The pair of two delayed records could be older than a join's watermark. */
  #apply(
    { changes, outputs, isLate, pairBytes }: KeyUpdate,
    item: Item,
    { sortTime, order, watermark }: Place,
    lowest: number,
  ): void {
    if (isLate) this.#host.output.late(this.step, item);
    this.#budget.use(pairBytes);
    for (const { key, entry } of changes) {
      this.#store.set(key, entry);
      if (entry?.timerAt !== undefined && this.#timers.extra-- > 0) this.#timers.left++;
    }
    const { key, keyBytes, origin } = item;
    for (const { value, time: ownTime } of outputs) {
      const time = ownTime ?? item.time;
      const streamTime = ownTime === undefined ? item.streamTime : Math.max(ownTime, lowest);
      this.#items.push({ key, keyBytes, value, time, streamTime, sortTime, watermark, order, origin });
    }
  }
}
