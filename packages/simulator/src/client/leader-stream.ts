import { runAfter, type Timer } from '@moldau/core';
import { type Method, openStream, type Sendable, type TypedStream } from '@moldau/rpc';
import type { ClusterClient, SimulatedTopic } from './cluster-client.ts';

/** A stream to the current leader of a partition, with one request in flight at a time. */
export class LeaderStream<Request, Response> {
  readonly #client: ClusterClient;
  readonly #method: Method<Request, Response>;
  readonly #topic: SimulatedTopic;
  readonly #partition: number;
  #stream: TypedStream<Request> | undefined;
  #waiting: ((response: Response | undefined) => void) | undefined;
  #timer: Timer | undefined;

  constructor(client: ClusterClient, method: Method<Request, Response>, topic: SimulatedTopic, partition: number) {
    this.#client = client;
    this.#method = method;
    this.#topic = topic;
    this.#partition = partition;
  }

  /**
   * Calls `done` with the response, or with undefined after a timeout or disconnect, when the outcome is unknown.
   */
  send(request: Sendable<Request>, timeoutMs: number, done: (response: Response | undefined) => void): void {
    if (this.#stream === undefined) {
      this.#client.findLeader(this.#topic, this.#partition, (address) => {
        this.#stream = this.#open(address);
        this.send(request, timeoutMs, done);
      });
      return;
    }
    this.#waiting = done;
    this.#timer = runAfter(this.#client.ports, timeoutMs, () => this.leave());
    this.#stream.send(request);
  }

  /** Disconnects from this broker. The next request looks up the leader again. */
  leave(): void {
    const stream = this.#stream;
    this.#stream = undefined;
    stream?.cancel();
    this.#complete(undefined);
  }

  #open(address: string): TypedStream<Request> {
    const stream = openStream(this.#client.ports.transport, address, this.#method, 'data', {
      message: (response) => {
        if (stream === this.#stream) this.#complete(response);
      },
      closed: () => {
        if (stream === this.#stream) this.leave();
      },
    });
    return stream;
  }

  #complete(response: Response | undefined): void {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    this.#timer?.cancel();
    waiting?.(response);
  }
}
