import { type Hold, type MessageStream, MoldauError } from '@moldau/core';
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
import type { RequestPipeline } from '../requests/request-pipeline.ts';
import { RequestQueue } from '../requests/request-queue.ts';
import type { Requester } from '../requests/requester.ts';

/** One stream of a client that speaks gRPC. What fails on it breaks it, and costs nobody else anything. */
export class GrpcClient {
  /** A stream may say more of its client than a connection does. */
  requester: Requester;
  readonly #pipeline: RequestPipeline;
  readonly #stream: MessageStream;
  readonly #queue: RequestQueue;
  readonly #inFlight = new Set<{ cancel(): void }>();
  #ended = false;
  #isNew = true;

  constructor(pipeline: RequestPipeline, stream: MessageStream, requester: Requester) {
    this.requester = requester;
    this.#pipeline = pipeline;
    this.#stream = stream;
    this.#queue = new RequestQueue(pipeline.requestScheduler, stream, () => this.#inFlight.size);
  }

  get requests(): number {
    return this.#queue.requests;
  }

  /** From now on the client counts under this id, for quotas too. */
  setClientId(name: { readonly id: string } | undefined): void {
    if (name !== undefined && name.id !== this.requester.clientId)
      this.requester = { ...this.requester, clientId: name.id };
  }

  /** Does what a message asks for when it is this client's turn. */
  enqueue(work: () => void): void {
    if (this.#isNew) this.#pipeline.quotas.throttleNewStream(this.requester, this.#queue);
    this.#isNew = false;
    this.#queue.add(() => this.#abortOnError(work));
    this.#queue.work();
  }

  /**
   * For administration: the request's missing fields are filled in, and so are the answer's. Numbers are wider in gRPC than
   * in some of Kafka's fields, so one that does not fit is refused here.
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

  /** For the data path: nothing is copied or filled in. */
  callDirect<Name extends ApiName>(
    name: Name,
    request: RequestOf<Name>,
    reply: (response: ResponseInputOf<Name>) => void,
    frame?: Hold,
  ): void {
    const { takesRegions = false } = this.#stream;
    const incoming = {
      name,
      version: apis[name].versions.max,
      request,
      requester: this.requester,
      queue: this.#queue,
      frame,
      takesRegions,
    };
    const work = this.#pipeline.handle(incoming, (error, response) => {
      this.#inFlight.delete(work);
      if (error === undefined) this.#abortOnError(() => reply(response!));
      else this.abort(error.message);
    });
    this.#inFlight.add(work);
  }

  /** An answer has left, or there is none. `taken`: the client reads on. */
  responseSent(isWritable: boolean): void {
    this.#queue.responseSent(isWritable);
    this.#endWhenDone();
  }

  drained(): void {
    this.#queue.drained();
  }

  /** The client asks nothing more. */
  ended(): void {
    this.#ended = true;
    this.#endWhenDone();
  }

  closed(): void {
    this.#queue.close();
    for (const work of this.#inFlight) work.cancel();
  }

  /** Without a reason the client should just try again. */
  abort(reason?: string): void {
    this.#stream.cancel(reason);
  }

  #endWhenDone(): void {
    if (this.#ended && this.#inFlight.size === 0 && this.#queue.isEmpty) this.#stream.end();
  }

  #abortOnError(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.abort(
        this.#pipeline.reportError(error, 'translating from or to gRPC for a request', this.requester).message,
      );
    }
  }
}
