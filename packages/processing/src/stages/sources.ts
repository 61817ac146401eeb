import { type ConsumerRecord, nullable, type Topic, type TypedRecord } from '@moldau/client';
import { andThen, decodeRecord, isPromise } from '@moldau/client/internal';
import { isInFuture, mistakenTime, partitionName } from '@moldau/core';
import { toBinary } from '../state/binary.ts';
import type { Input } from '../task/input.ts';
import { synchronous, timeOf } from '../topology/check-arguments.ts';
import { type Batch, END_OF_TIME, type Item, NO_TIME, type Progress } from '../topology/item.ts';
import type { InputStep, ReceiveStep, SourceStep } from '../topology/step.ts';
import { carriedBy } from './repartition-record.ts';
import type { StageHost } from './stage.ts';
import { Watermarks } from './watermarks.ts';

/** The next record of an input, decoded as far as is needed to order it. */
interface Head {
  readonly time: number;
  /** Advances the time to this record, and returns the watermark. It precedes `take`, and may be called twice. */
  advance?(): number;
  take(order: number): void;
}

/** A repeating timer can fire millions of times in a longer gap. It does so in slices, before the next record is taken. */
const LEAP_MS = 600_000;

/** Turns the records of one partition into items. */
export abstract class Source<Of extends SourceStep = SourceStep> {
  protected readonly host: StageHost;
  protected readonly step: Of;
  protected readonly input: Input;
  readonly #feedsTimers: boolean;
  #reached = NO_TIME;
  #head: Head | undefined;
  #items: Item[] = [];

  constructor(host: StageHost, step: Of, input: Input) {
    this.host = host;
    this.step = step;
    this.input = input;
    const { plan } = host.environment.layout;
    const fed = plan.stepsOf('stateful').filter((each) => plan.sourcesOf(each).includes(step));
    this.#feedsTimers = fed.some(({ operator }) => operator.clock === 'event' && operator.shape.kind === 'process');
  }

