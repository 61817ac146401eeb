import { channel } from 'node:diagnostics_channel';
import { type Server, Socket } from 'node:net';
import type { Libc } from '../native/libc.ts';
import { descriptorOf } from './descriptor.ts';

/** `SOCK_NONBLOCK | SOCK_CLOEXEC`, the same on x64 and arm64. */
const FLAGS = 0o4000 | 0o2000000;
/** So many connections within a second are a rush. Node keeps up with fewer. */
const RUSH_CONNECTIONS = 50;
const RUSH_MS = 1000;
/** Each brings work, a handshake perhaps, and those who are connected wait for the end of the turn. */
const MORE_IN_A_TURN = 63;
/** Where Node tells tracers of each connection that it has accepted and handed on. */
const accepted = channel('net.server.socket');

/**
 * Node accepts one connection in each turn of its loop: a few hundred a second on a busy node. When a broker dies, all its clients
 * come at once. In such a rush this accepts some more behind each.
 */
export class Rush {
  readonly #libc: Libc;
  readonly #server: Server;
  readonly #highWaterMark: number;
  #since = Number.NEGATIVE_INFINITY;
  #count = 0;

  constructor(libc: Libc, server: Server, highWaterMark: number) {
    this.#libc = libc;
    this.#server = server;
    this.#highWaterMark = highWaterMark;
  }

  /** To be called for each connection that Node has accepted. A failure is left to Node, which meets it in the next turn. */
  *behindOne(): Generator<Socket> {
    const now = performance.now();
    if (now - this.#since > RUSH_MS) [this.#since, this.#count] = [now, 0];
    if (++this.#count < RUSH_CONNECTIONS) return;
    for (let more = 0; more < MORE_IN_A_TURN; more++) {
      const listening = descriptorOf(this.#server);
      const fd = listening < 0 ? -1 : this.#libc.accept4(listening, null, null, FLAGS);
      if (fd < 0) return;
      this.#since = now; // it lasts for as long as connections wait
      const options = { fd, readable: true, writable: true, allowHalfOpen: false, highWaterMark: this.#highWaterMark };
      const socket = new Socket(options);
      yield socket;
      accepted.publish({ socket });
    }
  }
}
