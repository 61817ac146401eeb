import type { Timestamp } from '@moldau/client';
import { partitionOfKey, usageError } from '@moldau/client/internal';
import { partitionName } from '@moldau/core';
import { type Binary, toBuffer, toContent } from '../state/binary.ts';
import type { Entry } from '../state/state-file.ts';
import type { Store } from '../state/store.ts';
import { storedRecord } from '../state/stored-value.ts';
import { shownKey } from '../step-error.ts';
import { type Batch, END_OF_TIME, type Item, NO_TIME, type Progress } from '../topology/item.ts';
import type { StatefulStep } from '../topology/step.ts';
import { KeyUpdate, SLOT_SEPARATOR } from './key-update.ts';
import type { Round, StageHost } from './stage.ts';

/** A round fires this many timers for each record that it may take. A join has up to two. */
const TIMERS_PER_RECORD = 2;
/** How many more it fires for one record, so that the timers of its key precede it. */
const EXTRA_TIMERS_MAX = 10_000;
/** A timer of the wall clock waits for the records that were acknowledged at least this long before its time. */
const UNREAD_MS_MAX = 1000;

/** Runs an operator on the store of one task, and fires its timers between the records. */
export class StatefulStage {
  readonly step: StatefulStep;
  /** The progress of the step's input in the last round. */
  progress: Progress | undefined;
  /** Whether the last round has left due timers for the next. */
  hasDueTimers = false;
  readonly #host: StageHost;
  readonly #store: Store;
  /** The partition count against which keys are checked, if the step has several inputs. */
  readonly #partitions: number | undefined;
  #closedTo: number;
  #items: Item[] = [];
  #timersLeft = 0;

  constructor(host: StageHost, step: StatefulStep, store: Store, [closedTo = NO_TIME]: readonly number[]) {
    const { layout } = host.environment;
    this.step = step;
    this.#host = host;
    this.#store = store;
    this.#closedTo = closedTo;
    this.#partitions = layout.plan.sourcesOf(step).length > 1 ? layout.partitionsAt(step) : undefined;
  }

