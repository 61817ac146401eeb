// Runs the real tasks of a topology in a random interleaving, with small polls, small queues and stale fetches.
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import type { ClientPorts } from '@moldau/client';
import { systemRandom, systemTimers } from '@moldau/client/system';
import { partitionName } from '@moldau/core';
import type { SeededRandom } from '@moldau/test-kit';
import { DrivenTasks } from '../../driver/driven-tasks.ts';
import { MemoryTopics } from '../../driver/memory-topics.ts';
import type { LocalState } from '../../state/local-state.ts';
import type { Input } from '../../task/input.ts';
import { Layout } from '../../task/layout.ts';
import type { Task } from '../../task/task.ts';
import { planOf, type Topology } from '../../topology.ts';
import type { InputRecord } from '../random-topology.ts';

/** Each restart causes reports, which a starved task could never finish. */
const FAULTY_STEPS = 400;
const STEPS_MAX = 20_000;

export interface Conditions {
  /** The input is written while the tasks run. Otherwise it is a backlog. */
  readonly isLive?: boolean;
  /** One task rarely runs. */
  readonly starves?: boolean;
  /** Tasks abort, restart and write checkpoints. */
  readonly restarts?: boolean;
  /** Transactions hide the ends of partitions for a while. */
  readonly hasTransactions?: boolean;
  readonly idleMs?: number;
  readonly lookAheadBytes?: number | undefined;
}

export class RandomRun {
  readonly topics: MemoryTopics;
  readonly #driven: DrivenTasks;
  readonly #partitions: number;
  readonly #conditions: Conditions;
  readonly #random: SeededRandom;
  readonly #checkpoints = new Map<LocalState, () => void>();
  /** The last stable offset of each partition with an open transaction. */
  readonly #stable = new Map<string, number>();
  readonly #queueBytes: number;
  #now = 0;

  constructor(app: Topology, partitions: number, conditions: Conditions, random: SeededRandom) {
    this.#partitions = partitions;
    this.#conditions = conditions;
    this.#random = random;
    this.#queueBytes = [1000, 5000, 1_000_000][random.integer(3)]!;
    this.topics = new MemoryTopics(() => partitions);
    const clock = { now: () => (this.#now += 5), wall: () => Date.UTC(2026, 0) };
    this.#driven = new DrivenTasks({
      layout: new Layout(planOf(app)!, () => partitions),
      topics: this.topics,
      ports: { clock, timers: systemTimers, random: systemRandom } as ClientPorts,
      lookAheadBytes: conditions.lookAheadBytes,
      emitter: new EventEmitter(),
      options: { idleMs: conditions.idleMs ?? Number.POSITIVE_INFINITY, dropSteps: [], deadLetterTopic: undefined },
    });
  }

  get tasks(): readonly Task[] {
    return this.#driven.tasks;
  }

  async run(records: readonly InputRecord[]): Promise<void> {
    const unsent = [...records];
    if (!this.#conditions.isLive) for (const record of unsent.splice(0)) this.#write(record);
    for (let task = 0; task < this.#partitions; task++) await this.#driven.restore(task);
    for (let steps = 0; unsent.length > 0 || !this.#isDrained; steps++) {
      assert(
        steps < STEPS_MAX,
        `the tasks wait for ${this.tasks.flatMap(({ waits }) => waits.map(({ partition }) => partitionName(partition)))}`,
      );
      for (const record of unsent.splice(0, this.#below(2))) this.#write(record);
      for (const name of this.#stable.keys()) if (this.#below(20) === 0) this.#stable.delete(name);
      const task = this.#below(this.#partitions);
      const { starves, restarts } = steps < FAULTY_STEPS ? this.#conditions : {};
      if (!starves || task > 0 || this.#below(8) === 0) await this.#step(this.tasks[task]!, restarts === true);
    }
    for (const task of this.tasks)
      for (const input of task.inputs.values()) input.limitBytes = Number.POSITIVE_INFINITY;
    await this.#driven.settle(0);
  }

  /** Reports of idleness never end, so then only the inputs of the application count. */
  get #isDrained(): boolean {
    return this.tasks.every(({ inputs, environment: { layout, idleMs } }) =>
      inputs
        .values()
        .every(
          (input) =>
            input.committedOffset === this.topics.log(input).length ||
            (idleMs < STEPS_MAX && layout.plan.isInternal(input.topic)),
        ),
    );
  }

  #write(record: InputRecord): void {
    const name = partitionName(record);
    if (this.#conditions.hasTransactions && !this.#stable.has(name) && this.#below(5) === 0)
      this.#stable.set(name, this.topics.log(record).length);
    this.topics.append(record, 0);
  }

  async #step(task: Task, restarts: boolean): Promise<void> {
    const elapsedMs = this.#below(10);
    for (const input of task.inputs.values()) if (this.#below(4) > 0) this.#poll(input, elapsedMs);
    await task.process({ size: 1 + this.#below(3) * this.#below(8), sendsProgress: this.#below(4) === 0 });
    if (this.#below(3) > 0) this.#driven.lookUpEnds(task);
    const action = this.#below(restarts ? 30 : 24);
    if (action < 16) this.#driven.commit(task);
    else if (action === 24) task.rewind();
    else if (action === 25) await this.#driven.restore(task.partition);
    else if (action > 25) await this.#advanceCheckpoint(task.state);
  }

  #poll(input: Input, elapsedMs: number): void {
    const log = this.topics.log(input);
    const stable = this.#stable.get(input.name) ?? log.length;
    input.limitBytes = this.#queueBytes;
    input.reposition();
    const position = Math.max(Math.min(input.position + (input.isFull ? 0 : this.#below(16)), stable), input.position);
    for (const record of log.slice(input.position, position)) input.add(record);
    input.observe(
      {
        position,
        lag: Math.max(stable - position, 0),
        end: log.length,
        fetchedAt: Number.POSITIVE_INFINITY,
        isCurrent: true,
      },
      elapsedMs,
    );
    const isBounded =
      input.waitingBytes <= input.limitBytes ||
      input.queues.every(
        ({ waiting, waitingBytes, lookAheadBytes }) => waiting <= 1 || waitingBytes < 2 * lookAheadBytes,
      );
    assert(input.queues.length === 1 || isBounded, `the queues of ${input.name} exceed their limit`);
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

  #below(bound: number): number {
    return this.#random.integer(bound);
  }
}
