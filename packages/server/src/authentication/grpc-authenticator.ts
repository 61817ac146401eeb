import { createHmac } from 'node:crypto';
import { Errors, type Identity, type MessageStream, type Random, type Secret, type Timer } from '@moldau/core';
import {
  type ConnectionGuard,
  type GuardedCall,
  type GuardedConnection,
  type Method,
  methods,
  type PortGuard,
  serveStream,
} from '@moldau/rpc';
import { type ListenerAuthenticator, REVOCATION_GRACE_MS, SaslSession, type SessionEnd } from '@moldau/security';

/** A valid authentication, and the calls that are served under it. */
interface Session {
  identity: Identity;
  readonly calls: Set<GuardedCall>;
  readonly watch?: Timer;
}

/** The limit on distinct `authorization` values that one connection may use. */
const HEADER_SESSIONS_MAX = 1000;
const SESSION_ENDED = 'the SASL session has ended';

/**
 * The unary methods. When a session ends, a unary call with a complete request may still respond. A stream is canceled
 * even after its last request, because it could otherwise stay open indefinitely.
 */
const unary: ReadonlySet<string> = new Set(
  Object.values(methods).flatMap((service) =>
    Object.values<Method<unknown, unknown>>(service as never).flatMap(({ kind, path }) =>
      kind === 'unary' ? path : [],
    ),
  ),
);

export function grpcAuthentication(logins: ListenerAuthenticator, random: Random): PortGuard {
  const key = random.bytes(32);
  const fingerprint = (value: Secret) => createHmac('sha256', key).update(value.reveal()).digest('base64');
  return {
    messageBytesMax: logins.messageBytesMax,
    connected: (connection) => new GrpcAuthenticator(logins, connection, fingerprint),
  };
}

/**
 * Authenticates the calls of one gRPC connection. A call acts as the principal of its `authorization` header, or else
 * as the principal that authenticated the connection. When that session ends, the call is canceled.
 */
class GrpcAuthenticator implements ConnectionGuard {
  readonly #logins: ListenerAuthenticator;
  readonly #connection: GuardedConnection;
  readonly #fingerprint: (value: Secret) => string;
  readonly #login: SaslSession;
  #connectionSession: Session | undefined;
  /** The sessions of accepted `authorization` values, keyed by fingerprint. */
  readonly #headerSessions = new Map<string, Session>();
  /**
   * Calls whose `authorization` is not verified yet, with its fingerprint. They are verified one at a time, which also
   * slows down password guessing.
   */
  readonly #waiting = new Map<GuardedCall, string>();
  #isChecking = false;
  #exchange: MessageStream | undefined;
  /** Closes the connection if it has no valid session for too long. */
  #deadline: Timer;
  #isOver = false;

