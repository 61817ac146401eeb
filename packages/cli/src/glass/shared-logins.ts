import { randomBytes } from 'node:crypto';

/** Beyond this number, the oldest session is dropped. */
const LOGINS_MAX = 1000;

/**
 * A session is local to the node that created it. A login at the console port of `moldau up` is therefore repeated on
 * every running node, and the browser gets one cookie that maps to all of theirs. No password is stored, so a node that
 * starts later has no session.
 */
export class SharedLogins {
  /** Maps the browser's cookie (`name=value`) to each node's cookie. */
  readonly #cookies = new Map<string, ReadonlyMap<number, string>>();

  /**
   * Starts a shared session from the Set-Cookie headers of the nodes that accepted the login, by node id. There must be
   * at least one. Returns the Set-Cookie header for the browser.
   */
  open(lines: ReadonlyMap<number, string>): string {
    const [first] = lines.values();
    const cookie = `${first!.split('=')[0]}=${randomBytes(32).toString('base64url')}`;
    this.#cookies.set(cookie, new Map([...lines].map(([id, line]) => [id, line.split(';')[0]!])));
    if (this.#cookies.size > LOGINS_MAX) this.#cookies.delete(this.#cookies.keys().next().value!);
    return first!.replace(/^[^;]*/, cookie);
  }

  /** Rewrites a Cookie header for one node. */
  translate(header: string, id: number): string {
    return pairsOf(header)
      .map((pair) => this.#cookies.get(pair)?.get(id) ?? pair)
      .join('; ');
  }

  /** Invalidates the cookie for all nodes. */
  close(header = ''): void {
    for (const pair of pairsOf(header)) this.#cookies.delete(pair);
  }
}

function pairsOf(header: string): string[] {
  return header.split(/;\s*/);
}
