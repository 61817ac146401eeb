import { randomBytes } from 'node:crypto';

/** The oldest has to log in again. */
const LOGINS_MAX = 1000;

/**
 * A session belongs to the node that made it. So a login at the port of `moldau up` is made at every node that runs, and the
 * visitor gets one cookie that stands for all of theirs. No password is kept: a node that starts later has no session.
 */
export class SharedLogins {
  /** By the visitor's `name=value`: that of each node. */
  readonly #cookies = new Map<string, ReadonlyMap<number, string>>();

  /** `lines`: the Set-Cookie of each node that has let the visitor in, one at least. Answers the visitor's. */
  open(lines: ReadonlyMap<number, string>): string {
    const [first] = lines.values();
    const cookie = `${first!.split('=')[0]}=${randomBytes(32).toString('base64url')}`;
    this.#cookies.set(cookie, new Map([...lines].map(([id, line]) => [id, line.split(';')[0]!])));
    if (this.#cookies.size > LOGINS_MAX) this.#cookies.delete(this.#cookies.keys().next().value!);
    return first!.replace(/^[^;]*/, cookie);
  }

  /** The header Cookie as a node is to get it. */
  translate(header: string, id: number): string {
    return pairsOf(header)
      .map((pair) => this.#cookies.get(pair)?.get(id) ?? pair)
      .join('; ');
  }

  /** From now on it is good at no node. */
  close(header = ''): void {
    for (const pair of pairsOf(header)) this.#cookies.delete(pair);
  }
}

function pairsOf(header: string): string[] {
  return header.split(/;\s*/);
}
