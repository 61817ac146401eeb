import { type Ports, runAfter, type TopicId, uuidFromBytes } from '@moldau/core';
import { type CallOptions, call, type Method, type messages, methods, type Sendable } from '@moldau/rpc';

export interface SimulatedTopic {
  readonly name: string;
  readonly id: TopicId;
  readonly partitions: number;
}

const CALL_MS = 2000;
const RETRY_MS = 100;

/**
 * A minimal client for the simulated workloads. It sends requests to random brokers, finds leaders and retries forever.
 */
export class ClusterClient {
  readonly ports: Ports;
  readonly #brokers: readonly string[];

  constructor(ports: Ports, brokers: readonly string[]) {
    this.ports = ports;
    this.#brokers = brokers;
  }

  after(ms: number, run: () => void): void {
    runAfter(this.ports, ms, run);
  }

  /** Sends the request to random brokers until `accepts` is true for a response. */
  send<Request, Response>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    accepts: (response: Response) => boolean,
    done: (response: Response) => void,
  ): void {
    const { transport, clock, timers, random } = this.ports;
    const options: CallOptions = { timeoutMs: CALL_MS, clock, timers };
    const broker = this.#brokers[random.integer(this.#brokers.length)]!;
    call(transport, broker, method, request, options, (_error, response) => {
      if (response !== undefined && accepts(response)) done(response);
      else this.after(RETRY_MS, () => this.send(method, request, accepts, done));
    });
  }

  /** Passes the address of the partition's leader to `done` as soon as a broker reports one. */
  findLeader(topic: SimulatedTopic, partition: number, done: (address: string) => void): void {
    const request = { topics: [topic.name], topicIds: [], allTopics: false, createMissing: false, internal: false };
    let address: string | undefined;
    const findIn = (response: messages.client.MetadataResponse) => {
      const found = response.topics.find(({ id }) => uuidFromBytes(id) === topic.id);
      const leader = found?.partitions.find((each) => each.partition === partition)?.leader;
      const broker = response.brokers.find(({ id }) => id === leader);
      address = broker && `${broker.host}:${broker.port}`;
      return address !== undefined;
    };
    this.send(methods.Admin.Metadata, request, findIn, () => done(address!));
  }
}
