import type { ConsumerRecord, TopicPartition } from '@moldau/client';
import { andThen } from '@moldau/client/internal';
import { getOrCreate, partitionName } from '@moldau/core';
import type { CatchUp } from '../task/catch-up.ts';
import type { Input } from '../task/input.ts';
import type { TopicProgress } from '../task/task-records.ts';
import { END_OF_TIME, NO_TIME, type Progress } from '../topology/item.ts';
import type { ReceiveStep } from '../topology/step.ts';
import { carriedBy, type Report, type SenderPosition } from './repartition-record.ts';
import { type Channel, type Head, Source } from './source.ts';
import type { StageHost } from './stage.ts';
import { Watermarks } from './watermarks.ts';

const SKIPPED: Head = { sortTime: NO_TIME, take() {} };

/** The second half of `keyBy`. If it is ordered, each sender is a channel, and its reports wait for their turn too. */
export class RepartitionSource extends Source<ReceiveStep> {
  readonly channels: readonly Channel[];
  readonly input: Input;
  /** The `sentBytes` of the last report that this task has received from itself. */
  ownSentBytes = 0;
  readonly #isOrdered: boolean;
  readonly #holdBackMs: number;
  readonly #watermarks: Watermarks;
  /** The offsets that the senders have reported for the partitions of each of their topics. */
  readonly #upstream: Map<string, number[]>;
  /** The offset of each sender when the task was restored. They matter if the step is no longer ordered. */
  readonly #restored: readonly number[];

  constructor(host: StageHost, step: ReceiveStep, input: Input, known: TopicProgress | undefined) {
    super(host, step);
    const { layout } = host.environment;
    this.input = input;
    this.#isOrdered = layout.plan.ordering.ordered.has(step);
    this.#holdBackMs = layout.plan.ordering.holdBackMs(step);
    this.#upstream = new Map(known?.upstream?.map(([topic, offsets]) => [topic, [...offsets]]));
    this.#restored = known?.senders ?? [];
    const senders = Array.from({ length: layout.tasks }, (_, partition) => {
      return {
        watermark: known?.times[partition] ?? NO_TIME,
        heldBy: partitionName({ topic: step.upstream, partition }),
      };
    });
    this.#watermarks = new Watermarks(senders);
    const read = (record: ConsumerRecord) => this.#read(record);
    this.channels = input.queues.map((queue, sender) => {
      const behindIn: Channel['behindIn'] = this.#isOrdered
        ? (catchUp) =>
            layout
              .partitionsOf(sender, layout.plan.sourcesOf(step.send))
              .find((each) => !this.#hasReached(catchUp, each))
        : (catchUp) => (catchUp.isReached(input.name, queue.offset) ? undefined : input);
      return { input, queue, step, read, behindIn };
    });
  }

  get offsets(): SenderPosition['offsets'] {
    return [[this.input.topic, this.input.partition, this.input.offset]];
  }

  save(progress: Map<string, TopicProgress>): void {
    const { topic, offset, queues } = this.input;
    const common = { offset, times: this.#watermarks.own };
    if (this.#isOrdered) {
      const upstream = Array.from(this.#upstream, ([name, offsets]) => [name, [...offsets]] as const);
      progress.set(topic, { ...common, senders: queues.map((queue) => queue.offset), upstream });
    } else if (this.#restored.some((each) => each > offset))
      progress.set(topic, { ...common, senders: this.#restored.map((each) => Math.max(each, offset)) });
    else progress.set(topic, common);
  }

  protected progress(): Progress {
    const progress = this.#watermarks.takeProgress();
    return this.input.isLive ? progress : { ...progress, idleUpTo: undefined };
  }

  #hasReached(catchUp: CatchUp, { topic, partition }: TopicPartition): boolean {
    return catchUp.isReached(partitionName({ topic, partition }), this.#upstream.get(topic)?.[partition]);
  }

  #read(origin: ConsumerRecord): Head | Promise<Head> {
    const carried = carriedBy(origin, this.host.environment.layout.tasks);
    const { sender, watermark } = carried;
    if (!this.#isOrdered && origin.offset < (this.#restored[sender] ?? 0)) return SKIPPED;
    const lowest = watermark === NO_TIME || watermark === END_OF_TIME ? NO_TIME : watermark + this.#holdBackMs;
    const reachedAt = (sortTime: number) => Math.min(watermark, Math.floor(sortTime) - this.#holdBackMs);
    if ('heldBy' in carried) {
      const take = () => this.#takeReport(sender, carried);
      // The watermark of an idle sender has advanced with the clock, and its next record may be earlier.
      if (!this.#isOrdered || carried.idleUpTo !== undefined) return { sortTime: NO_TIME, isReport: true, take };
      return {
        sortTime: lowest,
        isReport: true,
        advance: (sortTime) => this.#watermarks.raise(sender, reachedAt(sortTime)),
        take,
      };
    }
    const { time, streamTime, sortTime = Math.max(streamTime, lowest) } = carried;
    const advance = (to: number) =>
      this.#watermarks.record(sender, Math.min(watermark, Math.max(reachedAt(to), this.#watermarks.of(sender))));
    return andThen(this.decode(this.step.topic, origin), ({ key, value }) => {
      const take = (order: number) => {
        this.#watermarks.record(sender, watermark);
        this.add({ key, value, time, streamTime, sortTime, watermark: this.#watermarks.watermark, order, origin });
      };
      return { sortTime, advance, take };
    });
  }

  #takeReport(sender: number, report: Report): void {
    this.#watermarks.report(sender, report);
    if (report.position === undefined) return;
    if (sender === this.host.partition) this.ownSentBytes = report.position.sentBytes;
    for (const [topic, partition, offset] of report.position.offsets) {
      const offsets = getOrCreate(this.#upstream, topic, () => []);
      while (offsets.length < partition) offsets.push(-1);
      offsets[partition] = offset;
    }
  }
}
