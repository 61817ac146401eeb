import { checkIsList, checkOptions, Errors, MoldauError, type Uuid, uuidFromBytes } from '@moldau/core';
import { type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import {
  allTransient,
  errorOf,
  isTransient,
  newTopic,
  only,
  partitionError,
  TopicAttempts,
  topicResult,
} from './admin/admin-answers.ts';
import {
  type CallOptions,
  callOptions,
  type NewTopic,
  type OffsetResult,
  type TopicResult,
} from './admin/admin-contract.ts';
import type { GroupAdminParts } from './admin/group-admin.ts';
import {
  alteredReassignments,
  listedReassignments,
  type NewReplicas,
  nothingAltered,
  type Reassignment,
  type ReassignmentResult,
} from './admin/reassignments.ts';
import { recallTopics } from './admin/recall-topics.ts';
import { SecurityAdmin } from './admin/security-admin.ts';
import { withinQuota } from './admin/within-quota.ts';
import type { AnyBroker } from './cluster/any-broker.ts';
import { type BrokerCallResult, callBroker } from './cluster/call-broker.ts';
import { addressOf } from './cluster/cluster-view.ts';
import type { LeaderCalls } from './cluster/leader-calls.ts';
import { listOffsets } from './cluster/list-offsets.ts';
import type { StartingPoint, TopicPartition } from './record.ts';

export interface TopicDescription {
  readonly name: string;
  readonly id: Uuid;
  readonly internal: boolean;
  readonly partitions: readonly messages.client.Partition[];
  /** Set when there is no such topic. */
  readonly error: MoldauError | undefined;
}

export interface ClusterDescription {
  readonly clusterId: string;
  /** Of the active controller, -1 when there is none. */
  readonly controllerId: number;
  readonly brokers: readonly messages.client.Broker[];
  /** Sorted by name. */
  readonly topics: readonly TopicDescription[];
}

/** A topic or group by its name, a broker by its id, or with an empty name what holds for all brokers. */
export interface ConfigResource {
  readonly type: 'topic' | 'broker' | 'group';
  readonly name: string;
}

export interface ConfigDescription extends ConfigResource {
  readonly entries: readonly messages.client.ConfigEntry[];
  readonly error: MoldauError | undefined;
}

export interface QuorumMember extends Omit<messages.client.QuorumMember, 'directoryId'> {
  readonly directoryId: Uuid;
}

export interface QuorumDescription {
  readonly clusterId: string;
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumMember[];
  readonly observers: readonly QuorumMember[];
}

export interface ElectionResult extends TopicPartition {
  readonly error: MoldauError | undefined;
}

export interface ReplicasDescription extends Omit<messages.client.PartitionReplicas, 'error'> {
  readonly error: MoldauError | undefined;
}

/** A directory of a broker, and the disk it is on. */
export interface LogDirDescription extends Omit<messages.client.LogDir, 'error'> {
  readonly broker: number;
  /** Set where the broker does not tell, or the directory has failed. */
  readonly error: MoldauError | undefined;
}

/**
 * Describes and changes the cluster, through whichever broker answers. Calls throw a MoldauError when nobody answers in
 * time; what failed of a call about several things is told in each one's `error`.
 */
export class Admin extends SecurityAdmin {
  readonly #parts: GroupAdminParts;
  readonly #brokers: AnyBroker;
  readonly #leaders: LeaderCalls;
  readonly #timeoutMs: number;

  constructor(parts: GroupAdminParts) {
    super(parts);
    const { brokers, leaders, timeoutMs } = parts;
    this.#parts = parts;
    this.#brokers = brokers;
    this.#leaders = leaders;
    this.#timeoutMs = timeoutMs;
  }

  /** Brokers and the named topics, or all topics (internal ones too with `internal`). */
  async metadata(
    options: CallOptions & { topics?: readonly string[]; internal?: boolean } = {},
  ): Promise<ClusterDescription> {
    checkOptions(options, { ...callOptions, topics: true, internal: true });
    const { topics, internal = false } = options;
    const request = {
      topics: topics ?? [],
      topicIds: [],
      allTopics: topics === undefined,
      createMissing: false,
      internal,
    };
    const { response } = await this.#ask(methods.Admin.Metadata, request, options);
    const { clusterId, controllerId, brokers } = response;
    const described = response.topics.map((topic) => ({
      name: topic.name,
      id: uuidFromBytes(topic.id),
      internal: topic.internal,
      partitions: topic.partitions,
      error: errorOf(topic.error, topic.name, '', ['DESCRIBE', 'topic', topic.name], response),
    }));
    return { clusterId, controllerId, brokers, topics: described.sort((a, b) => (a.name < b.name ? -1 : 1)) };
  }

  /** The finalized level of each feature (KIP-584), by name. Rejects if the brokers are too old to report them. */
  async describeFeatures(options: CallOptions = {}): Promise<Record<string, number>> {
    checkOptions(options, callOptions);
    const { response } = await this.#ask(methods.Admin.DescribeFeatures, {}, options);
    return Object.fromEntries(response.features.map(({ name, level }) => [name, level]));
  }

  /** Resolves when every partition has a leader that serves. Throws TOPIC_ALREADY_EXISTS and the like. */
  async createTopic(topic: NewTopic, options: CallOptions & { validateOnly?: boolean } = {}): Promise<TopicResult> {
    return only(await this.createTopics([topic], options));
  }

  async createTopics(
    topics: readonly NewTopic[],
    options: CallOptions & { validateOnly?: boolean } = {},
  ): Promise<TopicResult[]> {
    checkIsList(topics, "createTopics([{ name: 'orders' }])");
    checkOptions(options, { ...callOptions, validateOnly: true });
    const { validateOnly = false, signal } = options;
    const timeoutMs = this.#timeout(options);
    const wanted = topics.map(newTopic);
    const results = await withinQuota(this.#parts, { timeoutMs, signal }, async (settled, timeoutMs) => {
      const topics = wanted.filter(({ name }) => !settled.has(name));
      const request = { topics, timeoutMs, validateOnly, client: this.#parts.client };
      const attempts = new TopicAttempts();
      const within = { timeoutMs, signal };
      const { response, repeated } = await this.#ask(methods.Admin.CreateTopics, request, within, attempts.again);
      const made = !validateOnly && (repeated || attempts.uncertain);
      return made ? { ...response, topics: await recallTopics(this.#brokers, response.topics, within) } : response;
    });
    return results.map((result) => topicResult(result, Errors.NONE));
  }

  async deleteTopics(names: readonly string[], options: CallOptions = {}): Promise<TopicResult[]> {
    checkIsList(names, "deleteTopics(['orders'])");
    checkOptions(options, callOptions);
    const { signal } = options;
    const attempts = new TopicAttempts();
    const results = await withinQuota(
      this.#parts,
      { timeoutMs: this.#timeout(options), signal },
      async (settled, timeoutMs) => {
        const request = { topics: names.filter((name) => !settled.has(name)), timeoutMs, client: this.#parts.client };
        const { response, repeated } = await this.#ask(
          methods.Admin.DeleteTopics,
          request,
          { timeoutMs, signal },
          attempts.again,
        );
        attempts.uncertain ||= repeated;
        return response;
      },
    );
    const done = attempts.uncertain ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE;
    return results.map((result) => topicResult(result, done));
  }

  /** `partitions` is the new total. Throws when refused. */
  async createPartitions(
    topic: string,
    partitions: number,
    options: CallOptions & { assignment?: readonly (readonly number[])[] } = {},
  ): Promise<TopicResult> {
    checkOptions(options, { ...callOptions, assignment: true });
    const assignment = (options.assignment ?? []).map((replicas) => ({ replicas }));
    const { signal } = options;
    const results = await withinQuota(
      this.#parts,
      { timeoutMs: this.#timeout(options), signal },
      async (_settled, timeoutMs) => {
        const request = { topic, partitions, timeoutMs, assignment, client: this.#parts.client };
        return (await this.#ask(methods.Admin.CreatePartitions, request, { timeoutMs, signal }, allTransient)).response;
      },
    );
    return only(results.map((result) => topicResult(result, Errors.NONE)));
  }

  async listOffsets(
    partitions: readonly (TopicPartition & { readonly at: Exclude<StartingPoint, { offset: number }> })[],
    options: CallOptions & { readCommitted?: boolean } = {},
  ): Promise<OffsetResult[]> {
    checkOptions(options, { ...callOptions, readCommitted: true });
    const { readCommitted = false, signal } = options;
    return listOffsets(this.#leaders, partitions, readCommitted, { timeoutMs: this.#timeout(options), signal });
  }

  async describeConfigs(resources: readonly ConfigResource[], options: CallOptions = {}): Promise<ConfigDescription[]> {
    checkOptions(options, callOptions);
    const described = new Map<ConfigResource, ConfigDescription>();
    // Only a broker itself knows what it was started with.
    const byBroker = Map.groupBy(resources, ({ type, name }) => (type === 'broker' ? name : ''));
    const calls = [...byBroker].map(async ([id, asked]) => {
      const address = id === '' ? undefined : await this.#addressOf(id, options);
      const call = this.#ask(methods.Admin.DescribeConfigs, { resources: asked }, { ...options, address });
      const { response } = await call.catch((error: MoldauError) => {
        if (address === undefined) throw error;
        for (const resource of asked) described.set(resource, { ...resource, entries: [], error }); // the others answer
        return { response: { results: [] } };
      });
      for (const [index, { error, message, entries }] of response.results.entries()) {
        const resource = asked[index]!;
        const problem = errorOf(error, `${resource.type} ${resource.name}`, message);
        described.set(resource, { ...resource, entries, error: problem });
      }
    });
    await Promise.all(calls);
    return resources.map((resource) => described.get(resource)!);
  }

  /** Sets and removes settings, all or none. Throws INVALID_CONFIG and the like. */
  async alterConfigs(
    resource: ConfigResource,
    change: { set?: Readonly<Record<string, string>>; remove?: readonly string[] },
    options: CallOptions & { validateOnly?: boolean } = {},
  ): Promise<void> {
    checkOptions(options, { ...callOptions, validateOnly: true });
    const { validateOnly = false } = options;
    checkOptions(change, { set: true, remove: true });
    const set = new Map(Object.entries(change.set ?? {}));
    const request = { resource, set, remove: change.remove ?? [], validateOnly };
    const again = ({ error }: messages.client.AlterConfigsResponse) => isTransient(error);
    const { response } = await this.#ask(methods.Admin.AlterConfigs, request, options, again);
    const error = errorOf(response.error, `${resource.type} ${resource.name}`, response.message);
    if (error !== undefined) throw error;
  }

  async describeQuorum(options: CallOptions = {}): Promise<QuorumDescription> {
    checkOptions(options, callOptions);
    const again = ({ error }: messages.client.DescribeQuorumResponse) => isTransient(error);
    const { response } = await this.#ask(methods.Admin.DescribeQuorum, {}, options, again);
    const { error, voters, observers, ...quorum } = response;
    const problem = errorOf(error, 'the metadata quorum', '', ['DESCRIBE', 'the cluster'], this.#brokers);
    if (problem !== undefined) throw problem;
    const member = (state: messages.client.QuorumMember) => ({
      ...state,
      directoryId: uuidFromBytes(state.directoryId),
    });
    return { ...quorum, voters: voters.map(member), observers: observers.map(member) };
  }

  /** Gives partitions (all, when left out) back to their preferred leaders; `unclean` elects where none is in sync. */
  async electLeaders(
    options: CallOptions & { partitions?: readonly TopicPartition[]; unclean?: boolean } = {},
  ): Promise<ElectionResult[]> {
    checkOptions(options, { ...callOptions, partitions: true, unclean: true });
    const { partitions = [], unclean = false } = options;
    const request = { unclean, partitions, timeoutMs: this.#timeout(options) };
    const again = ({ error }: messages.client.ElectLeadersResponse) => isTransient(error);
    const { response } = await this.#ask(methods.Admin.ElectLeaders, request, options, again);
    const problem = errorOf(response.error, 'electing leaders', '', ['ALTER', 'the cluster'], this.#brokers);
    if (problem !== undefined) throw problem;
    return response.partitions.map((result) => ({
      topic: result.topic,
      partition: result.partition,
      error: partitionError(result, this.#brokers, result.message),
    }));
  }

  /**
   * Begins moves of partitions to other brokers, or calls them off. Resolves when they have begun: each ends by itself
   * once its new replicas are in sync, and is listed until then.
   */
  async alterPartitionReassignments(
    wanted: readonly NewReplicas[],
    options: CallOptions = {},
  ): Promise<ReassignmentResult[]> {
    checkOptions(options, callOptions);
    const partitions = wanted.map(({ replicas, ...place }) => ({
      ...place,
      replicas: replicas ?? [],
      cancel: replicas === null,
    }));
    const request = { partitions, timeoutMs: this.#timeout(options) };
    const { response } = await this.#ask(methods.Admin.AlterPartitionReassignments, request, options, nothingAltered);
    return alteredReassignments(response, this.#brokers);
  }

  /** The moves under way, in no order. */
  async listPartitionReassignments(options: CallOptions = {}): Promise<Reassignment[]> {
    checkOptions(options, callOptions);
    const again = ({ error }: messages.client.ListPartitionReassignmentsResponse) => isTransient(error);
    const request = { timeoutMs: this.#timeout(options) };
    const { response } = await this.#ask(methods.Admin.ListPartitionReassignments, request, options, again);
    return listedReassignments(response);
  }

  /** What each partition's leader knows of its replicas. */
  async describeReplicas(
    partitions: readonly TopicPartition[],
    options: CallOptions = {},
  ): Promise<ReplicasDescription[]> {
    checkOptions(options, callOptions);
    const toRequest = (asked: readonly TopicPartition[]) => ({ partitions: asked });
    const answers = await this.#leaders.call(methods.Admin.DescribeReplicas, partitions, toRequest, {
      timeoutMs: this.#timeout(options),
      signal: options.signal,
    });
    const nothing = { logStartOffset: -1, highWatermark: -1, logEndOffset: -1, bytes: 0, replicas: [] };
    return answers.map((answer) => ({ ...nothing, ...answer, error: partitionError(answer, this.#brokers) }));
  }

  /** Of all brokers that run. */
  async describeLogDirs(options: CallOptions = {}): Promise<LogDirDescription[]> {
    checkOptions(options, callOptions);
    const { brokers } = await this.metadata({ ...options, topics: [] });
    const running = brokers.filter(({ state }) => state === 'active');
    const described = running.map(async ({ id: broker, host, port }): Promise<LogDirDescription[]> => {
      const asked = { ...options, address: addressOf(host, port) };
      try {
        const { response } = await this.#ask(methods.Admin.DescribeLogDirs, {}, asked);
        const problem = errorOf(
          response.error,
          `the disk of broker ${broker}`,
          '',
          ['DESCRIBE', 'the cluster'],
          this.#brokers,
        );
        if (problem !== undefined) throw problem;
        return response.logDirs.map((dir) => ({ ...dir, broker, error: errorOf(dir.error, dir.path) }));
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        return [{ broker, path: '', totalBytes: -1, usableBytes: -1, error }]; // gone, or of an older version
      }
    });
    return (await Promise.all(described)).flat();
  }

  /** Undefined: nobody knows it, as anybody will say. */
  async #addressOf(id: string, options: CallOptions): Promise<string | undefined> {
    const { brokers } = await this.metadata({ ...options, topics: [] });
    const broker = brokers.find((one) => String(one.id) === id);
    return broker && addressOf(broker.host, broker.port);
  }

  #timeout({ timeoutMs = this.#timeoutMs }: Pick<CallOptions, 'timeoutMs'>): number {
    return timeoutMs;
  }

  #ask<Request, Response>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    options: { timeoutMs?: number; signal?: AbortSignal | undefined; address?: string | undefined },
    again: (response: Response) => boolean = () => false,
  ): Promise<BrokerCallResult<Response>> {
    const { signal, address } = options;
    const timeoutMs = this.#timeout(options);
    return callBroker(this.#brokers, method, request, { timeoutMs, signal, again, ...(address && { address }) });
  }
}
