import { type Hold, type MessageStream, MoldauError } from '@moldau/core';
import {
  type ApiName,
  apis,
  completed,
  type RequestInputOf,
  type RequestOf,
  type ResponseInputOf,
  type ResponseOf,
  wideNumber,
} from '@moldau/kafka-protocol';
import type { RequestGate } from '../requests/request-gate.ts';
import { RequestLine } from '../requests/request-line.ts';
import type { Requester } from '../requests/requester.ts';

/** One stream of a client that speaks gRPC. What fails on it breaks it, and costs nobody else anything. */
export class GrpcClient {
  /** A stream may say more of its client than a connection does. */
  by: Requester;
  readonly #gate: RequestGate;
  readonly #stream: MessageStream;
  readonly #line: RequestLine;
  readonly #inWork = new Set<{ cancel(): void }>();
  #ended = false;
  #isNew = true;

  constructor(gate: RequestGate, stream: MessageStream, by: Requester) {
    this.by = by;
    this.#gate = gate;
    this.#stream = stream;
    this.#line = new RequestLine(gate.turns, stream, () => this.#inWork.size);
  }

  get requests(): number {
    return this.#line.requests;
  }

  /** From now on the client counts under this id, for quotas too. */
  named(name: { readonly id: string } | undefined): void {
    if (name !== undefined && name.id !== this.by.clientId) this.by = { ...this.by, clientId: name.id };
  }

  /** Does what a message asks for when it is this client's turn. */
  take(work: () => void): void {
    if (this.#isNew) this.#gate.quotas.welcome(this.by, this.#line);
    this.#isNew = false;
    this.#line.add(() => this.#guard(work));
    this.#line.work();
  }

  /**
   * For administration: the request's missing fields are filled in, and so are the answer's. Numbers are wider in gRPC than
   * in some of Kafka's fields, so one that does not fit is refused here.
   */
  ask<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    reply: (response: ResponseOf<Name>) => void,
  ): void {
    const api = apis[name];
    const wide = wideNumber(api.request.fields, request);
    if (wide !== undefined) throw new MoldauError('INVALID_REQUEST', wide);
    const whole = completed(api.request.fields, request) as unknown as RequestOf<Name>;
    this.pass(name, whole, (response) => {
      reply(completed(api.response.fields, response) as unknown as ResponseOf<Name>);
    });
  }

  /** For the data path: nothing is copied or filled in. */
  pass<Name extends ApiName>(
    name: Name,
    request: RequestOf<Name>,
    reply: (response: ResponseInputOf<Name>) => void,
    frame?: Hold,
  ): void {
    const { takesRegions = false } = this.#stream;
    const asked = {
      name,
      version: apis[name].versions.max,
      request,
      by: this.by,
      line: this.#line,
      frame,
      takesRegions,
    };
    const work = this.#gate.handle(asked, (error, response) => {
      this.#inWork.delete(work);
      if (error === undefined) this.#guard(() => reply(response!));
      else this.break(error.message);
    });
    this.#inWork.add(work);
  }

  /** An answer has left, or there is none. `taken`: the client reads on. */
  answered(taken: boolean): void {
    this.#line.answered(taken);
    this.#endWhenDone();
  }

  drained(): void {
    this.#line.drained();
  }

  /** The client asks nothing more. */
  ended(): void {
    this.#ended = true;
    this.#endWhenDone();
  }

  closed(): void {
    this.#line.close();
    for (const work of this.#inWork) work.cancel();
  }

  /** Without a reason the client should just try again. */
  break(reason?: string): void {
    this.#stream.cancel(reason);
  }

  #endWhenDone(): void {
    if (this.#ended && this.#inWork.size === 0 && this.#line.isEmpty) this.#stream.end();
  }

  #guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.break(this.#gate.explained(error, 'translating from or to gRPC for a request', this.by).message);
    }
  }
}
