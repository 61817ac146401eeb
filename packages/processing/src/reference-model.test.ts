// Random topologies run on the real tasks, with random interleavings, aborts, checkpoints and restores. Plain functions
// over arrays give the expected results.
import { EventEmitter } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { type ClientPorts, json, text, topic } from '@moldau/client';
import { partitionOfKey } from '@moldau/client/internal';
import { systemClock, systemRandom, systemTimers } from '@moldau/client/system';
import { SeededRandom, scaled, seedFailure, testSeeds } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { DrivenTasks } from './driver/driven-tasks.ts';
import { MemoryTopics } from './driver/memory-topics.ts';
import { type Stream, type Topology, topology } from './index.ts';
import type { LocalState } from './state/local-state.ts';
import { Layout } from './task/layout.ts';
import { planOf } from './topology.ts';

/** The ids of the input records that a value comes from. */
type Ids = number[];
interface Row {
  readonly key: string;
  readonly ids: Ids;
  readonly time: number;
  readonly streamTime: number;
}
/** A stream, and the records that it must have. */
interface Pair {
  readonly stream: Stream<string, Ids>;
  readonly rows: readonly Row[];
}

const codecs = { key: text, value: json<Ids>() };
const union = (a: Ids, b: Ids) => [...a, ...b].sort((x, y) => x - y);
const collect = { state: codecs.value, initial: () => [], add: union };
const result = (rows: readonly Row[], time: number): Row => {
  return { key: rows[0]!.key, ids: rows.map(({ ids }) => ids).reduce(union), time, streamTime: time };
};
const CLOSING_TIME = 1_000_000;

