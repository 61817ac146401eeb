import type { Socket } from 'node:net';
import { countBoundReached, MemoryPool, type MemoryWait, type Ports, runAfter, type Timer } from '@moldau/core';

/** The memory that one transfer over a connection has, or waits for. */
export interface Claim {
  transferred(bytes: number): void;
  /** Reports that only the node's own work keeps the memory from now on. */
  completed(): void;
  /** It may be called more than once. */
  release(): void;
}

interface Transfer {
  readonly socket: Pick<Socket, 'destroy'>;
  readonly release: () => void;
  /** The bytes and the checks since the transfer last counted as making progress. */
  bytes: number;
  checks: number;
}

type Host = Pick<Ports, 'clock' | 'timers' | 'metrics'>;

/** Checks are counted instead of time, so that a pause of the node itself closes no connection. */
const CHECK_MS = 500;
const CHECKS_MAX = 4;
const PROGRESS_BYTES = 64 * 1024;

/** A memory pool for transfers over sockets. While others wait, it closes the connections whose transfers have stalled. */
export class SocketClaims {
  readonly #pool: MemoryPool;
  readonly #host: Host;
  readonly #transfers = new Set<Transfer>();
  #timer: Timer | undefined;

  constructor(name: string, limitBytes: number, host: Host, closing: AbortSignal) {
    // In the order of arrival, a new client would wait until every stalled one before it has had its turn.
    this.#pool = new MemoryPool(name, limitBytes, host, 'alternating');
    this.#host = host;
    closing.addEventListener('abort', () => {
      this.#pool.close();
      this.#timer?.cancel();
    });
  }

  get limitBytes(): number {
    return this.#pool.limitBytes;
  }

  /** Calls `granted` when the pool has the bytes, possibly at once. */
  claim(socket: Transfer['socket'], bytes: number, granted: () => void): Claim {
    return this.#track(socket, bytes, (begin) => {
      const start = () => {
        begin();
        granted();
      };
      if (this.#pool.tryAcquire(bytes)) return void start();
      this.#checkLater();
      return this.#pool.wait(bytes, start);
    });
  }

  /** Counts bytes that are in memory already. */
  charge(socket: Transfer['socket'], bytes: number): Claim {
    this.#pool.charge(bytes);
    return this.#track(socket, bytes, (begin) => void begin());
  }

  #track(socket: Transfer['socket'], bytes: number, acquire: (begin: () => void) => MemoryWait | undefined): Claim {
    let heldBytes = 0;
    const release = () => {
      wait?.cancel();
      this.#transfers.delete(transfer);
      this.#pool.release(heldBytes);
      heldBytes = 0;
    };
    const transfer = { socket, release, bytes: 0, checks: 0 };
    const wait = acquire(() => {
      heldBytes = bytes;
      this.#transfers.add(transfer);
    });
    return {
      transferred(bytes) {
        transfer.bytes += bytes;
        if (transfer.bytes >= PROGRESS_BYTES) transfer.bytes = transfer.checks = 0;
      },
      completed: () => void this.#transfers.delete(transfer),
      release,
    };
  }

  #checkLater(): void {
    this.#timer ??= runAfter(this.#host, CHECK_MS, () => {
      this.#timer = undefined;
      if (!this.#pool.hasWaiters) return;
      for (const transfer of this.#transfers) {
        if (++transfer.checks <= CHECKS_MAX) continue;
        countBoundReached(this.#host.metrics, 'stalled-http-transfers');
        transfer.socket.destroy();
        transfer.release();
      }
      this.#checkLater();
    });
  }
}
