import type { Identity, Timer } from '@moldau/core';
import type { Authentication, SaslMechanism } from './exchange.ts';
import type {
  AuthenticationResponse,
  ClientOrigin,
  ListenerAuthenticator,
  SessionEnd,
} from './listener-authenticator.ts';

/** What a client is told for one token. */
export type SaslStep =
  | Exclude<AuthenticationResponse, { readonly kind: 'accepted' }>
  | { readonly kind: 'accepted'; readonly token: Buffer; readonly identity: Identity; readonly lifetimeMs: number };

interface Session {
  readonly identity: Identity;
  readonly mechanism: SaslMechanism;
  readonly lifetimeMs: number;
  readonly watch: Timer;
}

/** The logins of one connection: the first, and those that prolong it, by the same mechanism and as the same user (KIP-368). */
export class SaslSession {
  readonly #logins: ListenerAuthenticator;
  readonly #from: ClientOrigin;
  readonly #ended: (why: SessionEnd) => void;
  #session: Session | undefined;
  #exchange:
    | { readonly mechanism: SaslMechanism; readonly take: ReturnType<ListenerAuthenticator['exchange']> }
    | undefined;

  constructor(logins: ListenerAuthenticator, from: ClientOrigin, ended: (why: SessionEnd) => void) {
    this.#logins = logins;
    this.#from = from;
    this.#ended = ended;
  }

  /** Its last login was given a lifetime. */
  get hasEnd(): boolean {
    return (this.#session?.lifetimeMs ?? 0) > 0;
  }

  /** Gives up an exchange that is under way. False: that mechanism is not offered. */
  begin(name: string): boolean {
    const mechanism = this.#logins.offered(name, this.#from);
    const objection = ({ identity }: Authentication) => {
      const former = this.#session;
      const isSame = former?.mechanism === mechanism && former?.identity.principal === identity.principal;
      return former === undefined || isSame ? undefined : 'a connection keeps its user and its mechanism';
    };
    this.#exchange = mechanism && { mechanism, take: this.#logins.exchange(mechanism, this.#from, objection) };
    return mechanism !== undefined;
  }

  /** One at a time, after `begin` and until a verdict. `done` does not come for an exchange that was given up. */
  take(token: Buffer, done: (step: SaslStep) => void): void {
    const exchange = this.#exchange!;
    exchange.take(token, (answer) => {
      if (exchange !== this.#exchange) return;
      if (answer.kind !== 'challenge') this.#exchange = undefined;
      if (answer.kind !== 'accepted') return done(answer);
      const [{ login }, { mechanism }] = [answer, exchange];
      const lifetimeMs = this.#logins.lifetimeMs(login, mechanism);
      this.#session?.watch.cancel();
      const watch = this.#logins.watch(login, lifetimeMs, this.#ended);
      this.#session = { identity: login.identity, mechanism, lifetimeMs, watch };
      done({ kind: 'accepted', token: answer.token, identity: login.identity, lifetimeMs });
    });
  }

  close(): void {
    this.#exchange = undefined;
    this.#session?.watch.cancel();
  }
}
