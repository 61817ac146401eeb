// Draws a topology together with its input and the sequence of records that each task must have after each step.
import { json, type Topic, text, topic } from '@moldau/client';
import { partitionOfKey } from '@moldau/client/internal';
import type { SeededRandom } from '@moldau/test-kit';
import { type Stream, type Topology, topology } from '../index.ts';
import * as sequential from './sequential-steps.ts';
import { type Ids, mix, type Row, Timed, union } from './sequential-steps.ts';

export const codecs = { key: text, value: json<Ids>() };
export const CLOSING_TIME = 1_000_000;
/** No record of a test is delayed for so long. */
const AMPLE_GRACE_MS = 500;
const TIMER_RANK = 1000;
const collect = { state: codecs.value, initial: () => [], add: union };

export interface InputRecord {
  readonly topic: string;
  readonly partition: number;
  readonly key: string;
  readonly value: string | null;
  readonly timestamp: number;
}

export interface Drawn {
  readonly stream: Stream<string, Ids>;
  readonly tasks: readonly (readonly Row[])[];
  readonly delayMs: number;
  /** Some records are results of timers, which a live run emits when the slowest partition allows it. */
  readonly hasTimers?: boolean;
  /** Stream times may fall, so whether a delayed record counts depends on the details of a step's storage. */
  readonly isIrregular?: boolean;
}

export class RandomTopology {
  readonly app: Topology;
  readonly partitions: number;
  /** Whether all timestamps differ and increase. Only then must a live run have the results of a replay. */
  readonly isLive: boolean;
  /** In the order in which they are written. */
  readonly records: InputRecord[] = [];
  readonly streams: string[] = [];
  late = 0;
  readonly #random: SeededRandom;
  readonly #tables: { readonly topic: Topic<string, typeof text, typeof codecs.value>; readonly tasks: Row[][] }[] = [];
  #names = 0;

  constructor(name: string, random: SeededRandom, partitions: number, isLive: boolean) {
    this.app = topology(name);
    this.#random = random;
    this.partitions = partitions;
    this.isLive = isLive;
  }

