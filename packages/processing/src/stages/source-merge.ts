// Takes the records of one subtopology in the order of their sort times (SP9). An empty channel may still have an earlier
// record, so it holds the others back until it has a record or has caught up with them (task/catch-up.ts). So does a
// table with fewer rows than it looks ahead (row-look-ahead.ts). Both are called short.
import type { TopicPartition } from '@moldau/client';
import { isPromise } from '@moldau/client/internal';
import { minOf } from '@moldau/core';
import { CatchUp, type EndQuery } from '../task/catch-up.ts';
import { NO_TIME } from '../topology/item.ts';
import type { SourceStep } from '../topology/step.ts';
import type { Channel, Head, Source } from './source.ts';
import type { StageHost } from './stage.ts';
import type { StatefulStage } from './stateful-stage.ts';

/** A repeating timer can fire millions of times in a longer gap. It does so in slices, before the next record is taken. */
const LEAP_MS = 600_000;

interface Entry {
  readonly channel: Channel;
  head: Head | undefined;
  /** The one that covers its head. A newer one would starve it while another channel keeps getting earlier records. */
  covering: CatchUp | undefined;
  /** The last one that it is known to have reached. */
  reached: CatchUp | undefined;
}

export interface Wait {
  /** The partition that must be processed further. */
  readonly partition: TopicPartition;
  /** When the last record was taken or the wait began, by the monotonic clock. */
  readonly since: number;
  readonly catchUp: CatchUp;
}

export class SourceMerge {
  /** The newest one. It holds facts about the topics, so it outlasts a rewind. */
  catchUp: CatchUp | undefined;
  /** Set if the last round has ended at an empty channel. */
  wait: Wait | undefined;
  /** When it last took a record. */
  tookAt: number = Number.NEGATIVE_INFINITY;
  readonly #host: StageHost;
  readonly #steps: readonly SourceStep[];
  readonly #sources: ReadonlyMap<SourceStep, Source>;
  readonly #entries: readonly Entry[];
  readonly #tables: readonly Channel[];
  readonly #timed: readonly StatefulStage[];
  readonly #hasRepeatingTimers: boolean;
  /** The highest sort time to which the channels have been advanced. */
  #reached = NO_TIME;

