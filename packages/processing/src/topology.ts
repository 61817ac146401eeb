import { EventEmitter } from 'node:events';
import type { Cluster, OutputOf, Topic } from '@moldau/client';
import { libraryClientOf, usageError } from '@moldau/client/internal';
import { checkRunOptions } from './run/check-options.ts';
import { resetTopology } from './run/reset.ts';
import { TopologyRun } from './run/topology-run.ts';
import type { TopologyEvents, TopologyRunOptions, TopologyStatus } from './run-contract.ts';
import { MemoryStateDirectory } from './state/memory-state-directory.ts';
import type { OpenStateDirectory } from './state/state-file.ts';
import { inputStep } from './topology/input-step.ts';
import { Plan } from './topology/plan.ts';
import { type Stream, streamOf } from './topology/stream.ts';
import type { InputOptions } from './topology/stream-contract.ts';

const plans = new WeakMap<object, Plan>();

/** Returns undefined for anything but a topology. */
export function planOf(topology: Topology): Plan | undefined {
  return plans.get(topology);
}

/**
 * A stream processing application. Create one with {@link topology}, define its steps, and run it in any number of
 * processes. Each record takes effect exactly once.
 */
export class Topology extends EventEmitter<TopologyEvents> {
  /** The id of its consumer group, and the prefix of its internal topics and transactional ids. */
  readonly name: string;
  readonly #plan: Plan;
  readonly #openDirectory: OpenStateDirectory;
  #run: TopologyRun | undefined;

  /** @internal Applications call {@link topology} instead. */
  constructor(name: string, openDirectory: OpenStateDirectory) {
    super();
    this.name = name;
    this.#plan = new Plan(name);
    this.#openDirectory = openDirectory;
    plans.set(this, this.#plan);
  }

  /** Returns the committed records of a topic as a stream. */
  stream<From extends Topic>(
    topic: From,
    options: InputOptions<OutputOf<From['value']>> = {},
  ): Stream<OutputOf<From['key']>, OutputOf<From['value']>> {
    return streamOf(this.#plan, this.#plan.addInput(inputStep('stream', topic, options)));
  }

  /**
   * Creates the internal topics, joins the group, and processes this process's share of the tasks. It keeps trying during
   * an outage.
   *
   * @returns A promise that resolves after a last commit, when the signal has aborted or the client is closed.
   * @throws INVALID_RECORD, as a {@link StepError}, if a step fails and there is no `deadLetterTopic`.
   * @throws INVALID_CONFIG for an invalid option, or if the steps or the topics do not fit the stored state.
   * @throws UNKNOWN_TOPIC_OR_PARTITION if an input, an output or the dead-letter topic does not exist.
   */
  async run(client: Cluster, options: TopologyRunOptions = {}): Promise<void> {
    const plan = this.#plan;
    const parts = { client: libraryClientOf(client, 'run()'), options: checkRunOptions(plan, options), plan };
    this.#checkIsStopped();
    plan.seal();
    const { stateDir } = options;
    const openDirectory = async () =>
      stateDir === undefined ? new MemoryStateDirectory() : await this.#openDirectory(stateDir, plan.name);
    this.#run = new TopologyRun({ ...parts, emitter: this as EventEmitter, openDirectory });
    await this.#run.done;
  }

  /** Returns a snapshot of this process's tasks. */
  status(): TopologyStatus {
    return this.#run?.status ?? { isRunning: false, tasks: [], processed: 0, late: 0, deadLetters: 0 };
  }

  /**
   * Deletes the state and the offsets, so that the next run processes its inputs again. The output topics keep their
   * records. Each process discards its local state by itself. A scheduler loses all its jobs. The topic of a removed
   * step is deleted only if it has the settings with which a run creates it. If an input has gained partitions,
   * `NAME.tasks` remains with the former number of tasks, so that all records of a key reach the same one.
   *
   * @returns The names of the deleted topics, without `NAME.moldau-status`.
   * @throws NON_EMPTY_GROUP if a process still runs the topology.
   */
  async reset(client: Cluster): Promise<string[]> {
    this.#checkIsStopped();
    return await resetTopology(libraryClientOf(client, 'reset()'), this.#plan);
  }

  #checkIsStopped(): void {
    if (this.status().isRunning) throw usageError('INVALID_REQUEST', `'${this.name}' is running in this process`);
  }
}
