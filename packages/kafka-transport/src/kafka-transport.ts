import { type MessageStream, within } from '@moldau/core';
import type { KafkaClientPorts } from '@moldau/kafka-client';
import { type Method, methods, type TypedHandler, type TypedStream, type TypedTransport } from '@moldau/rpc';
import { BrokerCalls } from './broker-calls.ts';
import { ConnectionPool, type Use } from './connection-pool.ts';
import { FetchStream } from './fetch-stream.ts';
import { MemberStream } from './group/member-stream.ts';
import { Members } from './group/members.ts';
import { KnownTopics } from './known-topics.ts';
import { LocalStream, StreamFailure, type StreamServer } from './local-stream.ts';
import { missingFeature } from './missing-features.ts';
import { ProduceStream } from './produce-stream.ts';
import type { KafkaTransportOptions, TransportParts } from './transport-parts.ts';
import { type Serve, unaryMethods } from './unary-methods.ts';

const { Admin, Data, Groups, Membership } = methods;
/** A call that has no connection after this long may try another broker. The setup continues for the next call. */
const FAILOVER_MS = 2000;
/** The calls that do not use a `shared` connection. The exclusive ones wait at the broker for the controller. */
const uses: Readonly<Record<string, Use>> = {
  [Admin.Metadata.path]: 'lookup',
  [Admin.ListOffsets.path]: 'lookup',
  [Groups.FindCoordinators.path]: 'lookup',
  [Admin.CreateTopics.path]: 'exclusive',
  [Admin.DeleteTopics.path]: 'exclusive',
  [Admin.CreatePartitions.path]: 'exclusive',
};

/** Serves the SDK's methods in this process, by sending Kafka requests to the broker that each stream names. */
export class KafkaTransport implements TypedTransport {
  readonly #parts: TransportParts;
  readonly #members: Members;
  readonly #unary: ReturnType<typeof unaryMethods>;

  constructor(ports: KafkaClientPorts, options: KafkaTransportOptions) {
    const pool = new ConnectionPool(ports, options);
    this.#parts = { ports, options, pool, topics: new KnownTopics(pool) };
    this.#members = new Members(this.#parts);
    this.#unary = unaryMethods(this.#members);
  }

  open(): MessageStream {
    throw new TypeError('the Kafka transport serves only typed streams');
  }

  openTyped<Request, Response>(
    address: string,
    method: Method<Request, Response>,
    handler: TypedHandler<Response>,
  ): TypedStream<Request> {
    let server: StreamServer<Request> | undefined;
    const stream = new LocalStream(this.#parts.ports, handler, () => server?.closed());
    server = this.#serve(address, method, stream);
    if (server === undefined) stream.close(missingFeature(method.path));
    return {
      send: (request) => !stream.isOpen || server!.message(request as Request),
      end: () => void (stream.isOpen && server!.ended()),
      cancel: () => stream.close({ kind: 'cancelled' }),
      pause() {},
      resume() {},
    };
  }

  /** Returns the id at the coordinator of a member of this client, or undefined if it must not commit in a transaction. */
  async idForTransaction(group: string, memberId: string): Promise<string | undefined> {
    return await this.#members.get(group, memberId)?.idForTransaction();
  }

  /** Like `idForTransaction`, but it never fences the member. It is undefined while a classic group rebalances. */
  idAtCoordinator(group: string, memberId: string): string | undefined {
    return this.#members.get(group, memberId)?.committerId;
  }

  /** Connects to each bootstrap server, so that `onFault` reports one that belongs to another cluster. */
  async checkBootstrapServers(): Promise<void> {
    const { pool, options } = this.#parts;
    await pool.queryAll(options.settings.bootstrapServers, async () => {});
  }

  /** Breaks all streams. Later ones end as `unreachable`. */
  close(): void {
    this.#parts.pool.close();
  }

  #serve<Request, Response>(
    address: string,
    method: Method<Request, Response>,
    stream: LocalStream<Response>,
  ): StreamServer<Request> | undefined {
    // The path determines the types of the messages.
    const [parts, own] = [this.#parts, stream as never];
    if (method.path === Data.Produce.path) return new ProduceStream(parts, address, own) as never;
    if (method.path === Data.Fetch.path) return new FetchStream(parts, address, own) as never;
    if (method.path === Membership.Member.path) return new MemberStream(parts, this.#members, address, own) as never;
    const serve = this.#unary.get(method.path) as Serve<Request, Response> | undefined;
    if (serve === undefined) return undefined;
    const message = (request: Request) => {
      this.#call(address, method, serve, request, stream).then((response) => {
        stream.send(response);
        stream.close({ kind: 'ok' });
      }, stream.fail);
      return true;
    };
    return { message, ended() {}, closed() {} };
  }

  /** Both messages pass through their codec, so that they are exactly what gRPC would deliver. */
  async #call<Request, Response>(
    address: string,
    { path, request: requests, response: responses }: Method<Request, Response>,
    serve: Serve<Request, Response>,
    given: Request,
    stream: LocalStream<Response>,
  ): Promise<Response> {
    const request = requests.decode(requests.encode(given as never));
    const lease = this.#parts.pool.lease(address, uses[path] ?? 'shared');
    try {
      const connection = await within(this.#parts.ports, FAILOVER_MS, lease.connection);
      const message = `no connection to ${address} within ${FAILOVER_MS} ms`;
      if (connection === undefined) throw new StreamFailure({ kind: 'unreachable', message, isResolving: true });
      const broker = new BrokerCalls(this.#parts, connection, () => stream.isOpen);
      return responses.decode(responses.encode(await serve(request, broker)));
    } finally {
      lease.release();
    }
  }
}
