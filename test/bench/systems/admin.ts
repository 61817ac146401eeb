import { readdirSync } from 'node:fs';
import { Errors } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import type { Settings, System } from '../../kit/clusters/system.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { until } from '../../kit/until.ts';

export interface Topic {
  readonly name: string;
  readonly partitions: number;
}

/** The newest API versions in which both systems accept topic names. */
const VERSIONS = {
  incrementalAlterConfigs: 1,
  metadata: 12,
  createTopics: 7,
  deleteTopics: 5,
  describeQuorum: 1,
  produce: 11,
  fetch: 12,
} as const;
/** The operation of IncrementalAlterConfigs that sets a value. */
const SET = 0;
const TIMEOUT_MS = 30_000;
/** Apache Kafka needs minutes for some operations on thousands of partitions. */
const WAIT_TIMEOUT_MS = 300_000;

/**
 * A Kafka protocol client for both systems. It has no background timers that would distort a measurement, and it
 * retries while nodes are down.
 */
export class Admin {
  readonly #system: System;
  readonly #ports: readonly number[];

  constructor(system: System) {
    this.#system = system;
    this.#ports = system.bootstrap.split(',').map((address) => Number(address.split(':')[1]));
  }

  /** Resolves when the controller has accepted it. */
  async createTopic(
    { name, partitions }: Topic,
    settings: Settings = {},
    replicas = this.#ports.length,
  ): Promise<void> {
    const configs = Object.entries(settings).map(([name, value]) => ({ name, value: String(value) }));
    const topics = [{ name, numPartitions: partitions, replicationFactor: replicas, assignments: [], configs }];
    await this.until(`${name} is created`, partitions, async () => {
      const { errorCode, errorMessage } = (await this.request('createTopics', { topics, timeoutMs: TIMEOUT_MS }))
        .topics[0]!;
      if (errorCode === Errors.NONE || errorCode === Errors.TOPIC_ALREADY_EXISTS) return true;
      throw new Error(errorMessage ?? `error ${errorCode}`);
    });
  }

  /** Resolves when the topic's files are gone, so that their removal does not affect a later run. */
  async deleteTopic(name: string): Promise<void> {
    await this.request('deleteTopics', { topicNames: [name], timeoutMs: TIMEOUT_MS });
    const hasFiles = (directory: string) => readdirSync(directory).some((entry) => entry.startsWith(`${name}-`));
    await until(`the files of ${name} are gone`, () => !this.#system.directories.some(hasFiles));
  }

  /** Changes a setting of a topic, or without a topic that of all brokers. */
  async configure(name: string, value: string | number, topic?: string): Promise<void> {
    const resourceType = topic === undefined ? ResourceType.BROKER : ResourceType.TOPIC;
    const configs = [{ name, configOperation: SET, value: String(value) }];
    const resources = [{ resourceType, resourceName: topic ?? '', configs }];
    const { responses } = await this.request('incrementalAlterConfigs', { resources, validateOnly: false });
    const { errorCode, errorMessage } = responses[0]!;
    if (errorCode !== Errors.NONE) throw new Error(`cannot change ${name}: ${errorMessage ?? `error ${errorCode}`}`);
  }

  /** Returns the leader of each partition, or -1 if it has none. Rejects while the topic is unknown. */
  async leaders({ name, partitions }: Topic): Promise<number[]> {
    const { topics } = await this.request('metadata', { topics: [{ name }], allowAutoTopicCreation: false });
    if (topics[0]?.partitions.length !== partitions) throw new Error(`${name}: error ${topics[0]?.errorCode}`);
    return topics[0].partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex).map(({ leaderId }) => leaderId);
  }

  activeController(): Promise<number> {
    const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
    return until('a controller is active', async () => {
      const quorum = (await this.request('describeQuorum', { topics })).topics[0]?.partitions[0];
      return quorum?.errorCode === Errors.NONE && quorum.leaderId > 0 && quorum.leaderId;
    });
  }

  /** Resolves when every node reports all brokers and full ISRs. */
  async untilHealthy(): Promise<void> {
    for (let id = 1; id <= this.#ports.length; id++)
      await until(
        `node ${id} reports all brokers and full ISRs`,
        async () => {
          const { brokers, topics } = await this.request(
            'metadata',
            { topics: null, allowAutoTopicCreation: false },
            id,
          );
          const partitions = topics.flatMap((topic) => topic.partitions);
          const inSync = partitions.every(({ isrNodes, replicaNodes }) => isrNodes.length === replicaNodes.length);
          return brokers.length === this.#ports.length && inSync;
        },
        WAIT_TIMEOUT_MS,
        250,
      );
  }

  /** Polls `condition`. The interval grows with the number of partitions, which makes each poll more expensive. */
  until(what: string, partitions: number, condition: () => Promise<boolean>): Promise<unknown> {
    return until(what, condition, WAIT_TIMEOUT_MS, 10 + partitions / 10);
  }

  /** Sends one request on a new connection, to node `id` or else to the first node that accepts the connection. */
  async request<Name extends ApiName & keyof typeof VERSIONS>(
    name: Name,
    request: RequestInputOf<Name>,
    id?: number,
  ): Promise<ResponseOf<Name>> {
    for (const port of id === undefined ? this.#ports : [this.#ports[id - 1]!]) {
      const conversation = await KafkaConversation.open(port, { authority: this.#system.authority }).catch(
        () => undefined,
      );
      if (conversation !== undefined)
        return await conversation.request(name, request, VERSIONS[name]).finally(() => conversation.close());
    }
    throw new Error(`${id === undefined ? 'no node is' : `node ${id} is not`} reachable`);
  }
}
