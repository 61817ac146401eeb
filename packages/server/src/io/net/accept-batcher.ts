import { channel } from 'node:diagnostics_channel';
import { type Server, Socket } from 'node:net';
import type { Libc } from '../native/libc.ts';
import { descriptorOf } from './descriptor.ts';

/** `SOCK_NONBLOCK | SOCK_CLOEXEC`, the same on x64 and arm64. */
const FLAGS = 0o4000 | 0o2000000;
/** This many connections within a second are a connection storm. Node keeps up with fewer. */
const STORM_CONNECTIONS = 50;
const STORM_MS = 1000;
/**
 * The most extra connections to accept per event-loop iteration. Each costs work, such as a TLS handshake, that delays
 * existing clients.
 */
const EXTRA_PER_ITERATION = 63;
/** The diagnostics channel on which Node publishes each accepted connection. */
const accepted = channel('net.server.socket');

/**
 * Node accepts one connection per event-loop iteration, which is a few hundred per second on a busy node. When a broker
 * fails, all its clients reconnect at once. During such a connection storm this class accepts more with `accept4`.
 */
export class AcceptBatcher {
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

  /**
   * Call this for each connection that Node accepts. Errors are ignored here, because Node's own next accept gets and
   * reports them.
   */
  *acceptMore(): Generator<Socket> {
    const now = performance.now();
    if (now - this.#since > STORM_MS) [this.#since, this.#count] = [now, 0];
    if (++this.#count < STORM_CONNECTIONS) return;
    for (let more = 0; more < EXTRA_PER_ITERATION; more++) {
      const listening = descriptorOf(this.#server);
      const fd = listening < 0 ? -1 : this.#libc.accept4(listening, null, null, FLAGS);
      if (fd < 0) return;
      this.#since = now; // the storm lasts as long as connections are waiting
      const options = { fd, readable: true, writable: true, allowHalfOpen: false, highWaterMark: this.#highWaterMark };
      const socket = new Socket(options);
      yield socket;
      accepted.publish({ socket });
    }
  }
}