  /**
   * Takes up to `limit` records from these sources in the order of event time, and on a tie from the first. It stops when
   * one has records that are not fetched yet, because those may be earlier. Resolves to the number of records.
   */
  static async takeInOrder(sources: readonly Source[], limit: number): Promise<number> {
    for (let order = 0; order < limit; order++) {
      let first: Source | undefined;
      for (const source of sources) {
        const record = source.input.next;
        if (record === undefined && source.input.lag !== 0) return order;
        if (record === undefined) continue;
        try {
          const head = source.#head ?? source.read(record);
          source.#head = isPromise(head) ? await head : head;
        } catch (error) {
          source.#head = { time: NO_TIME, take: () => source.host.output.fail(source.step.label, record, error) };
        }
        if (first === undefined || source.#head.time < first.#head!.time) first = source;
      }
      if (first === undefined) return order;
      const before = first.#reached;
      first.#reached = first.#head!.advance?.() ?? before;
      if (first.#feedsTimers && first.#reached - before > LEAP_MS) return order + 1;
      first.#head!.take(order);
      first.#head = undefined;
      first.input.take();
    }
    return limit;
  }

  /** What the task commits with the offset, and passes to the constructor after a restore. */
  abstract get times(): readonly number[];

  takeBatch(): Batch {
    const items = this.#items;
    this.#items = [];
    return { ...this.progress(), items };
  }

  protected abstract read(record: ConsumerRecord): Head | Promise<Head>;
  protected abstract progress(): Progress;

  protected decode(topic: Topic, record: ConsumerRecord): TypedRecord | Promise<TypedRecord> {
    return this.host.convert(() => decodeRecord(topic, record, this.host.environment.ports.warn));
  }

  protected add({ key, value, time, streamTime, watermark, order, origin }: Omit<Item, 'keyBytes'>): void {
    const keyBytes = origin.key && toBinary(origin.key);
    this.#items.push({ key, keyBytes, value, time, streamTime, watermark, order, origin });
  }
}

export class InputSource extends Source<InputStep> {
  readonly #topic: Topic;
  #streamTime: number;
  /** For how long the partition has been idle since its stream time last advanced. */
  #idleMs: number;

  constructor(host: StageHost, step: InputStep, input: Input, [streamTime = NO_TIME, idleMs = 0]: readonly number[]) {
    super(host, step, input);
    this.#topic = step.kind === 'table' ? { ...step.topic, value: nullable(step.topic.value) } : step.topic;
    this.#streamTime = streamTime;
    this.#idleMs = idleMs;
  }

  get times(): readonly number[] {
    return [this.#streamTime, this.#idleMs];
  }

  protected read(record: ConsumerRecord): Head | Promise<Head> {
    return andThen(this.decode(this.#topic, record), (decoded) => this.#headOf(decoded));
  }

  #headOf({ key, value, raw: origin }: TypedRecord): Head {
    const time = this.#eventTime(value, origin);
    const take = (order: number) => {
      this.add({ key, value, time, streamTime: this.#streamTime, watermark: this.#watermark, order, origin });
    };
    const advance = () => {
      if (time > this.#streamTime) [this.#streamTime, this.#idleMs] = [time, 0];
      return this.#watermark;
    };
    return { time, advance, take };
  }

  protected progress(): Progress {
    const { clock } = this.host.environment.ports;
    const heldBy = partitionName(this.input);
    const readUpTo = clock.wall() - Math.max(clock.now() - this.input.processedUpTo, 0);
    if (!this.input.isIdle || this.step.kind === 'table')
      return { watermark: this.#watermark, heldBy, readUpTo, idleUpTo: undefined };
    if (this.#streamTime !== NO_TIME) this.#idleMs += this.input.takeIdleMs();
    return { watermark: this.#streamTime + this.#idleMs, heldBy, readUpTo, idleUpTo: END_OF_TIME };
  }

  get #watermark(): number {
    return this.step.kind === 'table' ? END_OF_TIME : this.#streamTime;
  }

  /** One time in the future would make all following records late, so it is rejected. */
  #eventTime(value: unknown, record: ConsumerRecord): number {
    const { time: extract, label } = this.step;
    const given = extract === undefined ? record.timestamp : synchronous(extract(value as never, record), label);
    const time = Math.floor(timeOf(given, 'the event time'));
    const now = this.host.environment.ports.clock.wall();
    const mistake = mistakenTime(time, now);
    if (mistake !== undefined) throw new RangeError(`the event time is not in milliseconds: ${mistake}`);
    if (isInFuture(time, now))
      throw new RangeError(`the event time ${new Date(time).toISOString()} is more than a minute ahead of the clock`);
    return time;
  }
}

export class RepartitionSource extends Source<ReceiveStep> {
  readonly #watermarks: Watermarks;

  constructor(host: StageHost, step: ReceiveStep, input: Input, times: readonly number[]) {
    super(host, step, input);
    const senders = Array.from({ length: host.environment.layout.tasks }, (_, partition) => {
      return { watermark: times[partition] ?? NO_TIME, heldBy: partitionName({ topic: step.upstream, partition }) };
    });
    this.#watermarks = new Watermarks(senders);
  }

  get times(): readonly number[] {
    return this.#watermarks.own;
  }

  protected read(origin: ConsumerRecord): Head | Promise<Head> {
    const carried = carriedBy(origin, this.host.environment.layout.tasks);
    if ('heldBy' in carried) return { time: NO_TIME, take: () => this.#watermarks.report(carried.sender, carried) };
    const { sender, watermark, time, streamTime } = carried;
    const advance = () => {
      this.#watermarks.record(sender, watermark);
      return this.#watermarks.watermark;
    };
    return andThen(this.decode(this.step.topic, origin), ({ key, value }) => {
      const take = (order: number) =>
        this.add({ key, value, time, streamTime, watermark: this.#watermarks.watermark, order, origin });
      return { time, advance, take };
    });
  }

  protected progress(): Progress {
    const progress = this.#watermarks.takeProgress();
    return this.input.isLive ? progress : { ...progress, idleUpTo: undefined };
  }
}
