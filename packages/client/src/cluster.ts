import {
  type ClientConfiguration,
  type ClientOptions,
  checkAreOptions,
  clientConfiguration,
  invalidConfig,
  MoldauError,
} from '@moldau/core';
import { Admin } from './admin.ts';
import { warnIfSettingsCapped } from './capped-backoff.ts';
import type { ClientParts } from './client-parts.ts';
import type { ClientPorts } from './client-ports.ts';
import { AnyBroker } from './cluster/any-broker.ts';
import { clientName } from './cluster/client-name.ts';
import { HistoryTransport } from './cluster/history-transport.ts';
import { LeaderCalls } from './cluster/leader-calls.ts';
import { MetadataCache } from './cluster/metadata-cache.ts';
import { DeadLetters } from './consumer/dead-letters.ts';
import { checkSubscription, typedTopicsOf } from './consumer/subscription-options.ts';
import { Consumer, type ConsumerOptions, type TypedAssignmentOptions, type TypedConsumerOptions } from './consumer.ts';
import { CLOSE_TIMEOUT_MS, closeTimeoutOf } from './deadlines.ts';
import { withKafkaDefaults } from './kafka-defaults.ts';
import { LIBRARY_CLIENT, type LibraryClient } from './library-client.ts';
import { type Opened, type OpenedKind, OpenObjects } from './open-objects.ts';
import { Producer, type ProducerOptions } from './producer.ts';
import type { QueueOptions } from './queue/queue-contract.ts';
import { checkQueueOptions } from './queue/queue-options.ts';
import { Queue } from './queue.ts';
import type { ConsumerRecord } from './record.ts';
import { planRedrive } from './redrive/plan-redrive.ts';
import type { RedriveOptions, RedrivePlan } from './redrive/redrive-contract.ts';
import type { AnyConsumerRecord, RecordOf, Topic } from './topic/topic.ts';
import { type OrTopic, withNames } from './topic/topic-names.ts';

const connectionOption = /^(?:securityProtocol$|ssl|sasl|socketConnectionSetup|username$|password$)/;

/** The fractions of the timeout of `close` by which its stages end. A stage that hangs thus leaves time for the next. */
const CLOSED_BY = { runs: 0.8, readers: 0.9, producers: 1 } as const;

/** Client settings by their Kafka names in camel case. Producers and consumers inherit them, and can override most. */
export interface ClusterOptions extends ClientOptions {
  /** The `host:port` of one or more brokers, as a list or separated by commas. An alias of `bootstrapServers`. */
  readonly bootstrap?: string | readonly string[] | undefined;
}

/** How a client reaches its cluster: over gRPC, which only Moldau serves, or over Kafka's protocol. */
export type Protocol = 'moldau' | 'kafka';

/** The records of a consumer of these topics. With an empty list of topics they are not typed. */
type ReceivedFrom<From extends Topic> = [From] extends [never] ? ConsumerRecord : RecordOf<From>;

/**
 * A client of one cluster, which {@link connect} returns. Its producers, consumers and admin client share its connections
 * and metadata, so an application usually needs only one. It is also exported as `Client`.
 */
