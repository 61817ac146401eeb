import type { EventEmitter } from 'node:events';
import { MoldauError } from '@moldau/client';
import { CLOSE_TIMEOUT_MS, type LibraryClient } from '@moldau/client/internal';
import { runAfter, type Timer } from '@moldau/core';
import { retry, unlessAborted } from '../retry.ts';
import type { TopologyStatus } from '../run-contract.ts';
import type { StateDirectory } from '../state/state-file.ts';
import type { Environment } from '../task/environment.ts';
import { TopologyReporter } from '../task/topology-reporter.ts';
import { BATCH_OVERHEAD_BYTES, RECORD_BYTES_MAX } from '../topic-descriptions.ts';
import type { Plan } from '../topology/plan.ts';
import { Assignment } from './assignment.ts';
import type { CheckedRunOptions } from './check-options.ts';
import { Committer } from './committer.ts';
import { Maintenance } from './maintenance.ts';
import { ProcessingLoop } from './processing-loop.ts';
import { Topics } from './topics.ts';

const LEAVE_TIMEOUT_MS = 3000;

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
  readonly #ending = new AbortController();
  /** Aborts when the run no longer waits for its last round and commit. */
  readonly #abandoned = new AbortController();
  readonly #deadlines: Timer[] = [];
  #assignment: Assignment | undefined;
  #failure: { readonly error: unknown } | undefined;
  #isRunning = true;

  constructor(call: RunCall) {
    this.#call = call;
    this.#reporter = new TopologyReporter(call.emitter, call.client.ports, call.plan.name);
    this.done = this.#run();
  }

  get status(): TopologyStatus {
    return { isRunning: this.#isRunning, tasks: this.#assignment?.status ?? [], ...this.#reporter.counts };
  }

  /** Called when the client closes. The caller of `run` receives any error. */
  close({ timeoutMs }: { readonly timeoutMs: number }): Promise<void> {
    this.#end(timeoutMs);
    return this.done.catch(() => {});
  }

  async #run(): Promise<void> {
    const { client, options, openDirectory } = this.#call;
    const end = () => this.#end(CLOSE_TIMEOUT_MS);
    options.signal?.addEventListener('abort', end);
    client.runs.add(this);
    try {
      if (options.signal?.aborted) return;
      const directory = await openDirectory();
      await this.#process(directory).finally(() => directory.close());
    } finally {
      this.#isRunning = false;
      for (const deadline of this.#deadlines) deadline.cancel();
      client.runs.delete(this);
      options.signal?.removeEventListener('abort', end);
    }
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  async #process(directory: StateDirectory): Promise<void> {
    const { client, plan, options } = this.#call;
    const { deadLetterTopic, replicationFactor, instanceId } = options;
    const { signal } = this.#ending;
    const committer = new Committer(client, plan.name, instanceId, options.producer ?? {});
    try {
      const starting = retry({ ...client, reporter: this.#reporter }, signal, async () => {
        await committer.prepare();
        return await Topics.prepare(client, { plan, deadLetterTopic, replicationFactor, signal });
      });
      const topics = await unlessAborted(starting, signal);
      const environment = this.#environmentOf(topics);
      const parts = { client, options, environment, topics, committer, directory, fail: this.#fail };
      const assignment = new Assignment(parts);
      this.#assignment = assignment;
      new Maintenance(parts, assignment).run().catch(this.#fail);
      await unlessAborted(new ProcessingLoop({ ...parts, assignment }).run(), this.#abandoned.signal);
    } catch (error) {
      if (error instanceof MoldauError && error === this.#abandoned.signal.reason) this.#reporter.commitFailed(error);
      else this.#fail(error);
    }
    await Promise.all([this.#assignment?.close(LEAVE_TIMEOUT_MS), committer.close()]);
  }

  #environmentOf(topics: Topics): Environment {
    const { client, plan, options } = this.#call;
    const environment: Environment = {
      layout: topics.layout,
      ports: client.ports,
      configuration: { ...client.configuration, 'group.id': plan.name },
      reporter: this.#reporter,
      deadLetterTopic: options.deadLetterTopic,
      idleMs: options.idleMs,
      ending: this.#ending.signal,
      slots: new Map(),
      skipsBackoff: false,
      recordBytes: Number(options.producer?.maxRequestSize ?? RECORD_BYTES_MAX) - BATCH_OVERHEAD_BYTES,
      limitsOf: (topic) => topics.limitsOf(topic),
      lookUp: (topic) => retry(environment, environment.ending, () => topics.lookUp(topic)),
    };
    return environment;
  }

  readonly #fail = (error: unknown): void => {
    const { aborted, reason } = this.#ending.signal;
    if (!aborted || error !== reason) this.#failure ??= { error };
    this.#end(CLOSE_TIMEOUT_MS);
  };

  #end(timeoutMs: number): void {
    if (!this.#isRunning) return;
    this.#ending.abort();
    const abandon = () => {
      const what = `'${this.#call.plan.name}' has ended before its last transaction was confirmed`;
      const hint = 'its output and offsets are committed or aborted together, so the next run continues correctly';
      this.#abandoned.abort(new MoldauError('REQUEST_TIMED_OUT', what, { hint, isLocal: true }));
    };
    this.#deadlines.push(runAfter(this.#call.client.ports, timeoutMs, abandon));
  }
}
