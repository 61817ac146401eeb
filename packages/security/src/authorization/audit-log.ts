import { type Clock, type Instant, instantAfter, type Logger, type Timestamp } from '@moldau/core';
import { AclResource, entryText, Operation, wordOf } from './acl.ts';
import type { Permissions } from './authorizer.ts';
import { clientHost } from './client-host.ts';

/** The setting audit.log: which authorization decisions are written. Failed authentications and changes always are. */
export type AuditLevel = 'denied' | 'all' | 'off';

export interface AuditLine {
  readonly at: Timestamp;
  readonly kind: 'denied' | 'allowed' | 'login' | 'change';
  readonly principal: string;
  readonly host: string;
  /** The line as it is written to the log. */
  readonly text: string;
  /** The number of occurrences within one second after `at`. */
  readonly count: number;
}

export interface FailedAuthentication {
  /** The user name that the client claimed, if the exchange got that far. */
  readonly user?: string | undefined;
  /** `host:port` */
  readonly address: string;
  readonly listener: string;
  readonly mechanism: string;
  /** The cause, for the operator. It may reveal more than the client's error message, but never a secret. */
  readonly reason: string;
}

export interface Change {
  readonly principal: string;
  /** `host:port` */
  readonly address: string;
  readonly clientId: string | null;
  /** The name of the API. */
  readonly request: string;
  /** For example `created topic web`. */
  readonly what: string;
  /** `NONE`, or the name of the error. */
  readonly result: string;
}

/**
 * The maximum number of denials and failures audited per request. Without a limit, a small request could flood the log.
 */
export const FAILURES_AUDITED_MAX = 1000;

/** Kafka's logger name, which log collectors filter on. */
const LOGGER = 'kafka.authorizer.logger';
/** The number of lines kept in memory. Duplicates are detected among them. */
const LINES_MAX = 1000;
const DEDUPLICATION_MS = 1000;
/** The length limit for a name that a client supplied. */
const NAME_LENGTH_MAX = 300;
const TEXT_LENGTH_MAX = 2000;

type MutableLine = { -readonly [Field in keyof AuditLine]: AuditLine[Field] };

/** A node's log of denied requests, failed authentications and administrative changes. */
export class AuditLog {
  readonly level: AuditLevel;
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #lines: MutableLine[] = [];
  /** Recent lines by their text, oldest first. */
  readonly #recent = new Map<string, { readonly line: MutableLine; readonly until: Instant }>();

  constructor(level: AuditLevel, { logger, clock }: { readonly logger: Logger; readonly clock: Clock }) {
    this.level = level;
    this.#logger = logger;
    this.#clock = clock;
  }

  /** Audits the authorization decision for one resource of a request. */
  decision(permissions: Permissions, request: string, operation: number, type: number, name: string): void {
    if (this.level === 'off') return;
    const { allowed, rule, entry } = permissions.decide(operation, type, name);
    if (allowed && this.level !== 'all') return;
    const { principal, host } = permissions;
    const text =
      `Principal = ${principal} is ${allowed ? 'Allowed' : 'Denied'} operation = ${wordOf(Operation, operation)} ` +
      `from host = ${host} on resource = ${resourceWord(type)}:LITERAL:${truncate(name, NAME_LENGTH_MAX)} ` +
      `for request = ${request} with resourceRefCount = 1 ` +
      `based on rule ${entry === undefined ? rule : `${rule}(acl=${entryText(entry)})`}`;
    this.#write(allowed ? 'allowed' : 'denied', principal, host, text);
  }

  authenticationFailed({ user, address, listener, mechanism, reason }: FailedAuthentication): void {
    const principal = user === undefined ? 'unknown' : `User:${truncate(user, NAME_LENGTH_MAX)}`;
    const host = clientHost(address);
    const text =
      `Principal = ${principal} is Denied login from host = ${host} on listener = ${listener} ` +
      `with mechanism = ${truncate(mechanism, NAME_LENGTH_MAX)}: ${reason}`;
    this.#write('login', principal, host, text);
  }

  change({ principal, address, clientId, request, what, result }: Change): void {
    const host = clientHost(address);
    const client = clientId ? ` with client id = ${truncate(clientId, NAME_LENGTH_MAX)}` : '';
    const text =
      `Principal = ${principal} from host = ${host}${client} for request = ${request} ` +
      `with result = ${result}: ${what}`;
    this.#write('change', principal, host, text);
  }

  /** Returns the last `count` lines, newest first. */
  newest(count: number): AuditLine[] {
    return this.#lines
      .slice(Math.max(0, this.#lines.length - count))
      .reverse()
      .map((line) => ({ ...line }));
  }

  #write(kind: AuditLine['kind'], principal: string, host: string, raw: string): void {
    const text = escaped(truncate(raw, TEXT_LENGTH_MAX));
    const line = { at: this.#clock.wall(), kind, principal: escaped(principal), host, text, count: 1 };
    // Changes are never deduplicated: a topic may be created, deleted and created again within a second.
    if (kind !== 'change' && this.#isRepeated(line)) return;
    if (this.#lines.push(line) > LINES_MAX) this.#lines.shift();
    (this.#logger.audit ?? this.#logger.info).call(this.#logger, text, { logger: LOGGER });
  }

  #isRepeated(line: MutableLine): boolean {
    const now = this.#clock.now();
    for (const [text, { until }] of this.#recent) {
      if (until > now && this.#recent.size < LINES_MAX) break;
      this.#recent.delete(text);
    }
    const duplicate = this.#recent.get(line.text);
    if (duplicate !== undefined) duplicate.line.count++;
    else this.#recent.set(line.text, { line, until: instantAfter(now, DEDUPLICATION_MS) });
    return duplicate !== undefined;
  }
}

/** Returns the resource type as Kafka's audit log spells it, such as `Topic` or `TransactionalId`. */
function resourceWord(type: number): string {
  return wordOf(AclResource, type)
    .toLowerCase()
    .replace(/(?:^|_)(\w)/g, (_, letter: string) => letter.toUpperCase());
}

function truncate(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax)}…`;
}

/** Escapes characters that could forge a log line, control a terminal or reverse the text direction. */
function escaped(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (character) => {
    return `\\u${character.codePointAt(0)!.toString(16).padStart(4, '0')}`;
  });
}
