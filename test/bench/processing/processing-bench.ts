import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, ConsumerRecord, NewTopic, OffsetResult, Producer } from '@moldau/client';
import type { System } from '../../kit/clusters/system.ts';
import { ChildProgram } from '../../kit/programs/child-program.ts';
import { until } from '../../kit/until.ts';
import type { Order } from './topologies.ts';
import type { WorkerOptions } from './worker.ts';

export type Row = [what: string, measured: string, target: string];
export type Brokers = Pick<System, 'bootstrap' | 'kill' | 'start' | 'stop'>;

export interface BenchOptions {
  readonly scale: number;
  readonly runs: number;
  readonly nodes: number;
}

interface Input {
  /** Replaces the topic that `write` is given. */
  readonly topic?: string;
  readonly key: string;
  readonly value: string;
  readonly timestamp?: number;
  readonly partition?: number;
}

export const TASKS = 4;
export const CUSTOMERS = 1000;
/** Event time begins at this full minute, which is so long ago that it never reaches the clock. */
export const EPOCH = Date.UTC(2024, 0, 1);

export const countryOf = (index: number): string => `country-${index % 20}`;
export const centsOf = ({ value }: ConsumerRecord): number => JSON.parse(String(value)).cents;
export const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;
export const whole = (value: number): string => Math.round(value).toLocaleString('en');
export const tasksOf = ({ lines }: ChildProgram): string[] => JSON.parse(lines.at(-1) ?? '[]');

/** An order is worth one cent by default, so a sum is also a count. */
export function order(index: number, fields: Partial<Order> = {}): Input {
  const value: Order = { customer: `customer-${index % CUSTOMERS}`, cents: 1, placedAt: EPOCH, ...fields };
  return { key: String(index), value: JSON.stringify(value) };
}

/** The programs, inputs and outputs of one scenario. */
export class ProcessingBench implements AsyncDisposable {
  readonly brokers: Brokers;
  readonly client: Cluster;
  readonly producer: Producer;
  /** Holds the programs' state and logs. The programs themselves are in its parent. */
  readonly directory: string;
  readonly options: BenchOptions;
  /** The programs that must be running, with their logs. */
  readonly #programs = new Map<ChildProgram, string>();
  #failure: unknown;

