import { MoldauError, type NewTopic } from '@moldau/client';
import type { LibraryClient } from '@moldau/client/internal';
import { isRecordError, maxOf } from '@moldau/core';
import { CHANGELOG, ensureTopics, PURGED } from '../runtime/internal-topics.ts';
import type { TopicLimits } from '../runtime/record-limits.ts';
import { withTimestampMargin } from '../runtime/record-limits.ts';
import { mayPass } from '../runtime/retry.ts';
import {
  checkIsCompacted,
  checkSettingsAreKnown,
  confirmMissing,
  DEFAULT_LIMITS,
  describeTopics,
  missingTopics,
  type TopicFacts,
} from '../runtime/topic-descriptions.ts';
import { type KeyTasks, Layout, LayoutChange } from '../task/layout.ts';
import { needsReset, type TopicIds } from '../task/task-records.ts';
import type { Plan } from '../topology/plan.ts';

/** For how long the lookup of a topic that a record names is valid. */
const LOOKUP_MS = { found: 60_000, failed: 1000 } as const;
/** Space for the headers and the key that an internal topic adds to a record. */
const ADDED_BYTES = 1024;

export interface TopicsOptions {
  readonly plan: Plan;
  readonly deadLetterTopic: string | undefined;
  readonly replicationFactor: number | undefined;
  readonly keyTasks: KeyTasks | undefined;
  readonly signal: AbortSignal;
}

/** The topics of a run, as they were when it began. */
export class Topics {
  readonly layout: Layout;
  readonly ids: TopicIds;
  readonly #client: LibraryClient;
  readonly #signal: AbortSignal;
  readonly #facts: Map<string, TopicFacts>;
  readonly #lookups = new Map<string, { readonly result: TopicLimits | MoldauError; readonly until: number }>();
  /** The topics that have rejected a timestamp since the last commit. */
  readonly #needMargin = new Set<string>();
  /** No lookup expires before a transaction succeeds, or each could forget what the one before has learned. */
  #isRecovering = false;

  private constructor(client: LibraryClient, layout: Layout, facts: Map<string, TopicFacts>, signal: AbortSignal) {
    const { sourceTopics, changelogs, tasksTopic } = layout.plan;
    this.layout = layout;
    this.#client = client;
    this.#facts = facts;
    this.#signal = signal;
    const topics = [...sourceTopics, ...changelogs];
    this.ids = { cluster: this.get(tasksTopic).clusterId, topics: topics.map((name) => [name, this.get(name).id]) };
  }

  /** Checks the application's topics, and creates the internal ones. */
  static async prepare(client: LibraryClient, options: TopicsOptions): Promise<Topics> {
    const { plan, deadLetterTopic, signal } = options;
    const inputs = plan.stepsOf('stream', 'table');
    const outputs = [...plan.stepsOf('sink').map(({ topic }) => topic), deadLetterTopic];
    const named = [...new Set([...inputs.map(({ topic }) => topic.name), ...outputs.flatMap((name) => name ?? [])])];
    const [own] = plan.created;
    if (own !== undefined) await ensureTopics(client, plan.created, signal, own.replicationFactor === undefined);
    const facts = await describeTopics(client, named, signal);
    const missing = named.filter((name) => !facts.has(name));
    if (missing.length > 0) {
      await confirmMissing(client, missing, signal);
      throw missingTopics(missing, `'${plan.name}'`);
    }
    const tasks = (await describeTopics(client, [plan.tasksTopic], signal, 0)).get(plan.tasksTopic)?.partitions;
    const counts = new Map(Array.from(facts, ([name, { partitions }]) => [name, partitions]));
    const layout = new Layout(plan, (name) => counts.get(name)!, tasks, options.keyTasks);
    // After the first run, only the state of a task shows how its inputs have grown.
    if (tasks === undefined) layout.check();
    const { replicationFactor = maxOf(inputs.map(({ topic }) => facts.get(topic.name)!.replicas)) } = options;
    const largest = maxOf(inputs.map(({ topic }) => facts.get(topic.name)!.recordBytes));
    const size = largest >= DEFAULT_LIMITS.recordBytes && { 'max.message.bytes': String(largest + ADDED_BYTES) };
    const internal = internalTopics(plan).map(({ name, configs }) => {
      return { name, configs: { ...configs, ...size }, partitions: layout.tasks, replicationFactor };
    });
    const unknown = inputs.find(({ topic }) => facts.get(topic.name)!.cleanupPolicy === undefined)?.topic.name;
    if (unknown !== undefined && tasks === undefined)
      client.ports.warn?.(
        `the internal topics of '${plan.name}' do not get the max.message.bytes of ${unknown}, because the client lacks the permission DESCRIBE_CONFIGS on it`,
      );
    const isInherited = options.replicationFactor === undefined;
    // The tasks topic comes first, because a broker with stale metadata may not have known it.
    const first = await ensureTopics(client, internal.slice(0, 1), signal, isInherited);
    if (first.get(plan.tasksTopic)!.partitions !== layout.tasks) throw new LayoutChange();
    for (const [name, found] of [...first, ...(await ensureTopics(client, internal.slice(1), signal, isInherited))]) {
      facts.set(name, found);
      if (name !== plan.lateTopic && found.partitions !== layout.tasks)
        throw needsReset(
          `${name} has ${found.partitions} partitions, but '${plan.name}' has ${layout.tasks} tasks`,
          'if no version has used that topic yet, delete it; or ',
        );
      if (plan.changelogs.includes(name)) checkIsCompacted(name, found);
    }
    for (const [name, found] of facts)
      if (plan.isInternal(name) || outputs.includes(name)) checkSettingsAreKnown(name, found);
    return new Topics(client, layout, facts, signal);
  }

