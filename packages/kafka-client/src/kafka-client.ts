import { Errors, exponentialBackoffMs, runAfter } from '@moldau/core';
import { type ApiName, apis, type ResponseOf } from '@moldau/kafka-protocol';
import {
  addressOf,
  type ClusterMetadata,
  clusterMetadata,
  type Leader,
  type TopicMetadata,
} from './cluster-metadata.ts';
import { brokerError, KafkaClientError, oneLine } from './kafka-client-error.ts';
import { KafkaConnection, type RequestFor, type RequestOptions } from './kafka-connection.ts';
import type { KafkaClientPorts, KafkaClientSettings } from './settings.ts';

export type CoordinatorType = 'group' | 'transaction';

const BACKOFF_MS = 50;
const BACKOFF_MS_MAX = 1000;
const JITTER = 0.2;

/**
 * A client of any cluster that speaks the Kafka protocol. It finds brokers, leaders and coordinators, and keeps
 * connections to them. It has no timer while no call is in progress.
 *
 * `request`, `metadata` and this package's functions retry for the setting `retryMs`. A caller wraps work of several
 * steps, and requests on a connection, in `retrying`.
 */
export class KafkaClient {
  readonly #ports: KafkaClientPorts;
  readonly #settings: KafkaClientSettings;
  readonly #open = new Set<KafkaConnection>();
  readonly #shared = new Map<string, Promise<KafkaConnection>>();
  /** The consecutive failures to connect to an address. */
  readonly #failures = new Map<string, { readonly count: number; readonly retryAt: number }>();
  readonly #sleepers = new Set<() => void>();
  readonly #coordinators = new Map<string, string>();
  readonly #topics = new Map<string, TopicMetadata>();
  #brokers: ReadonlyMap<number, string> = new Map();
  #clusterId: string | undefined;
  /** The address that last responded to a request for any broker. */
  #preferred: string | undefined;
  #isClosed = false;

  constructor(ports: KafkaClientPorts, settings: KafkaClientSettings) {
    this.#ports = ports;
    this.#settings = settings;
    this.#clusterId = settings.clusterId;
  }