  constructor(brokers: Brokers, client: Cluster, directory: string, options: BenchOptions) {
    [this.brokers, this.client, this.directory, this.options] = [brokers, client, directory, options];
    this.producer = client.producer();
    this.producer.on('error', this.#fail);
    mkdirSync(directory);
  }

  scaled(full: number, least = 1): number {
    return Math.max(least, Math.round(full * this.options.scale));
  }

  async createTopics(names: readonly string[], layout: Omit<NewTopic, 'name'> = { partitions: TASKS }): Promise<void> {
    for (const name of names)
      await this.client.admin.createTopic({ name, configs: { 'retention.ms': '-1' }, ...layout });
  }

  async createCountries(): Promise<void> {
    await this.createTopics(['countries'], { partitions: 1, configs: { 'cleanup.policy': 'compact' } });
    await this.write('countries', CUSTOMERS, (index) => ({ key: `customer-${index}`, value: `"${countryOf(index)}"` }));
  }

  async write(topic: string, count: number, recordAt: (index: number) => Input): Promise<void> {
    for (let index = 0; index < count; index++)
      if (!this.producer.enqueue({ topic, ...recordAt(index) })) await this.producer.room();
    await this.producer.flush();
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** An open transaction hides what `write` writes, so that running programs meet all of it at once. */
  async asBacklog(topic: string, partitions: number, write: () => Promise<void>): Promise<void> {
    await using gate = this.client.producer({ transactionalId: 'gate', transactionTimeoutMs: 900_000 });
    const abort = new Error('the backlog is written');
    const transaction = gate.transaction(async (tx) => {
      for (let partition = 0; partition < partitions; partition++) await tx.send({ topic, partition, value: '' });
      await write();
      throw abort;
    });
    await assert.rejects(transaction, abort);
  }

  /** Repeats `work` until the result is disposed. */
  repeat(work: () => Promise<unknown>): AsyncDisposable {
    let isOver = false;
    const done = (async () => {
      while (!isOver) await work();
    })().catch(this.#fail);
    return {
      [Symbol.asyncDispose]() {
        isOver = true;
        return done;
      },
    };
  }

  /** Reads committed records as they appear, and adds up what `weigh` returns for them. */
  follow(topic: string, weigh: (record: ConsumerRecord) => number = centsOf): AsyncDisposable & { total: number } {
    const consumer = this.client.consumer({ topics: [topic], from: 'beginning' });
    const reading = this.repeat(async () => {
      for (const record of await consumer.poll({ timeoutMs: 250 })) output.total += weigh(record);
    });
    const output = {
      total: 0,
      async [Symbol.asyncDispose]() {
        await reading[Symbol.asyncDispose]();
        await consumer.close();
      },
    };
    return output;
  }

  launch(id: string, command: readonly string[]): ChildProgram {
    const log = join(this.directory, `${id}.log`);
    const program = new ChildProgram(['sh', '-c', 'exec "$@" 2>>"$0"', log, ...command]);
    this.#programs.set(program, log);
    return program;
  }

  /** `id` names the worker's state directory and its log. */
  worker(
    id: string,
    options: Omit<WorkerOptions, 'bootstrap' | 'stateDir'>,
    heap = ['--max-old-space-size=256'],
  ): ChildProgram {
    const all = { bootstrap: this.brokers.bootstrap, stateDir: join(this.directory, id), ...options };
    const flags = [...heap, ...(process.env.WORKER_FLAGS?.split(' ') ?? [])];
    return this.launch(id, [process.execPath, ...flags, join(this.directory, '../worker.mjs'), JSON.stringify(all)]);
  }

  async kill(program: ChildProgram): Promise<void> {
    assert.equal(await program.end('SIGKILL'), 'SIGKILL', `a program has ended; see ${this.#programs.get(program)}`);
    this.#programs.delete(program);
  }

  /** Lets workers make their last commit. */
  async stop(...workers: readonly ChildProgram[]): Promise<void> {
    const ends = workers.map((worker) => worker.end('SIGTERM'));
    for (const worker of workers) this.#programs.delete(worker);
    await this.until('the workers have stopped', () => workers.every(({ hasEnded }) => hasEnded));
    for (const end of ends) assert.equal(await end, 0, 'a worker has failed while it stopped');
  }

  /** Rejects as soon as a program ends, or work in the background fails. */
  async until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    const ended = () => [...this.#programs].find(([{ hasEnded }]) => hasEnded)?.[1];
    await until(what, () => this.#failure ?? ended() ?? holds(), this.scaled(3_600_000, 120_000));
    if (this.#failure !== undefined) throw this.#failure;
    if (ended()) throw new Error(`a program has ended before ${what}:\n${readFileSync(ended()!, 'utf8').slice(-2000)}`);
  }

  balanced(workers: readonly ChildProgram[], tasks: number = TASKS): Promise<void> {
    return this.until(`${workers.length} workers share ${tasks} tasks`, () => {
      const all = workers.flatMap(tasksOf);
      const isEven = workers.every((worker) => tasksOf(worker).length >= Math.floor(tasks / workers.length));
      const isCapped = workers.every((worker) => tasksOf(worker).length <= Math.ceil(tasks / workers.length));
      return isEven && isCapped && all.length === tasks && new Set(all).size === tasks;
    });
  }

  async endsOf(topic: string): Promise<OffsetResult[]> {
    const queries = Array.from({ length: TASKS }, (_, partition) => ({ topic, partition, at: 'end' as const }));
    const ends = await this.client.admin.listOffsets(queries, { readCommitted: false });
    for (const { error } of ends) assert.ifError(error);
    return ends;
  }

  /** Waits until a group has committed these offsets of one topic. */
  async committed(group: string, ends: readonly OffsetResult[]): Promise<void> {
    await this.until(`${group} has processed its input`, async () => {
      const offsets = (await this.client.admin.groupOffsets(group)).filter(({ topic }) => topic === ends[0]!.topic);
      return ends.every((end) =>
        offsets.some(({ partition, offset }) => partition === end.partition && offset >= end.offset),
      );
    });
  }

  /** Kills at any point of the commit cycle, and not only just after the commit that the caller has seen. */
  async killSoon(program: ChildProgram): Promise<void> {
    await sleep(Math.random() * 300);
    await this.kill(program);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#programs.keys()].map((program) => program.end('SIGKILL')));
    await this.client.close({ timeoutMs: 0 });
  }

  readonly #fail = (error: unknown): void => {
    this.#failure ??= error;
  };
}
