import type { EventEmitter } from 'node:events';
import type {
  ClientPorts,
  ConsumerRecord,
  OutgoingRecord,
  RecordOf,
  Timestamp,
  Topic,
  TypedProducerRecord,
} from '@moldau/client';
import { decodeRecord, encodeRecord, isPromise, sizeOf, usageError, validateRecord } from '@moldau/client/internal';
import { checkOptions, invalidConfig, mistakenTime, Slots } from '@moldau/core';
import type { JobSender } from '../jobs/scheduler.ts';
import { checkProcessingOptions, processingOptions } from '../run/check-options.ts';
import type { ProcessingOptions } from '../run-contract.ts';
import { checkIntegers } from '../runtime/argument-checks.ts';
import { Layout } from '../task/layout.ts';
import { checkTopic, timeOf } from '../topology/check-arguments.ts';
import { planOf, type Topology } from '../topology.ts';
import { DrivenTasks } from './driven-tasks.ts';
import { MemoryTopics } from './memory-topics.ts';

/** Options for {@link testDriver}. */
export interface TestDriverOptions extends Omit<ProcessingOptions, 'dropSteps'> {
  /** The partition count of every topic. Defaults to 1. */
  readonly partitions?: number | undefined;
  /** The time at which the virtual clock starts, as a Date or in milliseconds. Defaults to the current time. */
  readonly now?: number | Date | undefined;
}

/** Options for {@link TestDriver.restart}. */
export interface RestartOptions extends Pick<ProcessingOptions, 'dropSteps'> {
  /** How far the clock advances while no task runs. */
  readonly downtimeMs?: number | undefined;
  /** The next version of the topology, to test an upgrade. */
  readonly topology?: Topology | undefined;
}

/** A record for {@link TestDriver.send}. Its timestamp defaults to the virtual clock. */
export type TestRecord<To extends Topic> = To extends Topic ? Omit<TypedProducerRecord<To>, 'topic'> : never;

/**
 * Runs the real tasks of a topology in memory, on a virtual clock. Create one with {@link testDriver}. Each call
 * resolves when all its effects are committed, and rejects where `run` would. After that, only `restart` continues.
 *
 * Every topic exists, and `mapAsync` retries without a delay. The virtual clock does not change `Date.now()`.
 */
export class TestDriver {
  /** Sends to the driver's topics in the manner of a producer, also bytes that no codec would write. */
  readonly producer: JobSender & { send(record: OutgoingRecord): Promise<void> };
  readonly #options: TestDriverOptions;
  readonly #ports: ClientPorts;
  readonly #topics: MemoryTopics;
  #topology: Topology;
  #tasks: DrivenTasks;
  #now: number;
  /** Calls run one at a time. */
  readonly #calls = new Slots(1);
  #failure: { readonly error: unknown } | undefined;

