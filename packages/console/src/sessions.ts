import { createHmac, timingSafeEqual } from 'node:crypto';
import { ANONYMOUS, type Identity, type Instant, Secret } from '@moldau/core';
import type { NewSession, Session } from '@moldau/operations';
import { HttpError } from '@moldau/operations';
import type { ConsoleNode, Logins } from './console-node.ts';
import { calledAs, type Guarded, headerOf, isLocal } from './guard.ts';
import { pause, whenAborted } from './turns.ts';

/** A request, and the connection it came on. */
export interface Arrived extends Guarded {
  readonly remoteHost: string;
  /** `host:port` */
  readonly remoteAddress: string;
  readonly isEncrypted: boolean;
  /** Whom the certificate of the connection names. */
  readonly certificate: Identity | undefined;
  /** Aborts when the answer has left, or the visitor has. */
  readonly signal: AbortSignal;
}

export interface Admitted {
  readonly identity: Identity;
  /** Aborts with the end of the login. */
  readonly ended?: AbortSignal;
}

interface Kept extends Admitted {
  readonly end: () => void;
  usedAt: Instant;
}

/** Of one principal, so that nobody can push out the sessions of others. Its oldest goes first. */
const SESSIONS_MAX = 100;
const UNUSED_MS = 12 * 3_600_000;
const WRONG_TOKEN_MS = 100;

/** Who may enter: by `console.access`, or by a login as soon as the cluster has those. */
export class Sessions {
  readonly access: Session['access'];
  readonly #node: ConsoleNode;
  readonly #logins: Logins | undefined;
  /** By a digest of their cookie, so that the time of a search tells nothing. */
  readonly #kept = new Map<string, Kept>();

  constructor(node: ConsoleNode) {
    this.#node = node;
    this.#logins = node.logins?.isRequired ? node.logins : undefined;
    this.access = this.#logins === undefined ? (node.configuration['console.access'] as Session['access']) : 'login';
  }

  /** Throws an HttpError with status 401. */
  async admit(request: Arrived): Promise<Admitted> {
    const authorization = headerOf(request, 'authorization');
    const cookie = cookieOf(request);
    if (this.#logins === undefined) {
      const isAdmitted =
        this.#needsNoToken(request) ||
        (cookie !== undefined && isSame(cookie, await this.#tokenCookie())) ||
        (await this.#isToken(/^Bearer +(.+)$/i.exec(authorization ?? '')?.[1]));
      if (isAdmitted) return { identity: request.certificate ?? ANONYMOUS };
      throw noToken();
    }
    const kept = authorization === undefined && cookie !== undefined ? this.#use(cookie) : undefined;
    if (kept !== undefined) return kept;
    const { certificate } = request;
    if (authorization === undefined && certificate === undefined)
      throw noLogin('this cluster has logins', cookie === undefined ? '' : 'the session has ended');
    const shown = { ...(authorization !== undefined && { authorization }), ...(certificate && { certificate }) };
    const login = await this.#logIn(request, shown);
    whenAborted(request.signal, login.end);
    return login;
  }

  /** `cookie` is for Set-Cookie. Throws an HttpError with status 401. */
  async open(request: Arrived, given: NewSession): Promise<Admitted & { readonly cookie?: string }> {
    if (this.#logins === undefined) {
      const identity = request.certificate ?? ANONYMOUS;
      if ('token' in given && (await this.#isToken(given.token)))
        return { identity, cookie: cookieLine(request, await this.#tokenCookie()) };
      if (this.#needsNoToken(request)) return { identity };
      throw noToken();
    }
    const kept = await this.#logIn(
      request,
      'token' in given
        ? { authorization: `Bearer ${given.token}` }
        : { user: given.username, password: new Secret(given.password) },
    );
    this.close(request);
    this.#makeRoom(kept.identity);
    const cookie = this.#node.random.bytes(32).toString('base64url');
    const key = digest(cookie).toString('latin1');
    this.#kept.set(key, kept);
    whenAborted(kept.ended!, () => this.#kept.delete(key));
    return { identity: kept.identity, cookie: cookieLine(request, cookie) };
  }

  /** Answers the Set-Cookie that makes the browser forget it. */
  close(request: Arrived): string {
    this.#use(cookieOf(request) ?? '')?.end();
    return `${cookieLine(request, '')}; Max-Age=0`;
  }

  #needsNoToken(request: Arrived): boolean {
    return this.access === 'open' || (this.access === 'local' && isLocal(request, request.remoteHost));
  }

  async #isToken(shown: string | undefined): Promise<boolean> {
    if (shown === undefined) return false;
    if (isSame(shown, (await this.#node.token()).reveal())) return true;
    await pause(this.#node, WRONG_TOKEN_MS);
    return false;
  }

  /** It is good on all nodes that have the token, and for as long as they have it. */
  async #tokenCookie(): Promise<string> {
    const token = await this.#node.token();
    return createHmac('sha256', token.reveal()).update('cookie').digest('base64url');
  }

  async #logIn(request: Arrived, shown: Parameters<Logins['logIn']>[0]): Promise<Kept> {
    const logins = this.#logins!;
    const verdict = await logins.logIn(shown, { address: request.remoteAddress, isEncrypted: request.isEncrypted });
    if ('refused' in verdict) throw noLogin(verdict.refused);
    const ending = new AbortController();
    const end = () => ending.abort(noLogin('the session has ended'));
    const watch = logins.watch(verdict.login, end);
    whenAborted(ending.signal, () => watch.cancel());
    return { identity: verdict.login.identity, ended: ending.signal, end, usedAt: this.#node.clock.now() };
  }

  #use(cookie: string): Kept | undefined {
    const kept = this.#kept.get(digest(cookie).toString('latin1'));
    if (kept === undefined) return undefined;
    const now = this.#node.clock.now();
    if (now - kept.usedAt > UNUSED_MS) return void kept.end();
    kept.usedAt = now;
    return kept;
  }

  #makeRoom({ principal }: Identity): void {
    const now = this.#node.clock.now();
    for (const kept of this.#kept.values()) if (now - kept.usedAt > UNUSED_MS) kept.end();
    const own = [...this.#kept.values()].filter(({ identity }) => identity.principal === principal);
    if (own.length >= SESSIONS_MAX) own[0]!.end();
  }
}

function noToken(): HttpError {
  return new HttpError(
    401,
    'NO_SESSION',
    'the console wants its token',
    '',
    'moldau console prints the link that has it',
  );
}

function noLogin(what: string, why = ''): HttpError {
  return new HttpError(401, 'NO_SESSION', what, why, 'log in');
}

/** Browsers share cookies among the ports of a host, and a local cluster has several. */
function cookieName(request: Arrived): string {
  return `moldau-${calledAs(request).port}`;
}

function cookieOf(request: Arrived): string | undefined {
  const start = `${cookieName(request)}=`;
  const pairs = (headerOf(request, 'cookie') ?? '').split(/;\s*/);
  return pairs.find((pair) => pair.startsWith(start))?.slice(start.length);
}

/** Without a path it goes to `api/v1` alone, wherever a proxy has put that. */
function cookieLine(request: Arrived, value: string): string {
  const isSecure = request.isEncrypted || headerOf(request, 'origin')?.startsWith('https:');
  return `${cookieName(request)}=${value}; HttpOnly; SameSite=Strict${isSecure ? '; Secure' : ''}`;
}

function digest(text: string): Buffer {
  return createHmac('sha256', 'moldau console').update(text).digest();
}

function isSame(one: string, other: string): boolean {
  return timingSafeEqual(digest(one), digest(other));
}
