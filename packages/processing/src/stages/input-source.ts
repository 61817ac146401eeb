import { CodecError, type ConsumerRecord, nullable, type Topic, type TypedRecord } from '@moldau/client';
import { andThen, partitionOfKey } from '@moldau/client/internal';
import { isInFuture, mistakenTime } from '@moldau/core';
import type { Input } from '../task/input.ts';
import { originalTimestamp } from '../task/redriven.ts';
import { progressKey, type TopicProgress } from '../task/task-records.ts';
import { synchronous, timeOf } from '../topology/check-arguments.ts';
import { END_OF_TIME, NO_TIME, type Progress } from '../topology/item.ts';
import type { InputStep } from '../topology/step.ts';
import type { SenderPosition } from './repartition-record.ts';
import { RowLookAhead } from './row-look-ahead.ts';
import { type Channel, type Head, Source } from './source.ts';
import type { StageHost } from './stage.ts';
import { Watermarks } from './watermarks.ts';

interface Partition extends Channel {
  streamTime: number;
  /** For how long the partition has been idle since its stream time last advanced. */
  idleMs: number;
}

/** Reads a stream or a table of the application. A task has several of its partitions after the topic has grown. */
export class InputSource extends Source<InputStep> {
  readonly channels: readonly Partition[];
  readonly #topic: Topic;
  readonly #usesTime: boolean;
  readonly #hasAppendTimes: boolean;
  /** The names under which a table with several positions stores this one. */
  readonly #joins: readonly string[];
  /** Combines the watermarks of several partitions. */
  readonly #watermarks: Watermarks | undefined;

