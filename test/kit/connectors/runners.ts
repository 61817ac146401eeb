// A source and a sink of numbers, for the tests of the runners on Moldau and on Apache Kafka.
import { EventEmitter, once } from 'node:events';
import type { Cluster, ConsumerRecord } from '@moldau/client';
import {
  RetriableError,
  runSink,
  runSource,
  type Sink,
  type SinkBatch,
  type SinkPartition,
  type Source,
  type SourceContext,
} from '@moldau/connectors';
import { expect } from 'vitest';
import { readTopic } from '../../../packages/testing/src/read-topic.ts';
import { until } from '../until.ts';

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

export async function numbersIn(client: Cluster, topic: string): Promise<number[]> {
  const end = async (readCommitted: boolean) =>
    (await client.admin.listOffsets([{ topic, partition: 0, at: 'end' }], { readCommitted }))[0]!.offset;
  await until(`${topic} has its transaction markers`, async () => (await end(true)) === (await end(false)));
  return (await readTopic(client, topic)).map(({ value }) => Number(String(value)));
}

/** Each partition writes the numbers below `count` to the same partition of a topic. */
export class NumberSource implements Source<number> {
  readonly topics: string[];
  readonly partitions: number;
  readonly reads: SourceContext<number>[] = [];
  /** The highest position whose `committed` was called. */
  confirmed = 0;
  readonly #growth = new EventEmitter();
  #count: number;

  constructor(topic: string, count: number, partitions = 1) {
    this.topics = [topic];
    this.#count = count;
    this.partitions = partitions;
  }

  grow(count: number): void {
    this.#count = count;
    this.#growth.emit('grown');
  }

  async *read(context: SourceContext<number>): ReturnType<Source<number>['read']> {
    const { partition, signal } = context;
    this.reads.push(context);
    for (let next = context.position ?? 0; ; next++) {
      while (next >= this.#count) await once(this.#growth, 'grown', { signal });
      const committed = () => (this.confirmed = Math.max(this.confirmed, next + 1));
      yield { records: [{ topic: this.topics[0]!, partition, value: String(next) }], position: next + 1, committed };
    }
  }
}

/** Stores the numbers and the offset of each partition of one topic. */
export class NumberSink implements Sink<ConsumerRecord> {
  readonly numbers: number[][] = [];
  readonly offsets: number[] = [];
  beforeWrite: (batch: SinkBatch<{ readonly value: unknown }>) => unknown = () => {};

  async open({ partition }: SinkPartition): Promise<number | undefined> {
    return this.offsets[partition];
  }

  async write(batch: SinkBatch<{ readonly value: unknown }>): Promise<void> {
    const { partition, records, from, next } = batch;
    await this.beforeWrite(batch);
    if ((this.offsets[partition] ?? from) !== from) throw new RetriableError('the stored offset has changed');
    this.numbers[partition] = (this.numbers[partition] ?? []).concat(records.map(({ value }) => Number(String(value))));
    this.offsets[partition] = next;
  }
}

export interface Started extends AsyncDisposable {
  readonly done: Promise<void>;
  /** The names of the events so far. */
  readonly seen: string[];
  /** Waits for the condition, and fails at once if the run does. */
  until(condition: () => boolean | Promise<boolean>): Promise<unknown>;
  stop(): Promise<void>;
}

export function start(run: (options: { signal: AbortSignal; events: EventEmitter }) => Promise<void>): Started {
  const [ending, events] = [new AbortController(), new EventEmitter()];
  const seen: string[] = [];
  for (const name of ['stalled', 'recovered', 'deadLetter', 'commitFailed']) events.on(name, () => seen.push(name));
  const done = run({ signal: ending.signal, events });
  const failure = done.then(() => new Promise(() => {}));
  failure.catch(() => {});
  const stop = () => {
    ending.abort();
    return done;
  };
  const wait: Started['until'] = (condition) => Promise.race([failure, until(String(condition), condition)]);
  return { done, seen, stop, until: wait, [Symbol.asyncDispose]: () => stop().catch(() => {}) };
}

export async function hasNoLag({ admin }: Cluster, group: string): Promise<boolean> {
  const { partitions } = (await admin.groupLag([group]))[0]!;
  return partitions.length > 0 && partitions.every(({ lag }) => lag === 0);
}

/** Moves the partitions of both runners from one client to another while numbers arrive. It closes the first client. */
export async function checkTakeover(name: string, one: Cluster, other: Cluster): Promise<void> {
  await one.admin.createTopic({ name, partitions: 2 });
  const [source, sink, groups] = [new NumberSource(name, 0, 2), new NumberSink(), [name, `${name}-sink`]];
  const runBoth = (client: Cluster) =>
    start(async (options) => {
      await Promise.all([runSource(client, name, source, options), runSink(client, groups[1]!, [name], sink, options)]);
    });
  let count = 0;
  const hasOwners = async (owners: number) => {
    count += 10;
    source.grow(count);
    const described = await other.admin.describeGroups(groups);
    return described.every(
      ({ members }) => members.filter(({ assignment }) => assignment.length === 2 / owners).length === owners,
    );
  };
  await using first = runBoth(one);
  await first.until(async () => (await hasOwners(1)) && sink.numbers.flat().length > 0);
  await using second = runBoth(other);
  await second.until(() => hasOwners(2));
  await Promise.all([one.close(), first.done, second.until(() => hasOwners(1))]);
  await second.until(() => sink.numbers.flat().length >= 2 * count && hasNoLag(other, groups[1]!));
  await second.stop();
  expect(sink.numbers).toEqual([upTo(count), upTo(count)]);
}
