import {
  type Clock,
  Errors,
  type Instant,
  type MessageStream,
  MoldauError,
  type StreamEnd,
  type Timer,
  type Timers,
} from '@moldau/core';
import { PendingStream } from '../lane/pending-stream.ts';
import { Session } from '../methods.ts';
import { openStream } from '../typed-stream.ts';

/** The client's side of one login. */
interface LoginAttempt {
  readonly mechanism: string;
  readonly first: Buffer;
  /** What to say to a token of the server. Undefined: logged in. Throws a MoldauError for a server that is not to be trusted. */
  next(token: Buffer): Buffer | undefined;
  /** It has failed, and would fail again. */
  onRejected(why: string): void;
}

export interface LoginOptions {
  /** `refused`: why the same has failed there before. A rejection makes the address unreachable for this once. */
  readonly attempt: (address: string) => Promise<LoginAttempt | { readonly rejected: string }>;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Opens a stream on one connection. `judged` has the last word on how it has ended. */
export type OpenOnConnection = (method: string, judged?: (end: StreamEnd) => StreamEnd) => MessageStream;

const LOGIN_TIMEOUT_MS = 10_000;
/** Of its lifetime, after which a session is prolonged. */
const RENEWAL_SHARE = 0.8;
/** A token that stays the same has less and less to give. */
const RENEWAL_PAUSE_MS = 200;

/** Logs one connection in before its first stream, and again before its session ends. */
export class ConnectionAuthenticator {
  readonly #address: string;
  readonly #open: OpenOnConnection;
  readonly #options: LoginOptions;
  readonly #waiting = new Map<PendingStream, string>();
  /** Stands for the login that counts; a renewal keeps it. */
  #session: object | undefined;
  /** Gives up the login that is under way. */
  #abort: ((end: StreamEnd) => void) | undefined;
  #renewal: Timer | undefined;

  constructor(address: string, open: OpenOnConnection, options: LoginOptions) {
    this.#address = address;
    this.#open = open;
    this.#options = options;
  }

  open(method: string): MessageStream {
    if (this.#session !== undefined) return this.#loggedIn(method);
    const abandon = () => this.#waiting.delete(stream) && this.#after(0, () => stream.close({ kind: 'cancelled' }));
    const stream: PendingStream = new PendingStream(abandon, this.#options);
    this.#waiting.set(stream, method);
    this.#logIn();
    return stream;
  }

  /** Gives up the authentication in progress. The next stream starts another. */
  failWaiting(end: StreamEnd): void {
    this.#abort?.(end);
  }

  /** Streams that still wait end as `unreachable`. */
  close(message: string): void {
    this.#renewal?.cancel();
    const abort = this.#abort;
    if (abort !== undefined) this.#after(0, () => abort({ kind: 'unreachable', message }));
  }

  /** The node may not know the login: its session has ended, or gRPC has connected anew. The next stream logs in again. */
  #loggedIn(method: string): MessageStream {
    const session = this.#session;
    return this.#open(method, (end) => {
      if (end.kind !== 'failed' || end.refusal !== 'login') return end;
      if (this.#session === session) this.#session = undefined;
      return { kind: 'unavailable', message: end.message };
    });
  }

  #logIn(): void {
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
    const timeout = this.#after(LOGIN_TIMEOUT_MS, () => unreachable(`no login within ${LOGIN_TIMEOUT_MS} ms`));
    this.#abort = finish;
    this.#options.attempt(this.#address).then(
      (attempt) => {
        if (!('first' in attempt)) finish({ kind: 'failed', message: attempt.rejected, refusal: 'login' });
        else if (this.#abort === finish) exchange = this.#exchange(attempt, finish);
      },
      (error) => unreachable(`nothing to log in with: ${error instanceof Error ? error.message : error}`),
    );
  }

  /** `done` gets the lifetime of the session, or why there is none. */
  #exchange(attempt: LoginAttempt, done: (outcome: StreamEnd | number) => void): { cancel(): void } {
    const { mechanism } = attempt;
    const refuse = (message: string) => {
      attempt.onRejected(message);
      done({ kind: 'failed', message, refusal: 'login' });
    };
    const stream = openStream(
      { open: (_, method) => this.#open(method) },
      this.#address,
      Session.Authenticate,
      'control',
      {
        message({ token, error, message, sessionLifetimeMs }) {
          if (error === Errors.UNSUPPORTED_SASL_MECHANISM) return refuse(`${message}, not ${mechanism}`);
          if (error !== Errors.NONE) return refuse(message);
          try {
            const answer = attempt.next(token);
            if (answer === undefined) done(sessionLifetimeMs);
            else stream.send({ mechanism, token: answer });
          } catch (thrown) {
            if (!(thrown instanceof MoldauError)) throw thrown;
            refuse(thrown.message.replace(/:[^:]*$/, ''));
          }
        },
        closed(end) {
          if (end.kind === 'unimplemented')
            return refuse('this listener wants no login, and would take the client for anybody');
          if (end.kind === 'failed' && end.refusal === 'login') return done(end); // the port wants TLS first
          done({ kind: 'unreachable', message: 'message' in end ? end.message : 'the login broke off' });
        },
      },
    );
    stream.send({ mechanism, token: attempt.first });
    return stream;
  }

  #accepted(lifetimeMs: number): void {
    this.#session ??= {};
    const renewalMs = lifetimeMs * RENEWAL_SHARE;
    if (renewalMs >= RENEWAL_PAUSE_MS) this.#renewal = this.#after(renewalMs, () => this.#logIn());
    for (const [stream, method] of this.#takeWaiting()) stream.become(this.#loggedIn(method));
  }

  /** A session that could not be prolonged lasts until the node ends it. */
  #failed(end: StreamEnd): void {
    for (const [stream] of this.#takeWaiting()) stream.close(end);
  }

  #takeWaiting(): [PendingStream, string][] {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    return waiting;
  }

  #after(ms: number, callback: () => void): Timer {
    const { clock, timers } = this.#options;
    return timers.at((clock.now() + ms) as Instant, callback);
  }
}
