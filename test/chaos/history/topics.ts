import type { Cluster, MoldauError, TopicPartition } from '@moldau/client';
import { until } from '../../kit/until.ts';
import { type HistoryLog, partitionName } from './history-log.ts';

/** The copiers read INPUT and write COPIES. Group `readers` subscribes to DATA_PATTERN, which all new partitions match. */
export const INPUT = 'input';
export const COPIES = 'copies';
export const DATA_PATTERN = 'data[0-9]+';
const FIRST_DATA = 'data0';
/** The partition count of the three initial topics. `HistoryClients.java` has the same names and count. */
const PARTITIONS = 4;
const REPLICAS = 3;
/** Transactions keep writing to this many of the newest partitions. */
const RECENT = 2;

/** A retry of a request that succeeded without a response gets one of these. */
const EXISTS_ALREADY = ['TOPIC_ALREADY_EXISTS', 'INVALID_PARTITIONS'];

/** The names of the partitions that a topic has from the start. */
export function initialPartitions(topic: string): string[] {
  return Array.from({ length: PARTITIONS }, (_, partition) => partitionName({ topic, partition }));
}

/** The topics of a round. More topics and partitions are created while it runs. */
export class Topics {
  /** The names of the round's topics, groups and transactional ids begin with this. */
  readonly prefix: string;
  readonly input: string;
  readonly copies: string;
  readonly firstData: string;
  readonly names: string[];
  /** Partitions requested under load, oldest first. The last one may not exist yet. */
  readonly added: TopicPartition[] = [];
  readonly #client: Cluster;
  readonly #log: HistoryLog;
  #dataPartitions = PARTITIONS;
  #creating: Promise<void> | undefined;
  #failure: unknown;

  constructor(client: Cluster, log: HistoryLog, prefix = '') {
    this.prefix = prefix;
    [this.input, this.copies, this.firstData] = [prefix + INPUT, prefix + COPIES, prefix + FIRST_DATA];
    this.names = [this.input, this.copies, this.firstData];
    this.#client = client;
    this.#log = log;
  }

  async create(): Promise<void> {
    for (const name of this.names) await this.#client.admin.createTopic({ name, partitions: PARTITIONS });
  }

  /** A random partition that exists from the start and that producers write to. */
  steady(): TopicPartition {
    return {
      topic: Math.random() < 0.5 ? this.input : this.firstData,
      partition: Math.floor(Math.random() * PARTITIONS),
    };
  }

  /** One of the newest partitions, and the very newest most of the time. */
  recent(): TopicPartition | undefined {
    return this.added.at(Math.random() < 0.5 ? -1 : -1 - Math.floor(Math.random() * RECENT));
  }

  /**
   * Requests a new topic or partition, and offers it to the producers without waiting for the response. Returns undefined while
   * the previous request is under way. Without `brokers` the controller places the replicas.
   */
  grow(brokers?: readonly number[]): TopicPartition | undefined {
    if (this.#creating !== undefined) return undefined;
    const isTopic = this.added.length % 2 === 0;
    const added = isTopic
      ? { topic: `${this.prefix}data${this.added.length + 1}`, partition: 0 }
      : { topic: this.firstData, partition: this.#dataPartitions++ };
    if (isTopic) this.names.push(added.topic);
    this.added.push(added);
    const first = Math.floor(Math.random() * (brokers?.length ?? 0));
    const replicas = brokers && [...brokers, ...brokers].slice(first, first + REPLICAS);
    this.#creating = until(`${partitionName(added)} is created`, () => this.#request(added, replicas))
      .then(() => this.#log.note(`created ${partitionName(added)}`))
      .catch((error) => {
        this.#failure ??= error;
      })
      .finally(() => {
        this.#creating = undefined;
      });
    return added;
  }

  /** Resolves when all requested partitions exist. */
  async settle(): Promise<void> {
    await this.#creating;
    if (this.#failure !== undefined) throw this.#failure;
  }

  async #request({ topic, partition }: TopicPartition, replicas: readonly number[] | undefined): Promise<true> {
    const { admin } = this.#client;
    const placement = replicas && { assignment: [replicas] };
    try {
      if (partition > 0) await admin.createPartitions(topic, partition + 1, placement);
      else await admin.createTopic({ name: topic, ...(placement ?? { partitions: 1 }) });
    } catch (error) {
      if (!EXISTS_ALREADY.includes((error as MoldauError).error)) throw error;
    }
    return true;
  }
}
