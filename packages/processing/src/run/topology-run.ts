import type { EventEmitter } from 'node:events';
import { MoldauError } from '@moldau/client';
import type { LibraryClient } from '@moldau/client/internal';
import { unlessAborted } from '@moldau/core';
import type { TopologyStatus } from '../run-contract.ts';
import { Committer } from '../runtime/committer.ts';
import { LEAVE_TIMEOUT_MS, Lifetime } from '../runtime/lifetime.ts';
import { retry } from '../runtime/retry.ts';
import { StatusReporter } from '../runtime/status-reporter.ts';
import { recordBytesOf } from '../runtime/topic-descriptions.ts';
import { heartbeatMs } from '../stages/report-pace.ts';
import { LOOK_AHEAD_BYTES } from '../stages/row-look-ahead.ts';
import type { StateDirectory } from '../state/state-file.ts';
import type { Environment } from '../task/environment.ts';
import { type KeyTasks, LayoutChange } from '../task/layout.ts';
import { TopologyReporter } from '../task/topology-reporter.ts';
import type { Plan } from '../topology/plan.ts';
import { Assignment } from './assignment.ts';
import type { CheckedRunOptions } from './check-options.ts';
import { checkNoEarlierMembers } from './earlier-members.ts';
import { Maintenance } from './maintenance.ts';
import { ProcessingLoop } from './processing-loop.ts';
import { Topics } from './topics.ts';
import { taskSnapshots, topologyDetails } from './topology-status.ts';

export interface RunCall {
  readonly client: LibraryClient;
  readonly plan: Plan;
  readonly options: CheckedRunOptions;
  readonly emitter: EventEmitter;
  readonly openDirectory: () => Promise<StateDirectory>;
}

/** One call of `Topology.run`, from the checks of its topics to its shutdown. */
export class TopologyRun {
  readonly done: Promise<void>;
  readonly #call: RunCall;
  readonly #reporter: TopologyReporter;
  readonly #lifetime: Lifetime;
  readonly #status: StatusReporter;
  #assignment: Assignment | undefined;

  constructor(call: RunCall) {
    this.#call = call;
    this.#reporter = new TopologyReporter(call.emitter, call.client.ports, call.plan.name);
    this.#lifetime = new Lifetime(call.client, call.plan.name);
    const { plan, options } = call;
    this.#status = new StatusReporter(call.client, {
      name: plan.name,
      lifetime: this.#lifetime,
      reporter: this.#reporter,
      settings: options.status,
      details: () => topologyDetails(plan, this.#reporter, options.deadLetterTopic, this.#assignment?.running ?? []),
    });
    this.done = this.#lifetime.run(options.signal, () => this.#status.during(() => this.#run()));
  }

  get status(): TopologyStatus {
    return { isRunning: this.#lifetime.isRunning, tasks: this.#assignment?.status ?? [], ...this.#reporter.counts };
  }

  async #run(): Promise<void> {
    const directory = await this.#call.openDirectory();
    try {
      for (let keyTasks: KeyTasks | undefined; ;) {
        const change = await this.#process(directory, keyTasks);
        if (change === undefined || this.#lifetime.ending.aborted) return;
        keyTasks = change.keyTasks ?? keyTasks;
      }
    } finally {
      await directory.close();
    }
  }

  /** Resolves when the run ends, or to the reason why it starts over. */
  async #process(directory: StateDirectory, keyTasks: KeyTasks | undefined): Promise<LayoutChange | undefined> {
    const { client, plan, options } = this.#call;
    const { deadLetterTopic, replicationFactor, instanceId } = options;
    const { ending, abandoned } = this.#lifetime;
    const restart = new AbortController();
    const signal = AbortSignal.any([ending, restart.signal]);
    const fail = (error: unknown) =>
      error instanceof LayoutChange ? restart.abort(error) : this.#lifetime.fail(error);
    for (const { label } of keyTasks === undefined ? plan.ordering.circular : [])
      client.ports.warn?.(
        `the records of ${label} keep their order of arrival, because they meet a stream that feeds it; a replay may give other results`,
      );
    this.#reporter.stalls.clear();
    const reporting = { ...client, reporter: this.#reporter };
    const committer = new Committer(reporting, plan.name, instanceId, options.producer ?? {});
    try {
      const starting = retry(reporting, signal, async () => {
        await committer.prepare();
        const topics = await Topics.prepare(client, { plan, deadLetterTopic, replicationFactor, keyTasks, signal });
        await checkNoEarlierMembers(client, topics.layout, instanceId, signal);
        return topics;
      });
      const topics = await unlessAborted(starting, signal);
      const { reportsWarning } = topics.layout;
      if (reportsWarning !== undefined && keyTasks === undefined) client.ports.warn?.(reportsWarning);
      const environment = this.#environmentOf(topics, signal);
      const parts = { client, options, environment, topics, committer, directory, fail };
      const assignment = new Assignment(parts);
      this.#assignment = assignment;
      this.#status.joined({
        consumer: assignment.consumer,
        replicas: topics.get(plan.tasksTopic).replicas,
        tasks: () => taskSnapshots(assignment, options.status),
      });
      new Maintenance(parts, assignment).run().catch(fail);
      await unlessAborted(new ProcessingLoop({ ...parts, assignment }).run(), abandoned);
    } catch (error) {
      if (error instanceof MoldauError && error === abandoned.reason) this.#reporter.commitFailed(error);
      else fail(error);
    }
    await Promise.all([this.#assignment?.close(LEAVE_TIMEOUT_MS), committer.close()]);
    return restart.signal.reason;
  }

  #environmentOf(topics: Topics, ending: AbortSignal): Environment {
    const { client, plan, options } = this.#call;
    const environment: Environment = {
      layout: topics.layout,
      ports: client.ports,
      configuration: { ...client.configuration, 'group.id': plan.name },
      reporter: this.#reporter,
      deadLetterTopic: options.deadLetterTopic,
      idleMs: options.idleMs,
      acceptDataLoss: options.acceptDataLoss === true,
      lookAheadBytes: LOOK_AHEAD_BYTES,
      heartbeatMs: heartbeatMs(topics.layout),
      ending,
      slots: new Map(),
      skipsBackoff: false,
      recordBytes: recordBytesOf(options.producer),
      limitsOf: (topic) => topics.limitsOf(topic),
      lookUp: (topic) => retry(environment, environment.ending, () => topics.lookUp(topic)),
    };
    return environment;
  }
}
