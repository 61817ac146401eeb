import {
  type Clock,
  Errors,
  type MessageStream,
  MoldauError,
  runAfter,
  type StreamEnd,
  type Timer,
  type Timers,
} from '@moldau/core';
import { PendingStream } from '../lane/pending-stream.ts';
import { Session } from '../methods.ts';
import { openStream } from '../typed-stream.ts';

/** The client side of one SASL exchange. */
interface SaslAttempt {
  readonly mechanism: string;
  readonly first: Buffer;
  /**
   * Returns the response to a server token, or undefined once authenticated. Throws a MoldauError if the server cannot
   * be trusted.
   */
  next(token: Buffer): Buffer | undefined;
  /** Called when the exchange has failed in a way that a retry would not fix. */
  onRejected(why: string): void;
}

export interface SaslClientOptions {
  /**
   * Starts an exchange, or returns why this address has rejected the same credential before. If the promise rejects,
   * the waiting streams end as `unreachable`.
   */
  readonly attempt: (address: string) => Promise<SaslAttempt | { readonly rejected: string }>;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Opens a stream on one connection. `mapEnd` may replace the stream's end. */
export type OpenOnConnection = (method: string, mapEnd?: (end: StreamEnd) => StreamEnd) => MessageStream;

const AUTHENTICATION_TIMEOUT_MS = 10_000;
/** The fraction of its lifetime after which a session reauthenticates. */
const RENEWAL_SHARE = 0.8;
/**
 * No reauthentication is scheduled if it would be due sooner than this. Presenting the same token again yields an ever
 * shorter lifetime, which would otherwise cause a busy loop.
 */
const RENEWAL_PAUSE_MS = 200;

/** Authenticates one connection before its first stream, and again before its session expires. */
export class ConnectionAuthenticator {
  readonly #address: string;
  readonly #open: OpenOnConnection;
  readonly #options: SaslClientOptions;
  readonly #replace: () => void;
  readonly #waiting = new Map<PendingStream, string>();
  /** Identifies the current session. Reauthentication keeps it. */
  #session: object | undefined;
  /** Whether the connection has had a session, whose user it must keep. */
  #hasUser = false;
  /** Aborts the authentication in progress. */
  #abort: ((end: StreamEnd) => void) | undefined;
  #renewal: Timer | undefined;

  /** `replace` makes the owner open later streams on a new connection. */
  constructor(address: string, open: OpenOnConnection, options: SaslClientOptions, replace: () => void) {
    this.#address = address;
    this.#open = open;
    this.#options = options;
    this.#replace = replace;
  }

  open(method: string): MessageStream {
    if (this.#session !== undefined) return this.#openAuthenticated(method);
    const abandon = () =>
      this.#waiting.delete(stream) && runAfter(this.#options, 0, () => stream.close({ kind: 'cancelled' }));
    const stream: PendingStream = new PendingStream(abandon, this.#options);
    this.#waiting.set(stream, method);
    this.#authenticate();
    return stream;
  }

  /** Aborts the authentication in progress. The next stream starts another. */
  failWaiting(end: StreamEnd): void {
    this.#abort?.(end);
  }

  /** Stops reauthenticating. Streams that still wait for authentication end as `unreachable`. */
  close(message: string): void {
    this.#renewal?.cancel();
    const abort = this.#abort;
    if (abort !== undefined) runAfter(this.#options, 0, () => abort({ kind: 'unreachable', message }));
  }

  /**
   * Opens a stream under the current session. The node may have lost the session, because it expired or gRPC
   * reconnected. The stream then ends as `unavailable`, and the next one authenticates again.
   */
  #openAuthenticated(method: string): MessageStream {
    const session = this.#session;
    return this.#open(method, (end) => {
      if (end.kind !== 'failed' || end.refusal !== 'login') return end;
      if (this.#session === session) this.#session = undefined;
      return { kind: 'unavailable', message: end.message };
    });
  }

  #authenticate(): void {
    if (this.#abort !== undefined) return;
    this.#renewal?.cancel();
    let exchange: { cancel(): void } | undefined;
    const finish = (outcome: StreamEnd | number) => {
      if (this.#abort !== finish) return;
      this.#abort = undefined;
      timeout.cancel();
      exchange?.cancel();
      if (typeof outcome === 'number') this.#accepted(outcome);
      else this.#failed(outcome);
    };
    const unreachable = (message: string) => finish({ kind: 'unreachable', message });
    const timeout = runAfter(this.#options, AUTHENTICATION_TIMEOUT_MS, () =>
      unreachable(`authentication did not finish within ${AUTHENTICATION_TIMEOUT_MS} ms`),
    );
    this.#abort = finish;
    this.#options.attempt(this.#address).then(
      (attempt) => {
        if (!('first' in attempt)) finish({ kind: 'failed', message: attempt.rejected, refusal: 'login' });
        else if (this.#abort === finish) exchange = this.#exchange(attempt, finish);
      },
      (error) => unreachable(`cannot obtain credentials: ${error instanceof Error ? error.message : error}`),
    );
  }

  /** `done` receives the session lifetime, or the failure. */
  #exchange(attempt: SaslAttempt, done: (outcome: StreamEnd | number) => void): { cancel(): void } {
    const { mechanism } = attempt;
    const reject = (message: string) => {
      if (!this.#hasUser) {
        attempt.onRejected(message);
        return done({ kind: 'failed', message, refusal: 'login' });
      }
      // The credential may be valid for another user, which only a new connection can show.
      if (this.#session === undefined) this.#replace();
      done({ kind: 'unreachable', message });
    };
    const stream = openStream(
      { open: (_, method) => this.#open(method) },
      this.#address,
      Session.Authenticate,
      'control',
      {
        message({ token, error, message, sessionLifetimeMs }) {
          if (error === Errors.UNSUPPORTED_SASL_MECHANISM) return reject(`${message}, not ${mechanism}`);
          if (error !== Errors.NONE) return reject(message);
          try {
            const response = attempt.next(token);
            if (response === undefined) done(sessionLifetimeMs);
            else stream.send({ mechanism, token: response });
          } catch (thrown) {
            if (!(thrown instanceof MoldauError)) throw thrown;
            reject(thrown.message.replace(/:[^:]*$/, ''));
          }
        },
        closed(end) {
          if (end.kind === 'unimplemented')
            return reject('this listener does not use SASL, and would treat the client as anonymous');
          if (end.kind === 'failed' && end.refusal === 'login') return done(end); // The port requires TLS.
          done({ kind: 'unreachable', message: 'message' in end ? end.message : 'authentication was interrupted' });
        },
      },
    );
    stream.send({ mechanism, token: attempt.first });
    return stream;
  }

  #accepted(lifetimeMs: number): void {
    this.#session ??= {};
    this.#hasUser = true;
    const renewalMs = lifetimeMs * RENEWAL_SHARE;
    if (renewalMs >= RENEWAL_PAUSE_MS) this.#renewal = runAfter(this.#options, renewalMs, () => this.#authenticate());
    for (const [stream, method] of this.#takeWaiting()) stream.become(this.#openAuthenticated(method));
  }

  /** Fails the waiting streams. If this was a reauthentication, the old session stays in use until the node ends it. */
  #failed(end: StreamEnd): void {
    for (const [stream] of this.#takeWaiting()) stream.close(end);
  }

  #takeWaiting(): [PendingStream, string][] {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    return waiting;
  }
}