export class Cluster {
  /** The admin client, which manages topics, settings, consumer groups, transactions and security. */
  readonly admin: Admin;
  /** The protocol that `connect` has chosen. Queues and the calls for operators need `moldau`. */
  readonly protocol: Protocol;
  readonly #options: ClientOptions;
  readonly #ports: ClientPorts;
  readonly #closeTransport: () => void;
  readonly #brokers: AnyBroker;
  readonly #leaders: LeaderCalls;
  readonly #metadata: MetadataCache;
  readonly #library: LibraryClient;
  readonly #open: OpenObjects;
  readonly #deadLetters = new DeadLetters((options) => {
    const { transactionalId: _, ...inherited } = this.#options;
    return this.#producer({ ...inherited, ...options }, undefined);
  });

  /**
   * Performs all I/O through `ports`, so that the simulator can run it. Applications call `connect` instead.
   * @internal
   */
  constructor({ bootstrap, ...own }: ClusterOptions, given: ClientPorts, closeTransport: () => void = () => {}) {
    this.protocol = given.isKafka ? 'kafka' : 'moldau';
    const options = given.isKafka ? withKafkaDefaults(own) : own;
    const history = given.isKafka ? undefined : new HistoryTransport(given);
    const ports = { ...given, transport: history ?? given.transport };
    const bootstrapServers = typeof bootstrap === 'string' ? bootstrap.split(',') : bootstrap;
    this.#options = bootstrapServers === undefined ? options : { ...options, bootstrapServers };
    this.#ports = ports;
    this.#closeTransport = closeTransport;
    this.#open = new OpenObjects(ports.warn);
    const configuration = clientConfiguration(this.#options, ['bootstrap', 'timeoutMs', 'signal']);
    warnIfSettingsCapped(ports.warn, configuration);
    this.#brokers = new AnyBroker(ports, {
      bootstrap: configuration['bootstrap.servers'],
      history,
      requestTimeoutMs: configuration['request.timeout.ms'],
      retryBackoffMs: configuration['retry.backoff.ms'],
      retryBackoffMaxMs: configuration['retry.backoff.max.ms'],
    });
    const timeoutMs = configuration['default.api.timeout.ms'];
    this.#metadata = new MetadataCache(ports, this.#brokers, {
      maxAgeMs: configuration['metadata.max.age.ms'],
      timeoutMs,
    });
    this.#leaders = new LeaderCalls(ports, this.#brokers);
    const consumer = this.consumer.bind(this);
    this.admin = new Admin({
      ports,
      brokers: this.#brokers,
      leaders: this.#leaders,
      timeoutMs,
      consumer,
      client: clientName(configuration),
    });
    this.#library = this.#newLibraryClient(configuration);
    Object.defineProperty(this, LIBRARY_CLIENT, { value: this.#library });
  }

  /**
   * Creates a new producer at each call, so keep it for later records, or close it. Its options override those of the
   * client, except for the connection settings. Beyond 16 producers, the oldest idle ones disconnect until they send again.
   * @throws `INVALID_CONFIG` if an option is unknown or conflicts with another.
   */
  producer(options: ProducerOptions = {}): Producer {
    checkAreOptions(options, 'producer({ lingerMs: 5 })');
    checkConnectionOptions(this.#options, options);
    const { partitioner, idempotent, ...own } = options;
    const given = { ...this.#options, ...own, ...(idempotent !== undefined && { enableIdempotence: idempotent }) };
    return this.#producer(given, partitioner);
  }

  #producer(options: ClientOptions, partitioner: ProducerOptions['partitioner']): Producer {
    const configuration = clientConfiguration(resolveIdempotence(options), ['partitioner', 'idempotent']);
    const consumers = () => this.#consumers();
    const resume = () => this.#open.resume(producer);
    const parts = this.#parts(configuration, 'producer', () => producer);
    const producer: Producer = new Producer({ ...parts, partitioner, consumers, resume });
    this.#open.addProducer(producer);
    return producer;
  }

  /**
   * Creates a consumer. With a `group` it shares the partitions with the other members and commits offsets. Without
   * one it reads every selected partition and commits nothing. With typed topics it delivers decoded records.
   * @throws `INVALID_CONFIG` if an option is unknown or conflicts with another.
   */
  consumer<From extends Topic>(options: TypedConsumerOptions<From>): Consumer<ReceivedFrom<From>>;
  consumer<From extends Topic>(options: TypedAssignmentOptions<From>): Consumer<ReceivedFrom<From>>;
  consumer(options: ConsumerOptions): Consumer;
  consumer(
    options: ConsumerOptions | TypedConsumerOptions<Topic> | TypedAssignmentOptions<Topic>,
  ): Consumer<AnyConsumerRecord> {
    checkAreOptions(options, "consumer({ topics: ['orders'] })");
    const typed = typedTopicsOf(options);
    return this.#consumer(withNames<ConsumerOptions>(options), typed);
  }

  #consumer(
    options: ConsumerOptions,
    typedTopics: readonly Topic[] | undefined,
    inherited: ClientOptions = this.#options,
  ): Consumer {
    checkConnectionOptions(this.#options, options);
    const { group: groupId = options.groupId, from, signal, onAssigned, onRevoked, onLost, ...rest } = options;
    const { topics = [], pattern = '', assignments: partitions = [], isolation, assignor, ...own } = rest;
    const given = {
      ...inherited,
      ...own,
      ...(groupId !== undefined && { groupId }),
      ...(isolation !== undefined && { isolationLevel: isolation }),
      ...(assignor !== undefined && { groupRemoteAssignor: assignor }),
    };
    const others = ['topics', 'pattern', 'assignments', 'from', 'group', 'signal', 'onAssigned', 'onRevoked', 'onLost'];
    const configuration = clientConfiguration(given, [...others, 'assignor']);
    const group = configuration['group.id'] ?? '';
    checkSubscription(options, group);
    const consumer: Consumer = new Consumer({
      ...this.#parts(configuration, 'consumer', () => consumer),
      leaders: this.#leaders,
      assignment: group === '' ? { topics, partitions, from } : { topics: [], partitions: [], shared: topics, from },
      group: group === '' ? undefined : { group, topics, pattern, partitions, onAssigned, onRevoked, onLost },
      deadLetters: this.#deadLetters,
      newProducer: (producerOptions) => this.producer(producerOptions),
      typedTopics,
      signal,
    });
    this.#open.add('consumer', consumer);
    return consumer;
  }

  /**
   * Creates a worker of a queue. The workers of one `group` share the records of the topics, however many partitions
   * those have. Set up the group with {@link Admin.createQueue} first. With typed `topics` it delivers decoded records.
   * @throws `INVALID_CONFIG` if an option is unknown or invalid.
   * @throws `UNSUPPORTED_VERSION` on Apache Kafka.
   */
  queue<From extends Topic>(options: QueueOptions<From>): Queue<ReceivedFrom<From>>;
  queue(options: QueueOptions): Queue;
  queue(options: QueueOptions<string | Topic>): Queue<AnyConsumerRecord> {
    checkAreOptions(options, "queue({ group: 'mail', topics: ['orders'] })");
    if (this.#ports.isKafka)
      throw new MoldauError('UNSUPPORTED_VERSION', "queues are not available over Kafka's protocol", {
        hint: 'use a consumer group with run({ concurrency, retries, deadLetterTopic })',
        isLocal: true,
      });
    const typedTopics = typedTopicsOf({ topics: options.topics });
    const named = { ...options, topics: typedTopics?.map(({ name }) => name) ?? options.topics } as QueueOptions;
    checkQueueOptions(named);
    const { group, topics, prefetch, rateLimit, timeoutMs, signal, ...own } = named;
    const parts = this.#parts(clientConfiguration({ ...this.#options, ...own }, []), 'queue', () => queue);
    const unique = [...new Set(topics)];
    const queue: Queue = new Queue({
      ...parts,
      group,
      topics: unique,
      typedTopics,
      prefetch,
      rateLimit,
      timeoutMs,
      signal,
    });
    this.#open.add('queue', queue);
    return queue;
  }

  /**
   * Reads the dead letters of a topic that have not been sent back yet, and changes nothing. {@link RedrivePlan.execute}
   * then sends them. The group `redrive.TOPIC` stores which were sent, as for `moldau redrive`.
   * @throws INVALID_REQUEST if a selected letter names no original topic, if another redrive of all letters is running, or
   *   if the selected letters are too scattered for the group to store.
   * @throws UNKNOWN_TOPIC_OR_PARTITION if the topic or a destination does not exist.
   */
  planRedrive(topic: string | Topic, options: OrTopic<RedriveOptions> = {}): Promise<RedrivePlan> {
    return planRedrive(this.#library, withNames(topic), withNames(options));
  }

  /** The client's defaults for the application's own consumers and producers must not make a library skip a record. */
  #newLibraryClient(configuration: ClientConfiguration): LibraryClient {
    const {
      transactionalId: _id,
      groupId: _group,
      groupInstanceId: _instance,
      groupRemoteAssignor: _assignor,
      ...inherited
    } = this.#options;
    const reading = { isolationLevel: 'read_committed', autoOffsetReset: 'earliest' } as const;
    return {
      admin: this.admin,
      ports: this.#ports,
      configuration,
      consumer: (own) => this.#consumer({ ...reading, ...own }, undefined, inherited),
      producer: (own) => this.#producer({ ...inherited, acks: 'all', ...own }, undefined),
      deadLetters: this.#deadLetters,
      runs: new Set(),
      tables: new Set(),
    };
  }

  /**
   * Closes this client's topologies, consumers and queues, then its tables and producers, which first send their buffered
   * records, and then its connections. Pending admin calls reject. This method itself never rejects.
   *
   * Topologies and connectors get four fifths of the time. In an outage they need up to 3 seconds more to leave their
   * groups, which can exceed a short `timeoutMs`.
   *
   * @param options `timeoutMs` limits the whole call, and defaults to 30 seconds. Its last tenth is reserved for the producers.
   */
  async close({ timeoutMs = CLOSE_TIMEOUT_MS }: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    const { runs, tables } = this.#library;
    const { clock, warn } = this.#ports;
    const [began, totalMs] = [clock.now(), closeTimeoutOf(timeoutMs, warn)];
    const until = (fraction: number) => ({ timeoutMs: Math.max(0, began + totalMs * fraction - clock.now()) });
    if (runs.size > 0) await Promise.all(Array.from(runs, (run) => run.close(until(CLOSED_BY.runs))));
    // Consumers close first, because a handler that is still running may need a producer or a table.
    const following = new Set<unknown>(Array.from(tables, ({ consumer }) => consumer));
    const readers = [...this.#open].filter((opened) => !(opened instanceof Producer) && !following.has(opened));
    await Promise.all(readers.map((reader) => reader.close(until(CLOSED_BY.readers))));
    const rest = [...tables, ...this.#open.beginLastClose()];
    await Promise.all(rest.map((opened) => opened.close(until(CLOSED_BY.producers))));
    this.#metadata.close();
    this.#brokers.close();
    this.#closeTransport();
  }

  /** Calls {@link Cluster.close} at the end of an `await using` scope. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #consumers(): Consumer[] {
    return [...this.#open].filter((opened) => opened instanceof Consumer);
  }

  #parts(configuration: ClientConfiguration, kind: OpenedKind, owner: () => Opened): ClientParts {
    warnIfSettingsCapped(this.#ports.warn, configuration);
    const closed = () => this.#open.closed(kind, owner());
    return { ports: this.#ports, metadata: this.#metadata, brokers: this.#brokers, configuration, closed };
  }
}

/** Disables idempotence if `acks` or the in-flight limit rules it out. Throws if it was also enabled explicitly. */
function resolveIdempotence(options: ClientOptions): ClientOptions {
  const { acks = 'all', enableIdempotence, maxInFlightRequestsPerConnection = 5 } = options;
  const all = String(acks) === 'all' || String(acks) === '-1';
  if (all && maxInFlightRequestsPerConnection <= 5) return options;
  if (enableIdempotence !== true) return { ...options, enableIdempotence: false };
  const why = all ? `maxInFlightRequestsPerConnection=${maxInFlightRequestsPerConnection}` : `acks=${acks}`;
  const hint = 'idempotence needs acks=all and at most 5 requests in flight';
  throw invalidConfig(`enableIdempotence with ${why}`, hint);
}

/**
 * Throws INVALID_CONFIG if a producer or consumer sets a connection option that differs from its client's. It shares
 * the client's connections, so the option would have no effect.
 */
function checkConnectionOptions(clientOptions: ClientOptions, own: object): void {
  const given: Readonly<Record<string, unknown>> = { securityProtocol: 'PLAINTEXT', ...clientOptions };
  for (const [option, value] of Object.entries(own))
    if (value !== undefined && connectionOption.test(option) && String(value) !== String(given[option]))
      throw invalidConfig(`${option} applies to all connections of a client`, 'pass it to connect()');
}
