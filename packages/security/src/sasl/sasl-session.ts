import type { Identity, Timer } from '@moldau/core';
import type { Authentication, SaslMechanism } from './exchange.ts';
import type {
  AuthenticationResponse,
  ClientOrigin,
  ListenerAuthenticator,
  SessionEnd,
} from './listener-authenticator.ts';

/** The server's response to one SASL token. */
export type SaslStep =
  | Exclude<AuthenticationResponse, { readonly kind: 'accepted' }>
  | { readonly kind: 'accepted'; readonly token: Buffer; readonly identity: Identity; readonly lifetimeMs: number };

interface Session {
  readonly identity: Identity;
  readonly mechanism: SaslMechanism;
  readonly lifetimeMs: number;
  readonly watch: Timer;
}

/**
 * The SASL state of one connection: its first authentication and any reauthentication, which must keep the mechanism
 * and the user (KIP-368).
 */
export class SaslSession {
  readonly #authenticator: ListenerAuthenticator;
  readonly #from: ClientOrigin;
  readonly #ended: (why: SessionEnd) => void;
  #session: Session | undefined;
  #exchange:
    | { readonly mechanism: SaslMechanism; readonly take: ReturnType<ListenerAuthenticator['exchange']> }
    | undefined;

  constructor(authenticator: ListenerAuthenticator, from: ClientOrigin, ended: (why: SessionEnd) => void) {
    this.#authenticator = authenticator;
    this.#from = from;
    this.#ended = ended;
  }

  /** Whether the current session has a limited lifetime. */
  get hasEnd(): boolean {
    return (this.#session?.lifetimeMs ?? 0) > 0;
  }

  /** Starts an exchange, and abandons any in progress. Returns false if the mechanism is not enabled. */
  begin(name: string): boolean {
    const mechanism = this.#authenticator.offered(name, this.#from);
    const objection = ({ identity }: Authentication) => {
      const previous = this.#session;
      const isSame = previous?.mechanism === mechanism && previous?.identity.principal === identity.principal;
      return previous === undefined || isSame ? undefined : 'reauthentication must use the same user and mechanism';
    };
    this.#exchange = mechanism && { mechanism, take: this.#authenticator.exchange(mechanism, this.#from, objection) };
    return mechanism !== undefined;
  }

  /** Handles one token at a time, from `begin` until the result. `done` is not called for an abandoned exchange. */
  take(token: Buffer, done: (step: SaslStep) => void): void {
    const exchange = this.#exchange!;
    exchange.take(token, (response) => {
      if (exchange !== this.#exchange) return;
      if (response.kind !== 'challenge') this.#exchange = undefined;
      if (response.kind !== 'accepted') return done(response);
      const [{ authentication }, { mechanism }] = [response, exchange];
      const lifetimeMs = this.#authenticator.lifetimeMs(authentication, mechanism);
      this.#session?.watch.cancel();
      const watch = this.#authenticator.watch(authentication, lifetimeMs, this.#ended);
      this.#session = { identity: authentication.identity, mechanism, lifetimeMs, watch };
      done({ kind: 'accepted', token: response.token, identity: authentication.identity, lifetimeMs });
    });
  }

  close(): void {
    this.#exchange = undefined;
    this.#session?.watch.cancel();
  }
}
