import { MoldauError, runAfter, type StreamEnd, type TimePorts } from '@moldau/core';
import { KafkaClientError } from '@moldau/kafka-client';
import type { TypedHandler } from '@moldau/rpc';

/** Ends the stream whose request has thrown it. */
export class StreamFailure extends Error {
  override readonly name = 'StreamFailure';
  readonly end: StreamEnd;

  constructor(end: StreamEnd) {
    super('message' in end ? end.message : end.kind);
    this.end = end;
  }
}

/** Serves the requests of one stream. */
export interface StreamServer<Request> {
  /** Returns false if the SDK should wait for `drained`. */
  message(request: Request): boolean;
  /** The SDK sends no further requests. */
  ended(): void;
  closed(): void;
}

/** The transport's end of a stream of the SDK. */
export class LocalStream<Response> {
  readonly #ports: TimePorts;
  readonly #handler: TypedHandler<Response>;
  readonly #onClosed: () => void;
  #isOpen = true;

  constructor(ports: TimePorts, handler: TypedHandler<Response>, onClosed: () => void) {
    this.#ports = ports;
    this.#handler = handler;
    this.#onClosed = onClosed;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Calls the SDK at once, so it must not be called from a method of `StreamServer`. */
  send(response: Response): void {
    if (this.#isOpen) this.#handler.message(response);
  }

  drained(): void {
    if (this.#isOpen) this.#handler.drained?.();
  }

  close(end: StreamEnd): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#onClosed();
    runAfter(this.#ports, 0, () => this.#handler.closed(end));
  }

  /** Ends the stream after a request has failed. The broker may have processed it, unless the setup has failed. */
  readonly fail = (error: unknown): void => this.close(endOf(error));
}

function endOf(error: unknown): StreamEnd {
  if (error instanceof StreamFailure) return error.end;
  const { message } = error as Error;
  const hint = 'use Apache Kafka 3.9 or later';
  if (error instanceof KafkaClientError)
    return error.kind === 'unsupported' ? { kind: 'unimplemented', message, hint } : { kind: 'unavailable', message };
  if (!(error instanceof MoldauError)) return { kind: 'failed', message };
  const { what } = error.parts();
  return error.error === 'UNSUPPORTED_VERSION'
    ? { kind: 'unimplemented', message: what, hint }
    : { kind: 'failed', message: what, hint: 'correct the arguments of the call' };
}