  /** `sources` are those of the whole task, and `stateful` the stages of this subtopology. */
  constructor(
    host: StageHost,
    steps: readonly SourceStep[],
    sources: ReadonlyMap<SourceStep, Source>,
    stateful: readonly StatefulStage[],
  ) {
    this.#host = host;
    this.#steps = steps;
    this.#sources = sources;
    const channels = steps.flatMap((step) => sources.get(step)?.channels ?? []);
    this.#entries = channels.map((channel) => ({ channel, head: undefined, covering: undefined, reached: undefined }));
    this.#tables = channels.filter(({ lookAhead }) => lookAhead !== undefined);
    this.#timed = stateful.filter(({ hasOrderedTimers }) => hasOrderedTimers);
    this.#hasRepeatingTimers = stateful.some(
      ({ step: { operator } }) => operator.clock === 'event' && operator.shape.kind === 'process',
    );
  }

  get endQuery(): EndQuery | undefined {
    if (this.wait === undefined) return undefined;
    const { catchUp } = this.wait;
    const { layout } = this.#host.environment;
    const partitions = this.#steps
      .flatMap((step) =>
        layout.plan.ordering.ordered.has(step)
          ? this.#upstreamOf(step, catchUp)
          : layout.partitionsOf(this.#host.partition, [step]),
      )
      .filter((partition) => catchUp.lacks(partition));
    return partitions.length === 0 ? undefined : { catchUp, partitions };
  }

  /**
   * Takes up to `limit` records. Resolves to their number, in which advancing only the time counts as one. Reports are
   * free, because each task gets one from every sender, and they would fill a small round.
   */
  async take(limit: number): Promise<number> {
    const since = this.wait?.since;
    this.wait = undefined;
    for (const { channel } of this.#entries) channel.queue.isAwaited = false;
    let [taken, reports] = [0, 0];
    let awaited: Omit<Wait, 'since'> | undefined;
    let timerLimitAt: number | undefined;
    for (; taken - reports < limit; taken++) {
      let first: Entry | undefined;
      let hasShort = false;
      for (const entry of this.#entries) {
        hasShort ||= entry.channel.queue.isShort;
        if (entry.channel.queue.next !== undefined) {
          const head = entry.head ?? this.#read(entry.channel);
          entry.head = isPromise(head) ? await head : head;
          if (first === undefined || entry.head.sortTime < first.head!.sortTime) first = entry;
        }
      }
      if (first === undefined) {
        for (const { channel } of this.#entries) channel.queue.isAwaited = true;
        break;
      }
      const { channel, head } = first;
      const { sortTime } = head!;
      if (hasShort && sortTime !== NO_TIME) awaited = this.#awaitedBy(first);
      if (awaited !== undefined || channel.queue.offset === channel.input.stopAt) break;
      if (timerLimitAt === undefined && this.#timed.some((stage) => stage.hasTimerBy(sortTime)))
        timerLimitAt = minOf(this.#timed.map((stage) => stage.timerLimitAt(limit)));
      // A round fires a limited number of timers, and no record may overtake the rest.
      const isAtTimerLimit = timerLimitAt !== undefined && timerLimitAt > this.#reached && timerLimitAt <= sortTime;
      const isLeap = this.#hasRepeatingTimers && sortTime - this.#reached > LEAP_MS;
      this.#advance(isAtTimerLimit ? timerLimitAt! : sortTime);
      if (isAtTimerLimit || isLeap) {
        taken++;
        break;
      }
      if (head!.isReport) reports++;
      else if (channel.lookAhead === undefined && sortTime !== NO_TIME)
        for (const table of this.#tables)
          for (const row of table.lookAhead!.takeUpTo(sortTime)) await table.takeEarly!(row, sortTime, taken);
      if (!channel.lookAhead?.pass(channel.queue.next!) || sortTime === NO_TIME) head!.take(taken);
      first.head = undefined;
      channel.queue.take();
      channel.input.took(head!.isUnreadable === true);
    }
    const now = this.#host.environment.ports.clock.now();
    if (taken > 0) this.tookAt = now;
    if (awaited !== undefined) this.wait = { ...awaited, since: taken > 0 ? now : (since ?? now) };
    return Math.max(taken - reports, Math.min(taken, 1));
  }

  #advance(sortTime: number): void {
    this.#reached = Math.max(this.#reached, sortTime);
    for (const { head } of this.#entries) head?.advance?.(sortTime);
  }

  /** A record that cannot be read becomes a dead letter when it is taken. */
  #read({ queue, read, step }: Channel): Head | Promise<Head> {
    const record = queue.next!;
    const failed = (error: unknown): Head => ({
      sortTime: NO_TIME,
      isUnreadable: true,
      take: () => this.#host.output.fail(step, record, error),
    });
    try {
      const head = read(record);
      return isPromise(head) ? head.then(undefined, failed) : head;
    } catch (error) {
      return failed(error);
    }
  }

  /** Marks the short channels for which this one's next record must wait, and returns a partition that one of them needs. */
  #awaitedBy(first: Entry): Omit<Wait, 'since'> | undefined {
    const catchUp = this.#catchUpOf(first);
    let partition: TopicPartition | undefined;
    for (const entry of this.#entries) {
      const { input, queue, behindIn } = entry.channel;
      if (!queue.isShort || entry === first) continue;
      const behind = input.isBehind(queue) ? input : entry.reached === catchUp ? undefined : behindIn(catchUp);
      if (behind === undefined) entry.reached = catchUp;
      else queue.isAwaited = true;
      partition ??= behind;
    }
    return partition && { partition, catchUp };
  }

  #catchUpOf(entry: Entry): CatchUp {
    const { input, queue } = entry.channel;
    if (entry.covering?.covers(input, queue.next!)) return entry.covering;
    if (!this.catchUp?.covers(input, queue.next!))
      this.catchUp = new CatchUp([...new Set(this.#entries.map(({ channel }) => channel.input))]);
    entry.covering = this.catchUp;
    return this.catchUp;
  }

  /**
   * The partitions that the senders of an ordered repartition read. If those are another, its ends count only once its own
   * senders have caught up. This task sees that in its own partition, because a report is committed with the records.
   */
  #upstreamOf(step: SourceStep, catchUp: CatchUp): TopicPartition[] {
    const { layout } = this.#host.environment;
    if (step.kind !== 'receive' || !layout.plan.ordering.ordered.has(step)) return [];
    return layout.plan.sourcesOf(step.send).flatMap((source) => {
      const channels = layout.plan.ordering.ordered.has(source) ? this.#sources.get(source)!.channels : [];
      const isSettled = channels.every((channel) => channel.behindIn(catchUp) === undefined);
      return isSettled ? layout.allPartitionsOf(source) : this.#upstreamOf(source, catchUp);
    });
  }
}
