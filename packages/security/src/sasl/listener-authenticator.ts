import { type Instant, minOf, type Ports, type Secret, type Timer } from '@moldau/core';
import type { FailedAuthentication } from '../authorization/audit-log.ts';
import { bearerServer, type ValidateToken } from './bearer-server.ts';
import {
  type Authentication,
  type AuthenticationFailure,
  type AuthenticationResult,
  type ExchangeStep,
  rejected,
  type SaslMechanism,
  type ServerExchange,
} from './exchange.ts';
import { checkPassword, type Passwords, plainServer } from './plain-server.ts';
import { type PresentedCredential, readAuthorization } from './presented-credential.ts';
import { type CredentialSource, isScramMechanism } from './scram-keys.ts';
import { scramServer } from './scram-server.ts';

export interface ListenerAuthenticatorOptions extends Pick<Ports, 'clock' | 'timers' | 'random' | 'offload'> {
  readonly listener: string;
  readonly mechanisms: readonly SaslMechanism[];
  /** The users of PLAIN that a JAAS text lists. */
  readonly listed: ReadonlyMap<string, Secret>;
  readonly credentials: CredentialSource;
  /** There is one with OAUTHBEARER. */
  readonly validateToken: ValidateToken | undefined;
  /** connections.max.reauth.ms */
  readonly reauthMs: (mechanism: SaslMechanism) => number;
  readonly failureDelayMs: number;
  readonly plainNeedsTls: boolean;
  /** Of what a client sends before it is logged in. */
  readonly messageBytesMax: number;
  readonly audit: (refused: FailedAuthentication) => void;
  /** `LOGIN_MS` by default. */
  readonly loginMs?: number | undefined;
}

/** Where a login comes from. */
export interface ClientOrigin {
  /** `host:port` */
  readonly address: string;
  readonly isEncrypted: boolean;
}

/** `message` is for the client. It is the same for an unknown user and a wrong password. */
export type AuthenticationResponse<Step extends ExchangeStep = ExchangeStep> =
  | Exclude<Step, AuthenticationFailure>
  | RefusedAnswer;

interface RefusedAnswer {
  readonly kind: 'rejected';
  readonly message: string;
  /** The node could not judge. Clients give up at a refusal, so a door breaks off instead where it can. */
  readonly isRetriable?: boolean;
}

/** `revoked`: the user's credential was changed or removed. */
export type SessionEnd = 'revoked' | 'expired';

/** A connection that has not logged in by then is closed. */
const LOGIN_MS = 10_000;
/** After a revocation nothing new is served, but answers may leave for so long: a user may have changed the own password. */
export const REVOCATION_GRACE_MS = 100;

const CANNOT_JUDGE = 'this node cannot check logins at the moment; try again';
const NEEDS_TLS = 'a password or a token in the clear needs TLS';

/** Who may log in at one listener, by whatever protocol, and whose login has to end (W10). */
export class ListenerAuthenticator {
  readonly listener: string;
  readonly mechanisms: readonly SaslMechanism[];
  readonly messageBytesMax: number;
  /** How long a connection may take to authenticate. */
  readonly loginMs: number;
  readonly #options: ListenerAuthenticatorOptions;
  readonly #passwords: Passwords;
  /** Sessions that rest on a credential of the cluster, by principal. */
  readonly #watched = new Map<string, Set<() => void>>();

  constructor(options: ListenerAuthenticatorOptions) {
    const { mechanisms, listed, credentials, offload } = options;
    this.listener = options.listener;
    this.mechanisms = mechanisms;
    this.messageBytesMax = options.messageBytesMax;
    this.loginMs = options.loginMs ?? LOGIN_MS;
    this.#options = options;
    const scram = ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;
    // An operator changes the credential that the listener offers, and may forget the other.
    const offered = scram.filter((name) => mechanisms.includes(name));
    const counting = mechanisms.includes('PLAIN') ? [...new Set([...offered, ...scram])] : offered;
    this.#passwords = { listed, credentials, offload, mechanisms: counting };
  }

  get acceptsPasswords(): boolean {
    return this.#passwords.mechanisms.length > 0;
  }

  get acceptsTokens(): boolean {
    return this.#options.validateToken !== undefined;
  }

  /** Undefined for one that is not offered here. */
  offered(mechanism: string, from: ClientOrigin): SaslMechanism | undefined {
    const found = this.mechanisms.find((name) => name === mechanism);
    if (found === undefined) this.#audit(rejected('that mechanism is not offered'), mechanism, from);
    return found;
  }

  /**
   * Takes the tokens of one login. Refusals are written to the audit log and answered late. `objection`: what else speaks
   * against a login that was proved.
   */
  exchange(
    mechanism: SaslMechanism,
    from: ClientOrigin,
    objection: (login: Authentication) => string | undefined,
  ): (token: Buffer, done: (answer: AuthenticationResponse) => void) => void {
    const exchange = this.#server(mechanism);
    const isBarred = mechanism === 'PLAIN' && this.#options.plainNeedsTls && !isHidden(from);
    let isAudited = false;
    return (token, done) => {
      if (isBarred) return this.#refuse(rejected(NEEDS_TLS), mechanism, from, NEEDS_TLS, done);
      exchange.take(token, (step) => {
        if (step.kind === 'challenge') {
          if (step.failure === undefined) return done(step);
          isAudited = true;
          return this.#refuse(step.failure, mechanism, from, '', () => done(step));
        }
        if (isAudited) return done({ kind: 'rejected', message: sentenceOf(mechanism) });
        const why = step.kind === 'accepted' ? objection(step.login) : undefined;
        if (why === undefined || step.kind !== 'accepted') return this.#conclude(step, mechanism, from, done);
        this.#refuse(rejected(why, userOf(step.login)), mechanism, from, why, done);
      });
    };
  }