class Case {
  readonly app: Topology = topology('model');
  readonly partitions: number;
  readonly topics: MemoryTopics;
  /** The input records that are not written yet. */
  readonly unsent: Parameters<MemoryTopics['append']>[0][] = [];
  late = 0;
  readonly #random: SeededRandom;
  readonly #checkpoints = new Map<LocalState, () => void>();
  #names = 0;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
    this.partitions = 1 + this.below(3);
    this.topics = new MemoryTopics(() => this.partitions);
  }

  below(bound: number): number {
    return this.#random.integer(bound);
  }

  draw(depth: number): Pair {
    if (depth === 0) return this.input();
    const steps = [this.keyBy, this.keyBy, this.fixed, this.session, this.join, this.merge, this.stateless];
    return steps[this.below(steps.length)]!.call(this, this.draw(depth - 1));
  }

  input(): Pair {
    const input = topic(this.#name(), codecs);
    const streamTimes = new Array<number>(this.partitions).fill(0);
    let now = 100;
    const rows = Array.from({ length: 10 + this.below(30) }, (): Row => {
      now += this.below(8);
      const [key, ids, time] = [`k@${this.below(4)}é`, [this.unsent.length], now - this.below(2) * this.below(25)];
      const partition = partitionOfKey(key, this.partitions);
      streamTimes[partition] = Math.max(streamTimes[partition]!, time);
      this.unsent.push({ topic: input.name, key, value: JSON.stringify(ids), timestamp: time });
      return { key, ids, time, streamTime: streamTimes[partition] };
    });
    for (const partition of streamTimes.keys())
      this.unsent.push({ topic: input.name, partition, key: '', value: '[]', timestamp: CLOSING_TIME });
    return { stream: this.app.stream(input).filter((ids) => ids.length > 0), rows };
  }

  stateless({ stream, rows }: Pair): Pair {
    const copies = (ids: Ids) => new Array<Ids>(ids[0]! % 3).fill(ids);
    return {
      stream: stream.mapAsync(async (ids) => ids, { concurrency: 3 }).flatMap(copies),
      rows: rows.flatMap((row) => copies(row.ids).map(() => row)),
    };
  }

  keyBy({ stream, rows }: Pair): Pair {
    const keyOf = (ids: Ids) => `k@${ids[0]! % 3}é`;
    return {
      stream: stream.keyBy(this.#name(), keyOf, codecs),
      rows: rows.map((row) => ({ ...row, key: keyOf(row.ids) })),
    };
  }

  merge(left: Pair): Pair {
    const right = this.below(4) === 0 ? left : this.draw(this.below(2));
    return { stream: left.stream.merge(right.stream), rows: [...left.rows, ...right.rows] };
  }

  fixed({ stream, rows }: Pair, isTumbling = this.below(2) === 0): Pair {
    const [advanceMs, graceMs] = [1 + this.below(20), this.below(3) * this.below(10)];
    const sizeMs = advanceMs + (isTumbling ? 0 : this.below(2 * advanceMs));
    const placed = rows.flatMap((row) => {
      const starts = Array.from({ length: sizeMs }, (_, back) => row.time - back).filter((at) => at % advanceMs === 0);
      const open = starts.filter((start) => row.streamTime < start + sizeMs + graceMs);
      if (open.length < starts.length) this.late++;
      return open.map((start) => ({ ...row, time: start + sizeMs - 1 }));
    });
    return {
      stream: stream.window(this.#name(), { sizeMs, advanceMs, graceMs, ...collect }).map(({ value }) => value),
      rows: Array.from(Map.groupBy(placed, ({ key, time }) => key + time).values(), (all) => result(all, all[0]!.time)),
    };
  }

  session({ stream, rows }: Pair): Pair {
    const [gapMs, graceMs] = [1 + this.below(20), this.below(3) * this.below(15)];
    const sessions: Row[][] = [];
    for (const row of this.#onTime(rows, graceMs).sort((a, b) => a.time - b.time)) {
      const open = sessions.find((all) => all[0]!.key === row.key && row.time - all.at(-1)!.time <= gapMs);
      if (open === undefined) sessions.push([row]);
      else open.push(row);
    }
    return {
      stream: stream.window(this.#name(), { gapMs, graceMs, ...collect, merge: union }).map(({ value }) => value),
      rows: sessions.map((all) => result(all, all.at(-1)!.time)),
    };
  }

  join(first: Pair): Pair {
    const second = this.below(5) === 0 ? first : this.draw(this.below(2));
    const [withinMs, graceMs, left] = [this.below(10), this.below(3) * this.below(15), this.below(2) === 0];
    const others = this.#onTime(second.rows, graceMs);
    const options = { withinMs, graceMs, left, value: codecs.value, otherValue: codecs.value };
    return {
      stream: first.stream.join(this.#name(), second.stream, options, (ids, other) => union(ids, other ?? [])),
      rows: this.#onTime(first.rows, graceMs).flatMap((row) => {
        const matches = others.filter(({ key, time }) => key === row.key && Math.abs(time - row.time) <= withinMs);
        if (matches.length === 0 && left) return result([row], row.time);
        return matches.map((match) => result([row, match], Math.max(row.time, match.time)));
      }),
    };
  }

  async run({ stream }: Pair, idleMs: number): Promise<Omit<Row, 'streamTime'>[]> {
    stream.to(topic('out', codecs));
    const driven = new DrivenTasks({
      layout: new Layout(planOf(this.app)!, () => this.partitions),
      topics: this.topics,
      ports: { clock: systemClock, timers: systemTimers, random: systemRandom } as ClientPorts,
      emitter: new EventEmitter(),
      options: { idleMs, dropSteps: [], deadLetterTopic: undefined },
    });
    for (let partition = 0; partition < this.partitions; partition++) await driven.restore(partition);
    const inputs = [...Map.groupBy(this.unsent, (record) => record.topic).values()];
    while (inputs.some(({ length }) => length > 0)) {
      for (const record of inputs[this.below(inputs.length)]!.splice(0, this.below(2))) this.topics.append(record, 0);
      const task = driven.tasks[this.below(this.partitions)]!;
      driven.poll(task, this.below(10), this.below(8));
      await task.process({ size: 1 + this.below(5), sendsProgress: this.below(2) === 0 });
      const action = this.below(20);
      if (action === 0) task.rewind();
      else if (action === 1) await driven.restore(task.partition);
      else if (action < 5) await this.#advanceCheckpoint(task.state);
      else if (action < 14) driven.commit(task);
    }
    await driven.settle(0);
    for (const { state } of driven.tasks)
      for (const [name, store] of state.stores) if (name !== 'model.tasks') expect([...store.entries()]).toEqual([]);
    return this.topics.all('out').map(({ key, value, timestamp }) => {
      return { key: String(key), ids: JSON.parse(String(value)), time: timestamp };
    });
  }

  /** A checkpoint begins, reaches the file, and ends in three separate steps. */
  async #advanceCheckpoint(state: LocalState): Promise<void> {
    const resume = this.#checkpoints.get(state);
    if (this.#checkpoints.delete(state)) return await setImmediate(resume!());
    const step = () => new Promise<void>((resolve) => this.#checkpoints.set(state, resolve));
    const { write } = Object.getPrototypeOf(state.file);
    state.file.write = (...changes) =>
      step()
        .then(() => write.apply(state.file, changes))
        .then(step);
    await state.beginCheckpoint();
  }

  #onTime(rows: readonly Row[], graceMs: number): Row[] {
    const kept = rows.filter(({ time, streamTime }) => streamTime - time <= graceMs);
    this.late += rows.length - kept.length;
    return kept;
  }

  #name(): string {
    return `s${this.#names++}`;
  }
}

async function forSeeds(check: (drawn: Case) => Promise<void>): Promise<void> {
  for (const seed of testSeeds(scaled(60, 5000)))
    await check(new Case(seed)).catch((error) => Promise.reject(seedFailure(seed, 'reference-model', error)));
}

test('the results and the late records depend only on the input partitions', async () => {
  const lines = (rows: readonly Omit<Row, 'streamTime'>[]) => rows.map((r) => `${r.key} ${r.time} ${r.ids}`).sort();
  await forSeeds(async (drawn) => {
    const last = drawn.draw(1 + drawn.below(4));
    expect(lines(await drawn.run(last, Number.POSITIVE_INFINITY))).toEqual(lines(last.rows));
    expect(drawn.topics.all('model.late')).toHaveLength(drawn.late);
  });
});

test('with idle inputs, each window is emitted once, and each record is in one window or late', async () => {
  await forSeeds(async (drawn) => {
    const [one, other] = [drawn.input(), drawn.keyBy(drawn.input())];
    const merged = drawn.keyBy({ stream: one.stream.merge(other.stream), rows: [...one.rows, ...other.rows] });
    const windows = await drawn.run(drawn.below(2) === 0 ? drawn.fixed(merged, true) : drawn.session(merged), 15);
    expect(new Set(windows.map(({ key, time }) => key + time)).size).toBe(windows.length);
    const late = drawn.topics.all('model.late').map(({ value }): Ids => JSON.parse(String(value)));
    expect([...windows.map(({ ids }) => ids), ...late].reduce(union)).toEqual(result(merged.rows, 0).ids);
  });
});
