import { readdirSync } from 'node:fs';
import { Errors } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { KafkaConversation } from '../../kit/kafka-conversation.ts';
import { until } from '../../kit/until.ts';
import type { Settings, System } from './system.ts';

export interface Topic {
  readonly name: string;
  readonly partitions: number;
}

/** The newest in which both systems take the names of topics. */
const VERSIONS = { metadata: 12, createTopics: 7, deleteTopics: 5, describeQuorum: 1, produce: 11, fetch: 12 } as const;
const TIMEOUT_MS = 30_000;
/** Apache Kafka takes minutes for some things that it does with thousands of partitions. */
const PATIENCE_MS = 300_000;

/**
 * Speaks Kafka's protocol to either system, and has no timers of its own that would blur a time that it measures.
 * It asks again while nodes are away.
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
      const { errorCode, errorMessage } = (await this.ask('createTopics', { topics, timeoutMs: TIMEOUT_MS }))
        .topics[0]!;
      if (errorCode === Errors.NONE || errorCode === Errors.TOPIC_ALREADY_EXISTS) return true;
      throw new Error(errorMessage ?? `error ${errorCode}`);
    });
  }

  /** Resolves when its files are gone, so that their removal meets no later run. */
  async deleteTopic(name: string): Promise<void> {
    await this.ask('deleteTopics', { topicNames: [name], timeoutMs: TIMEOUT_MS });
    const hasFiles = (directory: string) => readdirSync(directory).some((entry) => entry.startsWith(`${name}-`));
    await until(`the files of ${name} are gone`, () => !this.#system.directories.some(hasFiles));
  }

  /** By partition; -1 where there is none. Rejects while the topic is unknown. */
  async leaders({ name, partitions }: Topic): Promise<number[]> {
    const { topics } = await this.ask('metadata', { topics: [{ name }], allowAutoTopicCreation: false });
    if (topics[0]?.partitions.length !== partitions) throw new Error(`${name}: error ${topics[0]?.errorCode}`);
    return topics[0].partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex).map(({ leaderId }) => leaderId);
  }

  activeController(): Promise<number> {
    const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
    return until('a controller is active', async () => {
      const quorum = (await this.ask('describeQuorum', { topics })).topics[0]?.partitions[0];
      return quorum?.errorCode === Errors.NONE && quorum.leaderId > 0 && quorum.leaderId;
    });
  }

  /** Resolves when each node says that all are there and all replicas in sync. */
  async untilWhole(): Promise<void> {
    for (let id = 1; id <= this.#ports.length; id++)
      await until(
        `node ${id} sees a whole cluster`,
        async () => {
          const { brokers, topics } = await this.ask('metadata', { topics: null, allowAutoTopicCreation: false }, id);
          const partitions = topics.flatMap((topic) => topic.partitions);
          const inSync = partitions.every(({ isrNodes, replicaNodes }) => isrNodes.length === replicaNodes.length);
          return brokers.length === this.#ports.length && inSync;
        },
        PATIENCE_MS,
        250,
      );
  }

  /** Looks often where that costs the nodes little, and less often the more partitions it takes to look. */
  until(what: string, partitions: number, condition: () => Promise<boolean>): Promise<unknown> {
    return until(what, condition, PATIENCE_MS, 10 + partitions / 10);
  }

  /** One request on a connection of its own, to the node `id` or else to the first that takes it. */
  async ask<Name extends ApiName & keyof typeof VERSIONS>(
    name: Name,
    request: RequestInputOf<Name>,
    id?: number,
  ): Promise<ResponseOf<Name>> {
    for (const port of id === undefined ? this.#ports : [this.#ports[id - 1]!]) {
      const conversation = await KafkaConversation.open(port, this.#system.authority).catch(() => undefined);
      if (conversation !== undefined)
        return await conversation.request(name, request, VERSIONS[name]).finally(() => conversation.close());
    }
    throw new Error(`${id === undefined ? 'no node is' : `node ${id} is not`} there`);
  }
}
