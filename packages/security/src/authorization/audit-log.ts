import type { Clock, Instant, Logger, Timestamp } from '@moldau/core';
import { AclResource, entryText, Operation, wordOf } from './acl.ts';
import type { Permissions } from './authorizer.ts';
import { clientHost } from './client-host.ts';

/** audit.log: which verdicts are written. Refused logins and changes always are. */
export type AuditLevel = 'denied' | 'all' | 'off';

export interface AuditLine {
  readonly at: Timestamp;
  readonly kind: 'denied' | 'allowed' | 'login' | 'change';
  readonly principal: string;
  readonly host: string;
  /** As it stands in the log. */
  readonly text: string;
  /** How often it happened within the second after `at`. */
  readonly count: number;
}

export interface FailedAuthentication {
  /** As the client gave it, if it came so far. */
  readonly user?: string | undefined;
  /** `host:port` */
  readonly address: string;
  readonly listener: string;
  readonly mechanism: string;
  /** For the operator: it may say more than the client is told, but no secret. */
  readonly reason: string;
}

export interface Change {
  readonly principal: string;
  /** `host:port` */
  readonly address: string;
  readonly clientId: string | null;
  /** The name of the API. */
  readonly request: string;
  /** As `created topic web`. */
  readonly what: string;
  /** `NONE`, or the name of the error. */
  readonly result: string;
}

/** Of what one request was refused or has failed at. A few bytes of it make a line, and anybody may send them. */
export const FAILURES_AUDITED_MAX = 1000;

/** Kafka's name, for which collectors of logs look. */
const LOGGER = 'kafka.authorizer.logger';
/** Lines in memory; equal ones are found among these. */
const KEPT_MAX = 1000;
const EQUAL_WITHIN_MS = 1000;
/** Of a name that a client made up. */
const NAME_LENGTH_MAX = 300;
const TEXT_LENGTH_MAX = 2000;

type Kept = { -readonly [Field in keyof AuditLine]: AuditLine[Field] };

/** Who was refused, and who changed what. A node has one. */
export class AuditLog {
  readonly level: AuditLevel;
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #kept: Kept[] = [];
  /** By their text, the oldest first. */
  readonly #recent = new Map<string, { readonly line: Kept; readonly until: Instant }>();

  constructor(level: AuditLevel, { logger, clock }: { readonly logger: Logger; readonly clock: Clock }) {
    this.level = level;
    this.#logger = logger;
    this.#clock = clock;
  }

  /** What `rights` say of one thing that a request names. */
  decision(rights: Permissions, request: string, operation: number, type: number, name: string): void {
    if (this.level === 'off') return;
    const { allowed, rule, entry } = rights.decide(operation, type, name);
    if (allowed && this.level !== 'all') return;
    const { principal, host } = rights;
    const text =
      `Principal = ${principal} is ${allowed ? 'Allowed' : 'Denied'} operation = ${wordOf(Operation, operation)} ` +
      `from host = ${host} on resource = ${resourceWord(type)}:LITERAL:${cut(name, NAME_LENGTH_MAX)} ` +
      `for request = ${request} with resourceRefCount = 1 ` +
      `based on rule ${entry === undefined ? rule : `${rule}(acl=${entryText(entry)})`}`;
    this.#write(allowed ? 'allowed' : 'denied', principal, host, text);
  }

  authenticationFailed({ user, address, listener, mechanism, reason }: FailedAuthentication): void {
    const principal = user === undefined ? 'unknown' : `User:${cut(user, NAME_LENGTH_MAX)}`;
    const host = clientHost(address);
    const text =
      `Principal = ${principal} is Denied login from host = ${host} on listener = ${listener} ` +
      `with mechanism = ${cut(mechanism, NAME_LENGTH_MAX)}: ${reason}`;
    this.#write('login', principal, host, text);
  }

  change({ principal, address, clientId, request, what, result }: Change): void {
    const host = clientHost(address);
    const client = clientId ? ` with client id = ${cut(clientId, NAME_LENGTH_MAX)}` : '';
    const text =
      `Principal = ${principal} from host = ${host}${client} for request = ${request} ` +
      `with result = ${result}: ${what}`;
    this.#write('change', principal, host, text);
  }

  /** The newest first. */
  newest(count: number): AuditLine[] {
    return this.#kept
      .slice(Math.max(0, this.#kept.length - count))
      .reverse()
      .map((line) => ({ ...line }));
  }

  #write(kind: AuditLine['kind'], principal: string, host: string, raw: string): void {
    const text = escaped(cut(raw, TEXT_LENGTH_MAX));
    const line = { at: this.#clock.wall(), kind, principal: escaped(principal), host, text, count: 1 };
    // Each change counts: a topic may be made, deleted and made again within a second.
    if (kind !== 'change' && this.#isRepeated(line)) return;
    if (this.#kept.push(line) > KEPT_MAX) this.#kept.shift();
    (this.#logger.audit ?? this.#logger.info).call(this.#logger, text, { logger: LOGGER });
  }

  #isRepeated(line: Kept): boolean {
    const now = this.#clock.now();
    for (const [text, { until }] of this.#recent) {
      if (until > now && this.#recent.size < KEPT_MAX) break;
      this.#recent.delete(text);
    }
    const equal = this.#recent.get(line.text);
    if (equal !== undefined) equal.line.count++;
    else this.#recent.set(line.text, { line, until: (now + EQUAL_WITHIN_MS) as Instant });
    return equal !== undefined;
  }
}

/** `Topic`, `TransactionalId`. */
function resourceWord(type: number): string {
  return wordOf(AclResource, type)
    .toLowerCase()
    .replace(/(?:^|_)(\w)/g, (_, letter: string) => letter.toUpperCase());
}

function cut(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax)}…`;
}

/** No name can begin a line of its own, steer a terminal, or turn the direction of writing. */
function escaped(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (character) => {
    return `\\u${character.codePointAt(0)!.toString(16).padStart(4, '0')}`;
  });
}
