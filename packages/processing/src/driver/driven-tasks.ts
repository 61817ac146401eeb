import type { EventEmitter } from 'node:events';
import type { ClientPorts } from '@moldau/client';
import { clientConfiguration, minOf, partitionName } from '@moldau/core';
import type { CheckedOptions } from '../run/check-options.ts';
import { DEFAULT_LIMITS } from '../runtime/topic-descriptions.ts';
import { LOOK_AHEAD_BYTES } from '../stages/row-look-ahead.ts';
import { toBinary } from '../state/binary.ts';
import { entryOf } from '../state/changelog-record.ts';
import { LocalState } from '../state/local-state.ts';
import { MemoryStateDirectory } from '../state/memory-state-directory.ts';
import type { Environment } from '../task/environment.ts';
import type { Layout } from '../task/layout.ts';
import { Task } from '../task/task.ts';
import { TopologyReporter } from '../task/topology-reporter.ts';
import type { MemoryTopics } from './memory-topics.ts';

const ROUND_SIZE = 100;

export interface DrivenParts {
  readonly layout: Layout;
  readonly topics: MemoryTopics;
  readonly ports: ClientPorts;
  readonly emitter: EventEmitter;
  readonly options: CheckedOptions;
  readonly lookAheadBytes?: number | undefined;
  readonly heartbeatMs?: number | undefined;
}

/** All tasks of a topology on topics in memory. It takes the place of the consumer and the transactions. */
export class DrivenTasks {
  readonly tasks: Task[] = [];
  readonly #parts: DrivenParts;
  readonly #environment: Environment;

  constructor(parts: DrivenParts) {
    const { layout, ports, emitter, options } = parts;
    this.#parts = parts;
    this.#environment = {
      ...options,
      layout,
      ports,
      configuration: clientConfiguration({ groupId: layout.plan.name }, []),
      reporter: new TopologyReporter(emitter, ports, layout.plan.name),
      ending: new AbortController().signal,
      slots: new Map(),
      skipsBackoff: true,
      acceptDataLoss: false,
      lookAheadBytes: parts.lookAheadBytes ?? LOOK_AHEAD_BYTES,
      heartbeatMs: parts.heartbeatMs ?? Number.POSITIVE_INFINITY,
      recordBytes: DEFAULT_LIMITS.recordBytes,
      limitsOf: () => DEFAULT_LIMITS,
      lookUp: async () => DEFAULT_LIMITS,
    };
  }

  /** When the next timer of the wall clock is due. */
  get nextWallTimer(): number {
    const steps = this.#parts.layout.plan.stepsOf('stateful').filter(({ operator }) => operator.clock === 'wall');
    return minOf(
      this.tasks.flatMap(({ state }) => steps.flatMap((step) => state.store(step.changelog).firstTimer()?.at ?? [])),
    );
  }

  /** Builds a task from its changelogs alone. */
  async restore(partition: number): Promise<void> {
    const { layout, topics, options } = this.#parts;
    const state = new LocalState(await new MemoryStateDirectory().open(''));
    const endOf = (topic: string) => topics.log({ topic, partition }).length;
    const logs = layout.plan.changelogs.map((topic) => {
      return { topic, partition, topicId: '', deleteRetentionMs: 0, end: endOf(topic) };
    });
    await state.follow(logs, 0);
    for (const log of logs) {
      for (const record of topics.log(log)) state.store(log.topic).restore(toBinary(record.key!), entryOf(record));
      state.advance(log, log.end);
    }
    await state.checkpoint();
    const bounds = new Map(
      layout.partitionsOf(partition).map((each) => [partitionName(each), { start: 0, end: topics.log(each).length }]),
    );
    const [ids, lost] = [{ cluster: '', topics: [] }, this.#environment.ending];
    this.tasks[partition] = new Task(this.#environment, { ...options, partition, state, ids, bounds, lost });
  }

  /** Processes until nothing is left to do, after this much time has passed without input. */
  async settle(elapsedMs: number): Promise<void> {
    for (const task of this.tasks) this.poll(task, elapsedMs);
    // An idle task is lifted to the others with its second report, and that takes a turn for each repartition.
    for (let reports = 2 * this.#parts.layout.plan.stepsOf('send').length; ; reports--) {
      while (await this.#runAll(false));
      if (reports === 0) return;
      await this.#runAll(true);
    }
  }

  poll(task: Task, elapsedMs: number, maxRecords: number = Number.POSITIVE_INFINITY): void {
    for (const input of task.inputs.values()) {
      const log = this.#parts.topics.log(input);
      input.reposition();
      const position = Math.min(input.position + maxRecords, log.length);
      for (const record of log.slice(input.position, position)) input.add(record);
      const fetch = { end: log.length, fetchedAt: Number.POSITIVE_INFINITY, isCurrent: true };
      input.observe({ position, lag: log.length - position, ...fetch }, elapsedMs);
    }
  }

  /** Returns whether the task needed any high watermark. */
  lookUpEnds({ endQueries }: Task): boolean {
    for (const { catchUp, partitions } of endQueries)
      for (const partition of partitions)
        catchUp.ends.set(partitionName(partition), this.#parts.topics.log(partition).length);
    return endQueries.length > 0;
  }

  commit(task: Task): void {
    const { topics, ports } = this.#parts;
    if (!task.needsCommit) return;
    for (const record of [...task.outputRecords(), ...task.changelogRecords().flat()])
      topics.append(record, ports.clock.wall());
    task.committed();
  }

  /** Resolves to whether any task has read or written something. */
  async #runAll(sendsProgress: boolean): Promise<boolean> {
    let isBusy = false;
    for (const task of this.tasks) {
      this.poll(task, 0);
      try {
        const result = await task.process({ size: ROUND_SIZE, sendsProgress });
        const hasQueried = this.lookUpEnds(task);
        isBusy ||= result !== 'empty' || hasQueried || task.outputRecords().length > 0;
      } finally {
        this.commit(task);
      }
    }
    return isBusy;
  }
}