  get(name: string): TopicFacts {
    return this.#facts.get(name)!;
  }

  limitsOf(name: string): TopicLimits {
    return this.#needMargin.has(name) ? withTimestampMargin(this.get(name)) : this.get(name);
  }

  /** Reads the settings again. Throws if a topic is missing, or if one that the tasks read has been replaced. One that has grown is a LayoutChange. */
  async refresh(): Promise<void> {
    const { name: application } = this.layout.plan;
    const current = await describeTopics(this.#client, [...this.#facts.keys()], this.#signal);
    for (const [name, id] of this.ids.topics) {
      const [before, now] = [this.get(name).partitions, current.get(name) ?? this.get(name)];
      if (now.id !== id) throw needsReset(`${name} was deleted after '${application}' had used it`);
      if (now.partitions > before) throw new LayoutChange();
    }
    for (const [name, facts] of current) if (facts.cleanupPolicy !== undefined) this.#facts.set(name, facts);
    for (const name of this.layout.plan.changelogs) checkIsCompacted(name, this.get(name));
    const missing = [...this.#facts.keys()].filter((name) => !current.has(name));
    // The broker may be cut off from the controller, so a run waits for a topic that it has seen.
    if (missing.length > 0) throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', missing.join(', '));
  }

  /** Returns the limits of a topic that a record names, or why it cannot be written. Rejects during an outage. */
  async lookUp(name: string): Promise<TopicLimits | MoldauError> {
    const known = this.#lookups.get(name);
    if (known !== undefined && (this.#isRecovering || this.#client.ports.clock.now() < known.until))
      return known.result;
    try {
      const found = (await describeTopics(this.#client, [name], this.#signal, 0)).get(name);
      if (found === undefined) await confirmMissing(this.#client, [name], this.#signal);
      else checkSettingsAreKnown(name, found);
      const missing = () => new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', `${name} does not exist`, { isLocal: true });
      return this.#remember(name, found ?? missing());
    } catch (error) {
      if (!(error instanceof MoldauError) || mayPass(error)) throw error;
      return this.#remember(name, error);
    }
  }

  /** Called for a record that has failed. Returns whether further attempts write it or make a dead letter of it. */
  rejected(name: string, error: MoldauError): boolean {
    if (error.error === 'INVALID_TIMESTAMP') {
      // A job has the time at which it is sent, so no limit predicts this. A pause may be the cause, so it is sent once more.
      const isFirst = !this.#needMargin.has(name);
      this.#needMargin.add(name);
      if (isFirst) return this.#lookups.delete(name);
    } else if (error.error === 'UNKNOWN_TOPIC_OR_PARTITION' || isRecordError(error)) this.#lookups.delete(name);
    const found = this.#lookups.get(name)?.result;
    if (mayPass(error) || found === undefined || found instanceof MoldauError) return false;
    this.#remember(name, error);
    this.#isRecovering = true;
    return true;
  }

  committed(): void {
    this.#isRecovering = false;
    this.#needMargin.clear();
    for (const [name, { until }] of this.#lookups)
      if (until <= this.#client.ports.clock.now()) this.#lookups.delete(name);
  }

  #remember(name: string, result: TopicLimits | MoldauError): TopicLimits | MoldauError {
    const validMs = result instanceof MoldauError ? LOOKUP_MS.failed : LOOKUP_MS.found;
    this.#lookups.set(name, { result, until: this.#client.ports.clock.now() + validMs });
    return result;
  }
}

function internalTopics(plan: Plan): NewTopic[] {
  return [
    ...plan.changelogs.map((name) => ({ name, configs: CHANGELOG })),
    ...plan.stepsOf('receive').map(({ topic }) => ({ name: topic.name, configs: PURGED })),
    ...(plan.hasLateRecords ? [{ name: plan.lateTopic, configs: { 'cleanup.policy': 'delete' } }] : []),
  ];
}