  /** What the task commits with the state, and passes to the constructor after a restore. */
  get times(): readonly number[] {
    return [this.#closedTo];
  }

  async run({ items: inputs, ...progress }: Batch, round: Round): Promise<Batch> {
    const { watermark, idleUpTo } = progress;
    const { clock } = this.step.operator;
    this.#timersLeft = round.size * TIMERS_PER_RECORD;
    for (const item of inputs) {
      if (clock === 'event' && this.#store.timersFrom <= item.watermark) await this.#fireBefore(item);
      try {
        if (item.keyBytes === null) throw new TypeError('the record has no key');
        if (this.#partitions !== undefined) this.#checkPartition(item, item.keyBytes, this.#partitions);
        const update = this.#updateOf(item.keyBytes);
        const handling = this.step.operator.handle(item, update);
        if (handling !== undefined) await handling;
        this.#apply(update, item);
      } catch (error) {
        this.#host.output.fail(this.step.label, item.origin, error);
      }
    }
    const last = { watermark, order: Number.POSITIVE_INFINITY };
    const wall = Math.min(this.#host.environment.ports.clock.wall(), progress.readUpTo + UNREAD_MS_MAX);
    if (clock !== undefined) await this.#fireUpTo(clock === 'event' ? watermark : wall, last);
    this.progress = progress;
    const passed = idleUpTo === undefined ? undefined : this.#heldBack(idleUpTo);
    return { ...progress, items: this.#items.splice(0), watermark: this.#heldBack(watermark), idleUpTo: passed };
  }

  /** Returns the watermark to pass on, so that no later output of this step is late. */
  #heldBack(watermark: number): number {
    const { clock, onTimer, holdBackMs } = this.step.operator;
    const reached = clock === 'event' && onTimer ? Math.min(watermark, this.#store.timersFrom - 1) : watermark;
    return reached === END_OF_TIME ? reached : Math.max(reached - holdBackMs, NO_TIME);
  }

  /** Equal partition counts do not prove that two producers hash their keys alike. */
  #checkPartition({ origin }: Item, key: Binary, partitions: number): void {
    const expected = partitionOfKey(toContent(key), partitions);
    if (expected === this.#host.partition) return;
    const found = `the key ${shownKey(toBuffer(key))} is in ${partitionName(origin)}, but belongs in partition ${expected}`;
    const hint =
      "use keyBy() on that stream, or write the topic with the partitioner of Kafka's Java client (murmur2) and never add partitions to it";
    throw usageError('INVALID_CONFIG', `the inputs of ${this.step.label} are not co-partitioned: ${found}`, hint);
  }

  /** The timers of the record's own key fire even beyond the round's limit, or its size would change the result. */
  async #fireBefore(item: Item): Promise<void> {
    await this.#fireUpTo(item.watermark, item);
    const key = item.keyBytes;
    if (!this.hasDueTimers || this.step.operator.hasSlots || key === null) return;
    for (let fired = 0; fired < EXTRA_TIMERS_MAX; fired++) {
      const entry = this.#store.get(key);
      if (entry?.timerAt === undefined || entry.timerAt > item.watermark) return;
      await this.#fire(key, entry, item);
    }
  }

  async #fireUpTo(time: number, before: Pick<Item, 'watermark' | 'order'>): Promise<void> {
    for (; ; this.#timersLeft--) {
      const timer = this.#store.firstTimer();
      this.hasDueTimers = timer !== undefined && timer.at <= time;
      if (!this.hasDueTimers || this.#timersLeft <= 0) return;
      await this.#fire(timer!.key, timer!.entry, before);
    }
  }

  async #fire(entryKey: Binary, entry: Entry, before: Pick<Item, 'watermark' | 'order'>): Promise<void> {
    const { operator, changelog, label } = this.step;
    const time = Math.max(entry.timerAt!, operator.clock === 'wall' ? this.#host.environment.ports.clock.wall() : 0);
    this.#closedTo = Math.max(this.#closedTo, time);
    if (operator.onTimer === undefined) return this.#store.set(entryKey, null);
    const keyEnd = operator.hasSlots ? entryKey.lastIndexOf(SLOT_SEPARATOR) : entryKey.length;
    const keyBytes = entryKey.slice(0, keyEnd) as Binary;
    const stored = storedRecord(changelog, toBuffer(entryKey), toBuffer(entry.value));
    const origin = { ...stored, partition: this.#host.partition, timestamp: time as Timestamp };
    try {
      const update = this.#updateOf(keyBytes);
      const key = await update.decodeKey();
      const [watermark, order] = [Math.min(before.watermark, time), before.order];
      const timer = { key, keyBytes, value: undefined, time, streamTime: time, watermark, order, origin };
      await operator.onTimer(timer, entryKey.slice(keyEnd + 1), entry, update);
      this.#apply(update, timer);
    } catch (error) {
      this.#host.output.fail(label, origin, error);
      // No later record reaches a closed window, whose state is now in the dead letter.
      this.#store.set(entryKey, operator.hasSlots ? null : { value: entry.value, timerAt: undefined });
    }
  }

  #updateOf(key: Binary): KeyUpdate {
    return new KeyUpdate(this.#host, this.step, this.#store, key, this.#closedTo);
  }

  #apply({ changes, outputs, isLate }: KeyUpdate, item: Item): void {
    if (isLate) this.#host.output.late(this.step, item);
    for (const { key, entry } of changes) this.#store.set(key, entry);
    const { key, keyBytes, order, origin } = item;
    for (const { value, time: ownTime } of outputs) {
      const time = ownTime ?? item.time;
      const streamTime = ownTime ?? item.streamTime;
      const watermark = Math.min(this.#heldBack(item.watermark), streamTime);
      this.#items.push({ key, keyBytes, value, time, streamTime, watermark, order, origin });
    }
  }
}