  draw(depth: number): Drawn {
    if (depth === 0) return this.input();
    const before = this.draw(depth - 1);
    const perKey = [this.fixed, this.session, this.stateless, this.aggregate, this.distinct, this.process];
    const meeting = [
      this.keyBy,
      this.keyBy,
      this.keyBy,
      this.keyBy,
      this.join,
      this.merge,
      this.joinTable,
      this.joinTable,
    ];
    const steps = this.isLive && before.hasTimers ? perKey : [...perKey, ...meeting];
    return steps[this.#below(steps.length)]!.call(this, before);
  }

  input(): Drawn {
    const name = this.#name();
    return this.read(name, this.#write(name, false));
  }

  /** Reads a topic that has these records in each partition. */
  read(name: string, partitions: readonly (readonly Pick<Row, 'key' | 'ids' | 'time'>[])[]): Drawn {
    this.streams.push(name);
    const stream = this.app.stream(topic(name, codecs)).filter((ids) => ids.length > 0);
    return { stream, tasks: rowsOf(partitions, ++this.#names), delayMs: 0 };
  }

  stateless(before: Drawn): Drawn {
    const copies = (ids: Ids) => new Array<Ids>(ids[0]! % 3).fill(ids);
    const stream = before.stream.mapAsync(async (ids) => ids, { concurrency: 3 }).flatMap(copies);
    return {
      ...before,
      stream,
      tasks: before.tasks.map((rows) => rows.flatMap((row) => copies(row.ids).map(() => ({ ...row })))),
    };
  }

  keyBy(before: Drawn): Drawn {
    const keyOf = (ids: Ids) => `k@${ids[0]! % 3}é`;
    const stream = before.stream.keyBy(this.#name(), keyOf, codecs);
    const sent = before.tasks.flat().toSorted((a, b) => a.sortTime - b.sortTime);
    const rows = sent.map((row, index): Row => ({ ...row, key: keyOf(row.ids), tie: [this.#names, index] }));
    return {
      ...before,
      stream,
      tasks: before.tasks.map((_, task) => rows.filter(({ key }) => partitionOfKey(key, this.partitions) === task)),
    };
  }

  merge(left: Drawn, right: Drawn = this.#other(left)): Drawn {
    const tasks = left.tasks.map((rows, task) =>
      sequential.merged(
        rows,
        right.tasks[task]!.map((row) => ({ ...row })),
      ),
    );
    return { ...both(left, right), stream: left.stream.merge(right.stream), tasks };
  }

  aggregate(before: Drawn): Drawn {
    const stream = before.stream.aggregate(this.#name(), { state: json<number>(), initial: () => 0, add: mix });
    return { ...before, stream: stream.map((sum) => [sum]), tasks: before.tasks.map(sequential.aggregate) };
  }

  distinct(before: Drawn): Drawn {
    if (before.isIrregular) return this.aggregate(before);
    const forMs = 1 + this.#below(30);
    return {
      ...before,
      stream: before.stream.distinct(this.#name(), { forMs }),
      tasks: before.tasks.map((rows) => sequential.distinct(rows, forMs)),
    };
  }

  process(before: Drawn): Drawn {
    const stream = before.stream.process(this.#name(), { state: json<number>(), ...sequential.handlers });
    const tasks = this.#timed(before, (rows, step) => sequential.process(rows, step));
    return { ...before, stream, tasks, hasTimers: true, isIrregular: !this.isLive };
  }

  joinTable(before: Drawn): Drawn {
    // Which delayed rows the result of a timer sees depends on the last record before it.
    if (this.#tables.length === 0 || before.hasTimers || this.#below(3) === 0) {
      const name = this.#name();
      this.#tables.unshift({
        topic: topic(name, codecs),
        tasks: rowsOf(this.#write(name, true, this.isLive || before.hasTimers), -1),
      });
    }
    const [table, left] = [this.#tables[0]!, this.#below(2) === 0];
    const stream = before.stream.joinTable(
      this.#name(),
      table.topic,
      (ids, row) => [mix(0, [...ids, ...(row ?? [])])],
      { left },
    );
    return {
      ...before,
      stream,
      tasks: before.tasks.map((rows, task) => sequential.joinTable(rows, table.tasks[task]!, left)),
    };
  }

  fixed(before: Drawn, isPlain: boolean = false): Drawn {
    const advanceMs = 1 + this.#below(20);
    const sizeMs = advanceMs + (isPlain ? 0 : this.#below(2) * this.#below(2 * advanceMs));
    const shape = { sizeMs, advanceMs, ...this.#windowShape(before, isPlain) };
    const stream = before.stream.window(this.#name(), { ...shape, ...collect }).map(({ value }) => value);
    const tasks = this.#timed(before, (rows, step) => sequential.fixedWindows(rows, step, shape));
    return this.#windowed(before, { stream, tasks }, shape.emit, shape.graceMs + (shape.emit === 'final' ? 0 : sizeMs));
  }

  session(before: Drawn, isPlain: boolean = false): Drawn {
    const shape = { gapMs: 1 + this.#below(20), ...this.#windowShape(before, isPlain) };
    const stream = before.stream.window(this.#name(), { ...shape, ...collect, merge: union }).map(({ value }) => value);
    const tasks = this.#timed(before, (rows, step) => sequential.sessions(rows, step, shape));
    return this.#windowed(before, { stream, tasks }, shape.emit, shape.gapMs + shape.graceMs);
  }

  join(first: Drawn): Drawn {
    const second = this.#other(first);
    const before = { ...first, ...both(first, second) };
    const shape = {
      withinMs: this.#below(10),
      graceMs: this.#windowShape(before, true).graceMs,
      left: !this.isLive && this.#below(2) === 0,
    };
    const options = { ...shape, value: codecs.value, otherValue: codecs.value };
    const stream = first.stream.join(this.#name(), second.stream, options, (ids, other) => [
      mix(0, [...ids, ...(other ?? [])]),
    ]);
    const tasks = this.#timed(before, (rows, step, task) => sequential.join([rows, second.tasks[task]!], step, shape));
    const delayMs = before.delayMs + shape.graceMs + (shape.left ? shape.withinMs : 0);
    return {
      ...before,
      stream,
      tasks,
      delayMs,
      hasTimers: !!before.hasTimers || shape.left,
      isIrregular: !this.isLive,
    };
  }

  #other(first: Drawn): Drawn {
    if (this.#below(5) === 0) return first;
    return this.isLive ? (this.#below(2) === 0 ? this.input() : this.keyBy(this.input())) : this.draw(this.#below(2));
  }

  #windowShape({ isIrregular }: Drawn, isFinal: boolean): sequential.WindowShape {
    const graceMs = isIrregular ? AMPLE_GRACE_MS : this.#below(3) * this.#below(10);
    return { graceMs, emit: isFinal || this.#below(3) > 0 ? 'final' : 'updates' };
  }

  #windowed(before: Drawn, after: Pick<Drawn, 'stream' | 'tasks'>, emit: string, holdBackMs: number): Drawn {
    const kind = emit === 'final' ? { hasTimers: true, isIrregular: false } : { isIrregular: !this.isLive };
    return { ...before, ...after, ...kind, delayMs: before.delayMs + holdBackMs };
  }

  #timed(before: Drawn, run: (rows: readonly Row[], step: Timed, task: number) => Timed): Row[][] {
    return before.tasks.map((rows, task) => {
      const { output, late } = run(rows, new Timed(before.delayMs, TIMER_RANK + this.#names), task);
      this.late += late;
      return output;
    });
  }

  /** Draws the records of a topic, and returns those of each partition. */
  #write(name: string, isTable: boolean, isSorted = this.isLive): Pick<Row, 'key' | 'ids' | 'time'>[][] {
    const partitions = Array.from({ length: this.partitions }, (): Pick<Row, 'key' | 'ids' | 'time'>[] => []);
    for (let count = 8 + this.#below(20), now = 100; count > 0; count--) {
      now += this.#below(8);
      while (this.isLive && this.records.some(({ timestamp }) => timestamp === now)) now++;
      const [key, ids] = [`k@${this.#below(4)}é`, isTable && this.#below(5) === 0 ? [] : [this.records.length]];
      const [partition, time] = [
        partitionOfKey(key, this.partitions),
        isSorted ? now : now - this.#below(2) * this.#below(25),
      ];
      this.records.push({
        topic: name,
        partition,
        key,
        value: ids.length > 0 ? JSON.stringify(ids) : null,
        timestamp: time,
      });
      partitions[partition]!.push({ key, ids, time });
    }
    if (this.isLive) this.records.sort((a, b) => a.timestamp - b.timestamp);
    return partitions;
  }

  #below(bound: number): number {
    return this.#random.integer(bound);
  }

  #name(): string {
    return `s${this.#names++}`;
  }
}

function rowsOf(partitions: readonly (readonly Pick<Row, 'key' | 'ids' | 'time'>[])[], rank: number): Row[][] {
  return partitions.map((records) => {
    let streamTime = 0;
    return records.map(({ key, ids, time }, offset) => {
      streamTime = Math.max(streamTime, time);
      return { key, ids, time, streamTime, sortTime: streamTime, tie: [rank, offset] };
    });
  });
}

function both(one: Drawn, other: Drawn): Omit<Drawn, 'stream' | 'tasks'> {
  const isIrregular =
    one.isIrregular || other.isIrregular || one.delayMs !== other.delayMs || one.hasTimers || other.hasTimers;
  return {
    delayMs: Math.max(one.delayMs, other.delayMs),
    hasTimers: !!(one.hasTimers || other.hasTimers),
    isIrregular: !!isIrregular,
  };
}