  /** A password or a token that came in one piece, as over http. `shown` may be the value of a header `authorization`. */
  check(
    shown: PresentedCredential | Secret,
    from: ClientOrigin,
    done: (answer: AuthenticationResponse<AuthenticationResult>, mechanism: SaslMechanism) => void,
  ): void {
    const read = 'reveal' in shown ? readAuthorization(shown) : shown;
    const mechanism = read !== undefined && 'token' in read ? 'OAUTHBEARER' : 'PLAIN';
    const answer = (given: AuthenticationResponse<AuthenticationResult>) => done(given, mechanism);
    const refuse = (why: string) =>
      this.#refuse(rejected(why, read && 'user' in read ? read.user : undefined), mechanism, from, why, answer);
    const conclude = (verdict: AuthenticationResult) => this.#conclude(verdict, mechanism, from, answer);
    if (read === undefined)
      return refuse("authorization is neither 'Basic' with name and password nor 'Bearer' with a token");
    if (!isHidden(from)) return refuse(NEEDS_TLS);
    const { validateToken } = this.#options;
    if ('token' in read)
      return validateToken ? validateToken(read.token, conclude) : refuse('no tokens are taken here');
    if (!this.acceptsPasswords) return refuse('no passwords are taken here');
    checkPassword(this.#passwords, read.user, read.password, conclude);
  }

  /** How long a login counts from now; 0: for as long as its credential does. Without a mechanism only its token limits it. */
  lifetimeMs({ endsAt }: Authentication, mechanism?: SaslMechanism): number {
    const { clock, reauthMs } = this.#options;
    const limits = [mechanism === undefined ? 0 : reauthMs(mechanism), endsAt ? Math.max(endsAt - clock.wall(), 1) : 0];
    const shortest = minOf(limits.filter((ms) => ms > 0));
    return Number.isFinite(shortest) ? Math.min(Math.floor(shortest), Number.MAX_SAFE_INTEGER) : 0;
  }

  /** Tells when a login stops to count. One that has expired may still be revoked. */
  watch(login: Authentication, lifetimeMs: number, ended: (why: SessionEnd) => void): Timer {
    const { principal } = login.identity;
    const expiry = lifetimeMs === 0 ? undefined : this.after(lifetimeMs, () => ended('expired'));
    const cancel = () => {
      expiry?.cancel();
      const others = this.#watched.get(principal);
      if (others?.delete(look) && others.size === 0) this.#watched.delete(principal);
    };
    const look = () => {
      if (login.isCurrent?.()) return;
      cancel();
      ended('revoked');
    };
    if (login.isCurrent) this.#watched.set(principal, (this.#watched.get(principal) ?? new Set()).add(look));
    return { cancel };
  }

  credentialsChanged(users: Iterable<string>): void {
    for (const user of users) for (const look of [...(this.#watched.get(`User:${user}`) ?? [])]) look();
  }

  after(ms: number, callback: () => void): Timer {
    const { clock, timers } = this.#options;
    return timers.at((clock.now() + ms) as Instant, callback);
  }

  /** For a client that has never tried. */
  get authenticationRequiredMessage(): string {
    return `listener ${this.listener} wants a login, with ${this.mechanisms.join(' or ')}`;
  }

  /** A client asked for something before it had logged in. */
  auditUnauthenticated(from: ClientOrigin, what: string): void {
    this.#audit(rejected(`no login before ${what}`), 'none', from);
  }

  #server(mechanism: SaslMechanism): ServerExchange {
    const { credentials, random, validateToken } = this.#options;
    if (isScramMechanism(mechanism)) return scramServer(mechanism, credentials, random);
    return mechanism === 'PLAIN' ? plainServer(this.#passwords) : bearerServer(validateToken!);
  }

  #conclude(
    verdict: AuthenticationResult,
    mechanism: SaslMechanism,
    from: ClientOrigin,
    done: (answer: AuthenticationResponse<AuthenticationResult>) => void,
  ): void {
    if (verdict.kind === 'accepted' && verdict.login.isCurrent?.() !== false) return done(verdict);
    const refusal =
      verdict.kind === 'rejected' ? verdict : rejected('its credential has just changed', userOf(verdict.login));
    this.#refuse(refusal, mechanism, from, sentenceOf(mechanism), done);
  }

  #refuse(
    refusal: AuthenticationFailure,
    mechanism: string,
    from: ClientOrigin,
    message: string,
    done: (answer: RefusedAnswer) => void,
  ): void {
    this.#audit(refusal, mechanism, from);
    const words = refusal.isRetriable ? { message: CANNOT_JUDGE, isRetriable: true } : { message };
    this.after(this.#options.failureDelayMs, () => done({ kind: 'rejected', ...words }));
  }

  #audit({ user, reason }: AuthenticationFailure, mechanism: string, { address }: ClientOrigin): void {
    this.#options.audit({ user, address, listener: this.listener, mechanism, reason });
  }
}

function sentenceOf(mechanism: SaslMechanism): string {
  return mechanism === 'OAUTHBEARER' ? 'the token is not accepted' : 'the user is unknown or the password is wrong';
}

function userOf({ identity }: Authentication): string {
  return identity.principal.slice('User:'.length);
}

/** Nobody on the way can read along. */
function isHidden({ address, isEncrypted }: ClientOrigin): boolean {
  return isEncrypted || /^(?:\[?(?:::ffff:)?127\.[\d.]+\]?|\[::1\]):\d+$/.test(address);
}