  /** Opens a connection for the caller alone, such as one for Fetch requests that wait. The caller closes it. */
  async connect(address: string): Promise<KafkaConnection> {
    const { clock } = this.#ports;
    const waitMs = (this.#failures.get(address)?.retryAt ?? 0) - clock.now();
    if (waitMs > 0 && this.#failures.has(address)) await this.sleep(waitMs);
    if (this.#isClosed) throw closedError();
    const connection = new KafkaConnection(this.#ports, this.#settings, address);
    this.#open.add(connection);
    void connection.closed.then(() => this.#open.delete(connection));
    try {
      this.#checkClusterId(address, (await connection.setUp()) ?? '');
      this.#failures.delete(address);
      return connection;
    } catch (error) {
      connection.close();
      const count = this.#failures.get(address)?.count ?? 0;
      this.#failures.set(address, { count: count + 1, retryAt: clock.now() + this.#backoffMs(count) });
      throw this.#withAdvertisedHint(address, error);
    }
  }

  /** Returns the connection that all short requests to this address share, and opens it if necessary. */
  shared(address: string): Promise<KafkaConnection> {
    const known = this.#shared.get(address);
    if (known !== undefined) return known;
    const opening = this.connect(address);
    const forget = () => void this.#shared.delete(address);
    this.#shared.set(address, opening);
    opening.then((connection) => connection.closed.then(forget), forget);
    return opening;
  }

  /** Sends a request that any broker can handle. It tries each known address, so it must be safe to repeat. */
  request<Name extends ApiName>(
    name: Name,
    request: RequestFor<Name>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Name>> {
    return this.retried(() => this.#requestAny(name, request, options));
  }

  async #requestAny<Name extends ApiName>(
    name: Name,
    request: RequestFor<Name>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Name>> {
    const preferred = this.#preferred === undefined ? [] : [this.#preferred];
    const errors: KafkaClientError[] = [];
    for (const address of new Set([...preferred, ...this.#settings.bootstrapServers, ...this.#brokers.values()])) {
      try {
        const response = await (await this.shared(address)).request(name, request, options);
        this.#preferred = address;
        return response;
      } catch (error) {
        if (!(error instanceof KafkaClientError) || error.kind === 'closed') throw error;
        errors.push(error);
      }
    }
    this.#preferred = undefined;
    throw (
      errors.find(({ retriable }) => !retriable) ??
      errors[0] ??
      new KafkaClientError('unreachable', 'no bootstrap server is configured')
    );
  }

  /** Describes the brokers and these topics, or all topics for null. It never creates a topic. */
  metadata(topics: readonly string[] | null): Promise<ClusterMetadata> {
    return this.retried(() => this.#describe(topics));
  }

  async #describe(topics: readonly string[] | null): Promise<ClusterMetadata> {
    const response = await this.#requestAny('metadata', { topics: topics?.map((name) => ({ name })) ?? null });
    if (response.errorCode !== Errors.NONE || response.brokers.length === 0) {
      // A broker that is starting or shutting down. The next attempt should begin with another one.
      const address = this.#preferred;
      this.#preferred = [...this.#brokers.values(), ...this.#settings.bootstrapServers].find((a) => a !== address);
      throw new KafkaClientError('unreachable', `${address} knows no live broker of its cluster`);
    }
    const metadata = clusterMetadata(response);
    this.#brokers = metadata.brokers;
    if (topics === null) this.#topics.clear();
    for (const [name, topic] of metadata.topics) this.#topics.set(name, topic);
    return metadata;
  }

  /** Returns the leader according to the last `metadata` call that described the topic. */
  leaderOf(topic: string, partition: number): Leader | undefined {
    const described = this.#topics.get(topic)?.partitions[partition];
    if (described?.partition !== partition) return undefined;
    const address = this.#brokers.get(described.leaderId);
    return address === undefined ? undefined : { id: described.leaderId, address, leaderEpoch: described.leaderEpoch };
  }

  /** Connects to every broker at its advertised address, and throws the first failure. */
  async checkBrokers(): Promise<ClusterMetadata> {
    const metadata = await this.metadata([]);
    await Promise.all([...metadata.brokers.values()].map((address) => this.shared(address)));
    return metadata;
  }

  /** Returns the shared connection to the coordinator of a group or a transactional id. */
  async coordinator(type: CoordinatorType, key: string): Promise<KafkaConnection> {
    const address = this.#coordinators.get(`${type} ${key}`) ?? (await this.#findCoordinator(type, key));
    this.#coordinators.set(`${type} ${key}`, address);
    try {
      return await this.shared(address);
    } catch (error) {
      this.#coordinators.delete(`${type} ${key}`);
      throw error;
    }
  }

  /** Sends a request to a coordinator, and throws if `errorCodeOf` finds an error in the response. */
  async toCoordinator<Name extends ApiName>(
    type: CoordinatorType,
    key: string,
    name: Name,
    request: RequestFor<Name>,
    errorCodeOf: (response: ResponseOf<Name>) => number,
    options?: RequestOptions,
  ): Promise<ResponseOf<Name>> {
    const connection = await this.coordinator(type, key);
    let code: number = Errors.NOT_COORDINATOR;
    try {
      const response = await connection.request(name, request, options);
      code = errorCodeOf(response);
      if (code === Errors.NONE) return response;
      throw brokerError(code, `${apis[name].name} for ${describeKey(type, key)}`);
    } finally {
      if (code === Errors.NOT_COORDINATOR || code === Errors.COORDINATOR_NOT_AVAILABLE)
        this.#coordinators.delete(`${type} ${key}`);
    }
  }

  /** Like `toCoordinator`, for a group and a request that is safe to repeat. */
  toGroup<Name extends ApiName>(
    group: string,
    name: Name,
    request: RequestFor<Name>,
    errorCodeOf: (response: ResponseOf<Name>) => number,
    options?: RequestOptions,
  ): Promise<ResponseOf<Name>> {
    return this.retried(() => this.toCoordinator('group', group, name, request, errorCodeOf, options));
  }

  /** Like `retrying`, for the setting `retryMs`. */
  retried<Result>(attempt: () => Promise<Result>): Promise<Result> {
    return this.retrying(this.#settings.retryMs ?? 0, attempt);
  }

  /** Repeats `attempt` with backoff while it throws a retriable error. After `timeoutMs` it throws the last one. */
  async retrying<Result>(timeoutMs: number, attempt: () => Promise<Result>): Promise<Result> {
    const { clock } = this.#ports;
    const deadline = clock.now() + timeoutMs;
    for (let failures = 0; ; failures++) {
      try {
        return await attempt();
      } catch (error) {
        if (!(error instanceof KafkaClientError) || !error.retriable || clock.now() >= deadline) throw error;
      }
      await this.sleep(this.#backoffMs(failures));
    }
  }

  /** Rejects if the client is closed meanwhile. */
  sleep(ms: number): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) return reject(closedError());
      const interrupt = () => {
        timer.cancel();
        reject(closedError());
      };
      const timer = runAfter(this.#ports, ms, () => {
        this.#sleepers.delete(interrupt);
        resolve();
      });
      this.#sleepers.add(interrupt);
    });
  }

  /** Closes every connection, including those from `connect`. Pending and later calls fail with the kind `closed`. */
  close(): void {
    this.#isClosed = true;
    for (const connection of this.#open) connection.close();
    for (const interrupt of this.#sleepers) interrupt();
    this.#sleepers.clear();
  }

  async #findCoordinator(type: CoordinatorType, key: string): Promise<string> {
    const keyType = type === 'group' ? 0 : 1;
    const response = await this.request(
      'findCoordinator',
      (version) => (version >= 4 ? { keyType, coordinatorKeys: [key] } : { keyType, key }),
      { minVersion: keyType },
    );
    const found = response.coordinators[0] ?? response;
    if (found.errorCode === Errors.NONE) return addressOf(found);
    throw brokerError(found.errorCode, `cannot find the coordinator of ${describeKey(type, key)}`);
  }

  #checkClusterId(address: string, clusterId: string): void {
    this.#clusterId ??= clusterId;
    if (clusterId === this.#clusterId) return;
    const message = `${address} belongs to cluster ${oneLine(clusterId)}, not to cluster ${oneLine(this.#clusterId)}`;
    throw new KafkaClientError('cluster-id', message);
  }

  /** The user gave only the bootstrap servers, so a message must say where any other address comes from. */
  #withAdvertisedHint(address: string, error: unknown): unknown {
    const isUnreachable = error instanceof KafkaClientError && error.kind === 'unreachable';
    if (!isUnreachable || this.#settings.bootstrapServers.includes(address)) return error;
    const [id] = [...this.#brokers].find(([, advertised]) => advertised === address) ?? [];
    const broker = id === undefined ? 'a broker' : `broker ${id}`;
    const hint = `${broker} advertises this address: if it is running, check its advertised.listeners`;
    return new KafkaClientError('unreachable', `${error.message}; ${hint}`);
  }

  #backoffMs(failures: number): number {
    const jitter = 1 + JITTER * (2 * this.#ports.random.next() - 1);
    return exponentialBackoffMs(BACKOFF_MS, BACKOFF_MS_MAX, failures + 1) * jitter;
  }
}

function describeKey(type: CoordinatorType, key: string): string {
  return `${type === 'group' ? 'group' : 'transactional id'} '${key}'`;
}

function closedError(): KafkaClientError {
  return new KafkaClientError('closed', 'the client is closed');
}