  constructor(logins: ListenerAuthenticator, connection: GuardedConnection, fingerprint: (value: Secret) => string) {
    this.#logins = logins;
    this.#connection = connection;
    this.#fingerprint = fingerprint;
    this.#login = new SaslSession(logins, connection, (why) => {
      const own = this.#connectionSession;
      this.#connectionSession = undefined;
      this.#ended(own, why);
    });
    this.#deadline = logins.after(logins.authenticationTimeoutMs, () => connection.close());
  }

  admit(call: GuardedCall): void {
    if (this.#isOver) return call.stream.cancel(SESSION_ENDED, 'login');
    const { authorization } = call;
    const key = authorization && this.#fingerprint(authorization);
    const session = key === undefined ? this.#connectionSession : this.#headerSessions.get(key);
    if (session !== undefined) {
      session.calls.add(call);
      call.whenOver(() => session.calls.delete(call));
      return call.serve(session.identity);
    }
    if (key === undefined) {
      if (!this.#login.hasEnd) this.#logins.auditUnauthenticated(this.#connection, call.path);
      return call.stream.cancel(this.#logins.authenticationRequiredMessage, 'login');
    }
    this.#waiting.set(call, key);
    call.whenOver(() => this.#waiting.delete(call));
    this.#checkNext();
  }

  authenticate(stream: MessageStream): void {
    if (this.#exchange !== undefined || this.#isOver) return stream.cancel();
    this.#exchange = stream;
    let state: 'new' | 'verifying' | 'responded' | 'over' = 'new';
    const finish = () => {
      if (state !== 'verifying' && this.#exchange === stream) this.#exchange = undefined;
    };
    serveStream(methods.Session.Authenticate, (typed) => {
      const respond = (response: object, isLast: boolean) => {
        state = isLast || state === 'over' ? 'over' : 'responded';
        typed.send({ ...EMPTY_RESPONSE, ...response });
        if (isLast) typed.end();
        if (isLast || isClosed) finish();
      };
      let isClosed = false;
      return {
        message: ({ mechanism, token }) => {
          if (state === 'over') return;
          if (this.#isOver) return stream.cancel(SESSION_ENDED, 'login');
          if (state === 'verifying')
            return typed.cancel('the client sent a SASL token before it received the response to the previous one');
          if (state === 'new' && !this.#login.begin(mechanism))
            return respond(
              { error: Errors.UNSUPPORTED_SASL_MECHANISM, message: this.#logins.authenticationRequiredMessage },
              true,
            );
          state = 'verifying';
          this.#login.take(token, (step) => {
            if (step.kind === 'challenge') return respond({ token: step.token }, false);
            if (step.kind === 'rejected' && step.isRetriable) return this.#connection.close();
            if (step.kind === 'rejected')
              return respond({ error: Errors.SASL_AUTHENTICATION_FAILED, message: step.message }, true);
            this.#authenticated(step.identity);
            respond({ token: step.token, sessionLifetimeMs: step.lifetimeMs }, true);
          });
        },
        ended: () => state === 'verifying' || typed.end(),
        closed: () => {
          isClosed = true;
          finish();
        },
      };
    })(stream, this.#connection);
  }

  closed(): void {
    this.#stop();
  }

  #authenticated(identity: Identity): void {
    this.#deadline.cancel();
    const previous = this.#connectionSession;
    if (previous?.identity.roles.join('\n') === identity.roles.join('\n')) return;
    this.#connectionSession = { identity, calls: new Set() };
    // The roles have changed, so cancel the open calls. The client reopens them with the roles of the new token.
    for (const { stream } of previous?.calls ?? []) stream.cancel();
  }

  #checkNext(): void {
    const [first] = this.#waiting;
    if (first === undefined || this.#isChecking) return;
    if (this.#headerSessions.size >= HEADER_SESSIONS_MAX) return this.#connection.close();
    this.#isChecking = true;
    const [{ authorization }, key] = first;
    this.#logins.check(authorization!, this.#connection, (result, mechanism) => {
      if (this.#isOver) return;
      if (result.kind === 'rejected' && result.isRetriable) return this.#connection.close();
      if (result.kind === 'accepted') {
        const watch = this.#logins.watch(
          result.authentication,
          this.#logins.lifetimeMs(result.authentication, mechanism),
          (why) => {
            watch.cancel();
            this.#headerSessions.delete(key);
            this.#ended(session, why);
          },
        );
        const session: Session = { identity: result.authentication.identity, calls: new Set(), watch };
        this.#headerSessions.set(key, session);
        this.#deadline.cancel();
      }
      for (const [call] of [...this.#waiting].filter(([, its]) => its === key)) {
        this.#waiting.delete(call);
        if (result.kind === 'accepted') this.admit(call);
        else call.stream.cancel(result.message, 'login');
      }
      this.#isChecking = false;
      this.#checkNext();
    });
  }

  #ended(session: Session | undefined, why: SessionEnd): void {
    const reason = why === 'revoked' ? 'the credential of the user has changed' : 'the session has ended';
    for (const call of session?.calls ?? [])
      if (!(call.isRequestComplete && unary.has(call.path))) call.stream.cancel(reason, 'login');
    if (why === 'revoked') this.#stop();
    else if (this.#connectionSession !== undefined || this.#headerSessions.size > 0) return;
    this.#deadline.cancel();
    this.#deadline = this.#logins.after(
      why === 'revoked' ? REVOCATION_GRACE_MS : this.#logins.authenticationTimeoutMs,
      () => this.#connection.close(),
    );
  }

  #stop(): void {
    this.#isOver = true;
    this.#deadline.cancel();
    this.#login.close();
    for (const { watch } of this.#headerSessions.values()) watch?.cancel();
  }
}

const EMPTY_RESPONSE = { token: Buffer.alloc(0), error: Errors.NONE, message: '', sessionLifetimeMs: 0 };
