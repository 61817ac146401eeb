import { Errors, type Ports, runAfter, sleep, type TopicId } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { CoordinatorLink } from '../group/coordinator-link.ts';
import { KafkaConnection } from '../kafka-connection.ts';

export interface QueuePartition {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: number;
}

/** Longer than a broker waits for the coordinator. */
const TIMEOUT_MS = 7000;
export const RETRY_MS = 200;

/** Kafka requests with a timeout, to any broker or to the coordinator of one group. */
export class QueueClient {
  readonly ports: Ports;
  readonly brokers: readonly string[];
  readonly groupId: string;
  readonly #link: CoordinatorLink;

  constructor(ports: Ports, brokers: readonly string[], groupId: string) {
    this.ports = ports;
    this.brokers = brokers;
    this.groupId = groupId;
    this.#link = new CoordinatorLink(ports, { brokers, group: groupId });
  }

  /** Resolves to undefined if the connection breaks, or is closed because no response came. */
  send<Name extends ApiName>(
    connection: KafkaConnection,
    name: Name,
    request: RequestInputOf<Name>,
  ): Promise<ResponseOf<Name> | undefined> {
    return this.#within(connection, connection.request(name, request));
  }

  /** Repeats a request at random brokers until `accepts` is true for a response. */
  async untilAccepted<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    accepts: (response: ResponseOf<Name>) => boolean,
  ): Promise<ResponseOf<Name>> {
    for (; ; await sleep(this.ports, RETRY_MS)) {
      const connection = new KafkaConnection(this.ports, this.brokers[this.ports.random.integer(this.brokers.length)]!);
      const response = await this.send(connection, name, request);
      connection.close();
      if (response !== undefined && accepts(response)) return response;
    }
  }

  /** Makes one attempt, and looks for the coordinator again if `errorOf` says that it has moved. */
  async toCoordinator<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    errorOf: (response: ResponseOf<Name>) => number,
  ): Promise<ResponseOf<Name> | undefined> {
    const response = await this.#within(this.#link, this.#link.send(name, request));
    if (response !== undefined) this.#link.handleErrorCode(errorOf(response));
    return response;
  }

  /** The partitions of these topics that a broker believes it leads. It may be wrong. */
  async ledBy(connection: KafkaConnection, broker: string, names: readonly string[]): Promise<QueuePartition[]> {
    const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
    const { brokers = [], topics = [] } = (await this.send(connection, 'metadata', request)) ?? {};
    const id = brokers.find(({ host, port }) => `${host}:${port}` === broker)?.nodeId;
    return topics.flatMap(({ name, topicId, partitions }) =>
      partitions
        .filter(({ leaderId, errorCode }) => leaderId === id && errorCode === Errors.NONE)
        .map(({ partitionIndex: partition }) => ({ topic: name!, topicId, partition })),
    );
  }

  async #within<Result>(closable: { close(): void }, response: Promise<Result>): Promise<Result> {
    const timer = runAfter(this.ports, TIMEOUT_MS, () => closable.close());
    const result = await response;
    timer.cancel();
    return result;
  }
}
