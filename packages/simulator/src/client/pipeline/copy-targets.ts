import { type Admin, Cluster, type TopicPartition } from '@moldau/client';
import { MoldauError, type Ports, sleep } from '@moldau/core';
import { NO_ROLLING, OUTPUT_TOPIC } from './pipeline-names.ts';

export interface CopyTargetOptions {
  readonly brokers: readonly string[];
  /** Returns the broker ids for the replicas of a new partition. */
  chooseReplicas(): number[];
}

/** The minimum time between two new partitions. */
const INTERVAL_MS = 9000;
const TARGETS_MAX = 4;
const REQUEST_MS = 3000;
const RETRY_MS = 200;
/** A retry gets these errors when the response to an earlier attempt was lost. */
const ALREADY_CREATED: readonly string[] = ['TOPIC_ALREADY_EXISTS', 'INVALID_PARTITIONS'];

/**
 * Creates topics and partitions during the run. Transactions write copies of their output to them, starting before the
 * creation is confirmed.
 */
export class CopyTargets {
  /** The partitions whose creation was confirmed. */
  readonly created: TopicPartition[] = [];
  readonly #ports: Ports;
  readonly #chooseReplicas: () => number[];
  readonly #admin: Admin;
  #pending: TopicPartition | undefined;
  #nextAt: number;

  constructor(ports: Ports, { brokers, chooseReplicas }: CopyTargetOptions) {
    this.#ports = ports;
    this.#chooseReplicas = chooseReplicas;
    this.#admin = new Cluster({ bootstrap: brokers, defaultApiTimeoutMs: REQUEST_MS }, ports).admin;
    this.#nextAt = ports.clock.now() + ports.random.next() * 2 * INTERVAL_MS;
  }

  /** The partition whose creation is not confirmed yet, if there is one. */
  get pending(): TopicPartition | undefined {
    return this.#pending;
  }

  /**
   * If a new topic or partition is due, starts creating it and returns the partition without waiting for the result.
   */
  createIfDue(): TopicPartition | undefined {
    const { clock, random } = this.#ports;
    if (this.#pending !== undefined || this.created.length === TARGETS_MAX || clock.now() < this.#nextAt)
      return undefined;
    const last = this.created.at(-1);
    this.#pending =
      last !== undefined && random.integer(2) === 0
        ? { topic: last.topic, partition: last.partition + 1 }
        : { topic: `${OUTPUT_TOPIC}.${this.created.length + 1}`, partition: 0 };
    this.#nextAt = clock.now() + INTERVAL_MS * (1 + random.next() / 2);
    void this.#create(this.#pending);
    return this.#pending;
  }

  async #create(target: TopicPartition): Promise<void> {
    while (!(await this.#tryCreate(target))) await sleep(this.#ports, RETRY_MS);
    this.created.push(target);
    this.#pending = undefined;
  }

  async #tryCreate({ topic, partition }: TopicPartition): Promise<boolean> {
    const replicas = this.#chooseReplicas();
    const configs = { ...NO_ROLLING, 'min.insync.replicas': String(replicas.length - 1) };
    try {
      if (partition > 0) await this.#admin.createPartitions(topic, partition + 1, { assignment: [replicas] });
      else await this.#admin.createTopic({ name: topic, assignment: [replicas], configs });
      return true;
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      return ALREADY_CREATED.includes(error.error);
    }
  }
}