  /** @internal Applications call {@link testDriver} instead. */
  constructor(topology: Topology, options: TestDriverOptions, system: Omit<ClientPorts, 'transport'>) {
    const { dropSteps: _, ...common } = processingOptions;
    checkOptions(options, { ...common, partitions: 'number', now: true });
    const { partitions = 1, now = system.clock.wall() } = options;
    checkIntegers({ partitions }, 1, 'testDriver()');
    this.#now = Math.floor(timeOf(now, 'the `now` of testDriver()'));
    const mistake = mistakenTime(this.#now, system.clock.wall());
    if (mistake !== undefined) throw invalidConfig('the `now` of testDriver()', mistake);
    this.#options = { ...options, partitions };
    this.#ports = { ...system, clock: { now: system.clock.now, wall: () => this.#now as Timestamp } } as ClientPorts;
    this.#topics = new MemoryTopics(() => partitions);
    this.#topology = topology;
    this.#tasks = this.#tasksOf(topology, undefined);
    this.producer = { send: (record: OutgoingRecord) => this.#send([record]), now: () => this.#now };
  }

  /** The virtual clock, in milliseconds since 1970. */
  get now(): number {
    return this.#now;
  }

  /** Writes one or several records to an input, and processes them. */
  async send<To extends Topic>(topic: To, records: TestRecord<To> | readonly TestRecord<To>[]): Promise<void> {
    checkTopic(topic, 'send()');
    await this.#send(([records].flat() as TestRecord<Topic>[]).map((record) => ({ ...record, topic: topic as Topic })));
  }

  /** Returns all records of a topic so far. Given a name, it returns them as bytes, which an async codec requires. */
  read<From extends Topic>(topic: From): RecordOf<From>[];
  read(topic: string): ConsumerRecord[];
  read(topic: Topic | string): unknown[] {
    if (typeof topic === 'string') return [...this.#topics.all(topic)];
    checkTopic(topic, 'read()');
    return this.#topics.all(topic.name).map((record) => {
      const decoded = decodeRecord(topic, record, this.#ports.warn);
      if (!isPromise(decoded)) return decoded;
      decoded.then(undefined, () => {});
      throw usageError('INVALID_REQUEST', `a codec of ${topic.name} is async`, "pass the topic's name to read()");
    });
  }

  /** Advances the clock. Wall-clock timers fire at their times, and after `idleMs` event time advances too. */
  async advanceTime(ms: number): Promise<void> {
    checkIntegers({ ms }, 0, 'advanceTime()');
    await this.#calls.run(async () => {
      await this.#settle(0);
      for (const end = this.#now + ms; this.#now < end;)
        await this.#settle(Math.max(Math.min(end, this.#tasks.nextWallTimer) - this.#now, 1));
    });
  }

  /** Discards the tasks with their local state, and restores them from their changelogs. */
  async restart(options: RestartOptions = {}): Promise<void> {
    checkOptions(options, { downtimeMs: 'number', topology: true, dropSteps: true });
    const { downtimeMs = 0, topology = this.#topology, dropSteps } = options;
    checkIntegers({ downtimeMs }, 0, 'restart()');
    await this.#calls.run(() => {
      [this.#tasks, this.#topology, this.#failure] = [this.#tasksOf(topology, dropSteps), topology, undefined];
      this.#now += downtimeMs;
      return this.#settle(0);
    });
  }

  #tasksOf(topology: Topology, dropSteps: RestartOptions['dropSteps']): DrivenTasks {
    const plan = planOf(topology);
    if (plan === undefined) throw invalidConfig('the test driver needs a topology', 'pass the result of topology()');
    const options = checkProcessingOptions(plan, { ...this.#options, dropSteps }, 'testDriver()');
    plan.seal();
    const layout = new Layout(plan, () => this.#options.partitions!).check();
    const emitter = topology as EventEmitter;
    return new DrivenTasks({ layout, topics: this.#topics, ports: this.#ports, emitter, options });
  }

  #send(records: readonly OutgoingRecord[]): Promise<void> {
    return this.#calls.run(async () => {
      const encoded = await Promise.all(records.map(async (record) => encodeRecord(record, this.#ports.warn)));
      const now = this.#now as Timestamp;
      for (const record of encoded) {
        const invalid = validateRecord(record, sizeOf(record), (record.timestamp ?? now) as Timestamp, now);
        if (invalid !== undefined) throw invalid;
        if (!planOf(this.#topology)!.sources.some(({ topic }) => topic.name === record.topic))
          throw usageError('INVALID_REQUEST', `'${this.#topology.name}' does not read ${record.topic}`);
      }
      if (this.#tasks.tasks.length === 0) await this.#settle(0);
      for (const record of encoded) this.#topics.append(record, now);
      await this.#settle(0);
    });
  }

  async #settle(elapsedMs: number): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure.error;
    const { tasks } = this.#tasks;
    try {
      while (tasks.length < this.#options.partitions!) await this.#tasks.restore(tasks.length);
      this.#now += elapsedMs;
      await this.#tasks.settle(elapsedMs);
    } catch (error) {
      this.#failure = { error };
      throw error;
    }
  }
}
