import { checkOptions, joinAddress, MoldauError, uuidFromBytes } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import type { TopicPartition } from '../record.ts';
import { type CallOptions, type ChangeOptions, callOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { errorOf, isTransient, partitionError, publicFields } from './admin-responses.ts';
import type { ReassignOptions } from './balancer-contract.ts';
import type {
  ClusterDescription,
  ConfigChange,
  ConfigDescription,
  ConfigResource,
  DescribeLogDirsOptions,
  ElectionResult,
  ElectLeadersOptions,
  LogDirDescription,
  MetadataOptions,
  QuorumDescription,
  ReplicaLogDir,
  ReplicasDescription,
} from './cluster-contract.ts';
import {
  alteredReassignments,
  listedReassignments,
  type NewReplicas,
  nothingAltered,
  type Reassignment,
  type ReassignmentResult,
} from './reassignments.ts';
import { rejectOnKafka } from './reject-on-kafka.ts';
import { sendRequest, withRequestId } from './send-request.ts';
import { warnOfQueueBackoff } from './warn-of-queue-backoff.ts';

/** Implements the methods of `Admin` for metadata, settings, leaders and replicas. */
export class ClusterAdmin {
  readonly #parts: AdminParts;

  constructor(parts: AdminParts) {
    this.#parts = parts;
  }

  async metadata(options: MetadataOptions): Promise<ClusterDescription> {
    checkOptions(options, { ...callOptions, topics: true, internal: true });
    const { topics, internal = false } = options;
    const request = {
      topics: topics ?? [],
      topicIds: [],
      allTopics: topics === undefined,
      createMissing: false,
      internal,
    };
    const { response } = await sendRequest(this.#parts, methods.Admin.Metadata, request, options);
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

  async describeFeatures(options: CallOptions): Promise<Record<string, number>> {
    checkOptions(options, callOptions);
    const { response } = await sendRequest(this.#parts, methods.Admin.DescribeFeatures, {}, options);
    return Object.fromEntries(response.features.map(({ name, level }) => [name, level]));
  }

  async describeConfigs(resources: readonly ConfigResource[], options: CallOptions): Promise<ConfigDescription[]> {
    checkOptions(options, callOptions);
    const described = new Map<ConfigResource, ConfigDescription>();
    // Only a broker itself knows its static configuration, so each broker is queried for its own settings.
    const byBroker = Map.groupBy(resources, ({ type, name }) => (type === 'broker' ? name : ''));
    const calls = [...byBroker].map(async ([id, batch]) => {
      const address = id === '' ? undefined : await this.#addressOf(id, options);
      const call = sendRequest(
        this.#parts,
        methods.Admin.DescribeConfigs,
        { resources: batch },
        { ...options, address },
      );
      const { response } = await call.catch((error: MoldauError) => {
        if (address === undefined) throw error;
        // One unreachable broker must not fail the other resources.
        for (const resource of batch) described.set(resource, { ...resource, entries: [], error });
        return { response: { results: [] } };
      });
      for (const [index, { error, message, entries }] of response.results.entries()) {
        const resource = batch[index]!;
        const failure = errorOf(error, `${resource.type} ${resource.name}`, message);
        described.set(resource, { ...resource, entries, error: failure });
      }
    });
    await Promise.all(calls);
    return resources.map((resource) => described.get(resource)!);
  }

  async alterConfigs(resource: ConfigResource, change: ConfigChange, options: ChangeOptions): Promise<void> {
    checkOptions(options, { ...callOptions, validateOnly: true });
    const { validateOnly = false, ...call } = options;
    checkOptions(change, { set: true, remove: true });
    const set = new Map(Object.entries(change.set ?? {}));
    const request = withRequestId(this.#parts, { resource, set, remove: change.remove ?? [], validateOnly });
    const isRetriable = ({ error }: messages.client.AlterConfigsResponse) => isTransient(error);
    const { response } = await sendRequest(this.#parts, methods.Admin.AlterConfigs, request, options, isRetriable);
    const error = errorOf(response.error, `${resource.type} ${resource.name}`, response.message);
    if (error !== undefined) throw error;
    if (resource.type === 'group' && !validateOnly)
      await warnOfQueueBackoff(this.#parts.ports.warn, resource.name, change, () =>
        this.describeConfigs([resource], call),
      );
  }

  async describeQuorum(options: CallOptions): Promise<QuorumDescription> {
    checkOptions(options, callOptions);
    const isRetriable = ({ error }: messages.client.DescribeQuorumResponse) => isTransient(error);
    const { response } = await sendRequest(this.#parts, methods.Admin.DescribeQuorum, {}, options, isRetriable);
    const { error, voters, observers, ...quorum } = response;
    const failure = errorOf(error, 'the metadata quorum', '', ['DESCRIBE', 'the cluster'], this.#parts.brokers);
    if (failure !== undefined) throw failure;
    const member = ({ address, ...state }: messages.client.QuorumMember) => ({
      ...state,
      ...(address !== '' && { address }),
      directoryId: uuidFromBytes(state.directoryId),
    });
    return { ...quorum, voters: voters.map(member), observers: observers.map(member) };
  }

  async electLeaders(options: ElectLeadersOptions): Promise<ElectionResult[]> {
    checkOptions(options, { ...callOptions, partitions: true, unclean: true });
    // In the request, an empty list stands for all partitions.
    if (options.partitions?.length === 0) return [];
    const { partitions = [], unclean = false } = options;
    const request = withRequestId(this.#parts, { unclean, partitions, timeoutMs: this.#timeout(options) });
    const isRetriable = ({ error }: messages.client.ElectLeadersResponse) => isTransient(error);
    const { response } = await sendRequest(this.#parts, methods.Admin.ElectLeaders, request, options, isRetriable);
    const failure = errorOf(response.error, 'electing leaders', '', ['ALTER', 'the cluster'], this.#parts.brokers);
    if (failure !== undefined) throw failure;
    return response.partitions.map((result) => ({
      topic: result.topic,
      partition: result.partition,
      error: partitionError(result, this.#parts.brokers, result.message),
    }));
  }

  async alterPartitionReassignments(
    targets: readonly NewReplicas[],
    options: ReassignOptions,
  ): Promise<ReassignmentResult[]> {
    checkOptions(options, { ...callOptions, pin: true });
    const partitions = targets.map(({ replicas, ...partition }) => ({
      ...partition,
      replicas: replicas ?? [],
      cancel: replicas === null,
    }));
    const request = withRequestId(this.#parts, {
      partitions,
      timeoutMs: this.#timeout(options),
      withoutPin: options.pin === false,
    });
    const { response } = await sendRequest(
      this.#parts,
      methods.Admin.AlterPartitionReassignments,
      request,
      options,
      nothingAltered,
    );
    return alteredReassignments(response, this.#parts.brokers);
  }

  async listPartitionReassignments(options: CallOptions): Promise<Reassignment[]> {
    checkOptions(options, callOptions);
    const isRetriable = ({ error }: messages.client.ListPartitionReassignmentsResponse) => isTransient(error);
    const request = { timeoutMs: this.#timeout(options) };
    const { response } = await sendRequest(
      this.#parts,
      methods.Admin.ListPartitionReassignments,
      request,
      options,
      isRetriable,
    );
    return listedReassignments(response);
  }

  async describeReplicas(partitions: readonly TopicPartition[], options: CallOptions): Promise<ReplicasDescription[]> {
    if (this.#parts.ports.isKafka) await rejectOnKafka(this.#parts, methods.Admin.DescribeReplicas);
    checkOptions(options, callOptions);
    const toRequest = (batch: readonly TopicPartition[]) => ({ partitions: batch });
    const replies = await this.#parts.leaders.call(methods.Admin.DescribeReplicas, partitions, toRequest, {
      timeoutMs: this.#timeout(options),
      signal: options.signal,
    });
    const unknown = { logStartOffset: -1, highWatermark: -1, logEndOffset: -1, bytes: 0, replicas: [] };
    return replies.map((reply) => ({
      ...unknown,
      ...publicFields(reply),
      error: partitionError(reply, this.#parts.brokers),
    }));
  }

  async alterReplicaLogDir({ broker, topic, partition, path }: ReplicaLogDir, options: CallOptions): Promise<void> {
    checkOptions(options, callOptions);
    const { brokers } = await this.metadata({ ...options, topics: [] });
    const what = `moving ${topic}-${partition} to ${path} on broker ${broker}`;
    const found = brokers.find(({ id, state }) => id === broker && state === 'active');
    if (found === undefined)
      throw new MoldauError('BROKER_NOT_AVAILABLE', what, { detail: 'no such broker is running' });
    const atBroker = { ...options, address: joinAddress(found.host, found.port) };
    const request = { topic, partition, path };
    const { response } = await sendRequest(this.#parts, methods.Admin.AlterReplicaLogDir, request, atBroker);
    const failure = errorOf(response.error, what, response.message, ['ALTER', 'the cluster'], this.#parts.brokers);
    if (failure !== undefined) throw failure;
  }

  async describeLogDirs(given: DescribeLogDirsOptions): Promise<LogDirDescription[]> {
    if (this.#parts.ports.isKafka) await rejectOnKafka(this.#parts, methods.Admin.DescribeLogDirs);
    checkOptions(given, { ...callOptions, replicas: true });
    const { replicas: withReplicas = false, ...options } = given;
    const { brokers } = await this.metadata({ ...options, topics: [] });
    const active = brokers.filter(({ state }) => state === 'active');
    const described = active.map(async ({ id: broker, host, port }): Promise<LogDirDescription[]> => {
      const atBroker = { ...options, address: joinAddress(host, port) };
      try {
        const { response } = await sendRequest(this.#parts, methods.Admin.DescribeLogDirs, { withReplicas }, atBroker);
        const failure = errorOf(
          response.error,
          `the disk of broker ${broker}`,
          '',
          ['DESCRIBE', 'the cluster'],
          this.#parts.brokers,
        );
        if (failure !== undefined) throw failure;
        return response.logDirs.map(({ message, ...dir }) => ({
          ...dir,
          broker,
          error:
            message === ''
              ? errorOf(dir.error, dir.path)
              : new MoldauError('KAFKA_STORAGE_ERROR', `${dir.path} is offline: ${message}`, { isLocal: true }),
        }));
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        // The broker is unreachable, denies the request or is too old to support it.
        return [{ broker, path: '', totalBytes: -1, usableBytes: -1, cordoned: false, replicas: [], error }];
      }
    });
    return (await Promise.all(described)).flat();
  }

  /**
   * Returns the broker's address, or undefined for an unknown id. The request then goes to any broker, which rejects
   * it.
   */
  async #addressOf(id: string, options: CallOptions): Promise<string | undefined> {
    const { brokers } = await this.metadata({ ...options, topics: [] });
    const broker = brokers.find((one) => String(one.id) === id);
    return broker && joinAddress(broker.host, broker.port);
  }

  #timeout({ timeoutMs = this.#parts.timeoutMs }: CallOptions): number {
    return timeoutMs;
  }
}