  constructor(
    host: StageHost,
    step: InputStep,
    inputs: readonly Input[],
    committed: ReadonlyMap<string, TopicProgress>,
  ) {
    super(host, step);
    const { plan } = host.environment.layout;
    const readers = plan.readersOf(step.topic.name);
    const joins = plan.joinsOf(step).map(({ name }) => name);
    this.#topic = step.kind === 'table' ? { ...step.topic, value: nullable(step.topic.value) } : step.topic;
    this.#usesTime = plan.usesTimeOf(step);
    this.#hasAppendTimes = step.kind === 'stream' && host.environment.limitsOf(step.topic.name).isAppendTime === true;
    this.#joins = readers.length > 1 ? joins : [];
    this.channels = inputs.map((input) => {
      const known = committed.get(progressKey(input, host.partition));
      const [streamTime = NO_TIME, idleMs = 0] =
        (known?.joins?.find(({ name }) => joins.includes(name)) ?? known)?.times ?? [];
      const queue = input.queues[readers.indexOf(step)]!;
      const channel: Partition = {
        input,
        queue,
        step,
        streamTime,
        idleMs,
        lookAhead:
          queue.lookAheadBytes > 0
            ? new RowLookAhead(
                queue,
                () => channel.streamTime,
                (row) => this.#timeOfRow(input, row),
              )
            : undefined,
        takeEarly: (row, sortTime, order) => this.#takeEarly(row, sortTime, order),
        read: (record) => andThen(this.decode(this.#topic, record), (decoded) => this.#headOf(channel, decoded)),
        behindIn: (catchUp) => (catchUp.isReached(input.name, queue.readTo) ? undefined : input),
      };
      return channel;
    });
    if (inputs.length > 1)
      this.#watermarks = new Watermarks(
        this.channels.map((each) => ({ watermark: this.#watermarkOf(each), heldBy: each.input.name })),
      );
  }

  get offsets(): SenderPosition['offsets'] {
    return this.channels.map(({ input, queue }) => [input.topic, input.partition, queue.offset]);
  }

  save(progress: Map<string, TopicProgress>): void {
    for (const { input, queue, streamTime, idleMs } of this.channels) {
      const [key, times] = [progressKey(input, this.host.partition), [streamTime, idleMs]];
      const own = this.#joins.map((name) => ({ name, offset: queue.offset, times }));
      const joins = [...(progress.get(key)?.joins ?? []), ...own];
      const compactedTo = input.deletions?.compactedTo;
      progress.set(key, { offset: input.offset, times, compactedTo, ...(joins.length > 0 && { joins }) });
    }
  }

  protected progress(): Progress {
    if (this.#watermarks === undefined) return this.#progressOf(this.channels[0]!);
    for (const [index, channel] of this.channels.entries()) this.#watermarks.report(index, this.#progressOf(channel));
    return this.#watermarks.takeProgress();
  }

  #progressOf(channel: Partition): Progress {
    const { clock } = this.host.environment.ports;
    const { input } = channel;
    const heldBy = input.name;
    const readUpTo = clock.wall() - Math.max(clock.now() - input.processedUpTo, 0);
    if (!input.isIdle || this.step.kind === 'table')
      return { watermark: this.#watermarkOf(channel), heldBy, readUpTo, idleUpTo: undefined };
    if (channel.streamTime !== NO_TIME) channel.idleMs += input.takeIdleMs();
    return { watermark: channel.streamTime + channel.idleMs, heldBy, readUpTo, idleUpTo: END_OF_TIME };
  }

  #watermarkOf({ streamTime }: Partition): number {
    return this.step.kind === 'table' ? END_OF_TIME : streamTime;
  }

  /**
   * One time in the future would make all following records late, so it is rejected, or else ignored. Only a broker's
   * timestamp shows a replay that it was in the future. A producer's may be any earlier time, such as that of an order.
   */
  #headOf(channel: Partition, { key, value, raw: origin }: TypedRecord): Head {
    const now = this.host.environment.ports.clock.wall();
    const time = this.#eventTime(value, origin, now);
    const isAhead = isInFuture(time, this.#hasAppendTimes ? Math.min(origin.timestamp, now) : now);
    if (isAhead && this.#usesTime)
      throw new RangeError(`the event time ${new Date(time).toISOString()} is more than a minute ahead of the clock`);
    const streamTime = isAhead ? channel.streamTime : Math.max(channel.streamTime, time);
    const advance = (sortTime: number) => {
      const reached = Math.min(streamTime, Math.floor(sortTime));
      if (reached > channel.streamTime) [channel.streamTime, channel.idleMs] = [reached, 0];
      this.#watermarks?.record(this.channels.indexOf(channel), this.#watermarkOf(channel));
    };
    const take = (order: number) => {
      const watermark = this.#watermarks?.watermark ?? this.#watermarkOf(channel);
      this.add({ key, value, time, streamTime, sortTime: streamTime, watermark, order, origin });
    };
    return { sortTime: streamTime, advance, take };
  }

  /** A row that will fail must wait for its turn, so that it fails once. */
  #timeOfRow(input: Input, row: ConsumerRecord): number | undefined {
    const { environment, partition } = this.host;
    const now = environment.ports.clock.wall();
    const time = originalTimestamp(row, now);
    if (row.key === null || row.offset === input.stopAt || time < 0 || isInFuture(time, now)) return undefined;
    const isPlaced = partitionOfKey(row.key, environment.layout.tasksOf(input.topic)) === partition;
    return isPlaced && mistakenTime(time, now) === undefined ? time : undefined;
  }

  async #takeEarly(origin: ConsumerRecord, sortTime: number, order: number): Promise<void> {
    try {
      const { key, value } = await this.decode(this.#topic, origin);
      this.add({
        key,
        value,
        time: origin.timestamp,
        streamTime: sortTime,
        sortTime,
        watermark: END_OF_TIME,
        order: order - 0.5,
        origin,
      });
    } catch (error) {
      if (!(error instanceof CodecError)) throw error; // It becomes a dead letter in its turn.
    }
  }

  #eventTime(value: unknown, record: ConsumerRecord, now: number): number {
    const { time: extract, label } = this.step;
    const given = extract ? synchronous(extract(value as never, record), label) : originalTimestamp(record, now);
    const time = Math.floor(timeOf(given, 'the event time'));
    const mistake = mistakenTime(time, now);
    if (mistake !== undefined) throw new RangeError(`the event time is not in milliseconds: ${mistake}`);
    return time;
  }
}
