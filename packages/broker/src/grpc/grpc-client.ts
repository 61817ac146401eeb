import {
  type Hold,
  type MessageStream,
  MoldauError,
  ResponseAccount,
  releaseAll,
  uuidFromBytes,
  ZERO_UUID,
} from '@moldau/core';
import {
  type ApiName,
  apis,
  completed,
  findOutOfRange,
  type RequestInputOf,
  type RequestOf,
  type ResponseInputOf,
  type ResponseOf,
} from '@moldau/kafka-protocol';
import type { RequestMemory, RequestPipeline } from '../requests/request-pipeline.ts';
import { RequestQueue } from '../requests/request-queue.ts';
import type { Requester } from '../requests/requester.ts';

/** One gRPC stream of a client. An error aborts this stream and affects no other. */
export class GrpcClient {
  /** The client at the other end. The object is replaced when a message adds details, such as the client id. */
  requester: Requester;
  /** Counts the records that this stream has not sent yet. */
  readonly responses: ResponseAccount;
  readonly #pipeline: RequestPipeline;
  readonly #stream: MessageStream;
  readonly #queue: RequestQueue;
  readonly #inFlight = new Set<{ cancel(): void }>();
  #ended = false;
  #isNew = true;
  #isWritable = true;

  constructor(pipeline: RequestPipeline, stream: MessageStream, requester: Requester) {
    this.requester = requester;
    this.#pipeline = pipeline;
    this.#stream = stream;
    this.#queue = new RequestQueue(pipeline.requestScheduler, stream, () => this.#inFlight.size);
    this.responses = new ResponseAccount(pipeline.memory.responses, (reason) => {
      pipeline.logEviction(reason, this.requester);
      stream.cancel();
    });
  }

  get requests(): number {
    return this.#queue.requests;
  }

  /** Sets the client id for later requests, including their quotas. */
  setClientId(name: { readonly id: string } | undefined): void {
    if (name !== undefined && name.id !== this.requester.clientId)
      this.requester = { ...this.requester, clientId: name.id };
  }

  /** Sets the id of the change that a unary call makes, if its request has one. */
  setRequestId(given: { readonly id: Uint8Array } | undefined): void {
    const requestId = given === undefined ? ZERO_UUID : uuidFromBytes(given.id);
    if (requestId !== ZERO_UUID) this.requester = { ...this.requester, requestId };
  }

  /** Queues the work for one message behind the earlier messages of this stream. */
  enqueue(work: () => void): void {
    if (this.#isNew) this.#pipeline.quotas.throttleNewStream(this.requester, this.#queue);
    this.#isNew = false;
    this.#queue.add(() => this.#abortOnError(work));
    this.#queue.work();
  }

  /** Runs work that no message has started, in this stream's turn. It waits while the client does not read. */
  continueWith(work: () => void): void {
    this.#queue.addContinuation(this.guard(work));
  }

  /** Wraps a callback, so that an exception aborts this stream instead of crashing the node. */
  guard<Args extends unknown[]>(work: (...args: Args) => void): (...args: Args) => void {
    return (...args) => this.#abortOnError(() => work(...args));
  }

  /** Applies the request quota to a stream whose messages call no Kafka API handler. Returns the throttle time. */
  meter(): number {
    return this.#pipeline.quotas.meterStream(this.requester, this.#queue);
  }

  /**
   * Calls a Kafka API handler, filling in the omitted fields of the request and the response. Throws INVALID_REQUEST if
   * a gRPC number does not fit its narrower Kafka field.
   */
  call<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    reply: (response: ResponseOf<Name>) => void,
  ): void {
    const api = apis[name];
    const wide = findOutOfRange(api.request.fields, request);
    if (wide !== undefined) throw new MoldauError('INVALID_REQUEST', wide);
    const filled = completed(api.request.fields, request) as unknown as RequestOf<Name>;
    this.callDirect(name, filled, (response) => {
      reply(completed(api.response.fields, response) as unknown as ResponseOf<Name>);
    });
  }

  /** Like `call`, but for the data path: nothing is copied or filled in. */
  callDirect<Name extends ApiName>(
    name: Name,
    request: RequestOf<Name>,
    reply: (response: ResponseInputOf<Name>) => void,
    { frame, bytes, reservation }: RequestMemory = {},
  ): void {
    const { takesRegions = false } = this.#stream;
    const outgoing = { holds: undefined as readonly Hold[] | undefined, chargedBytes: 0 };
    const incoming = {
      name,
      version: apis[name].versions.max,
      request,
      requester: this.requester,
      queue: this.#queue,
      frame,
      bytes,
      reservation,
      responses: this.responses,
      outgoing,
      takesRegions,
    };
    const work = this.#pipeline.handle(incoming, (error, response) => {
      this.#inFlight.delete(work);
      if (error === undefined) this.#abortOnError(() => reply(response!));
      else this.abort(error.message);
      if (outgoing.holds !== undefined) this.#releaseWhenSent(outgoing.holds);
    });
    this.#inFlight.add(work);
  }

  /** Called when a request is complete, with or without a response. `isWritable` is false under backpressure. */
  responseSent(isWritable: boolean): void {
    this.#isWritable &&= isWritable;
    if (this.#isWritable) this.responses.sent();
    this.#queue.responseSent(isWritable);
    this.#endWhenDone();
  }

  drained(): void {
    this.#isWritable = true;
    this.responses.sent();
    this.#queue.drained();
  }

  /** Called when the client has finished sending requests. */
  ended(): void {
    this.#ended = true;
    this.#endWhenDone();
  }

  closed(): void {
    this.#queue.close();
    this.responses.close();
    for (const work of this.#inFlight) work.cancel();
  }

  /** Cancels the stream. Without a reason, the client treats that as retriable. */
  abort(reason?: string): void {
    this.#stream.cancel(reason);
  }

  #releaseWhenSent(holds: readonly Hold[]): void {
    const stream = this.#stream;
    // A stream without `sendParts` has been given a copy of the records.
    if (stream.sendParts === undefined) releaseAll(holds);
    else stream.whenSent?.(() => releaseAll(holds));
  }

  #endWhenDone(): void {
    if (this.#ended && this.#inFlight.size === 0 && this.#queue.isEmpty) this.#stream.end();
  }

  #abortOnError(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.abort(this.#pipeline.reportError(error, 'translating a gRPC request or response', this.requester).message);
    }
  }
}
