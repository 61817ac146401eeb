import { KiB } from '../configuration/setting.ts';
import type { Instant } from '../ids.ts';
import type { Hold, Reservation } from '../ports.ts';
import { instantAfter } from '../time.ts';
import { type ClientPools, FAST_CLIENT_MS, type MemoryHolder } from './client-pools.ts';
import type { MemoryBudget } from './memory-budget.ts';
import type { MemoryPool } from './memory-pool.ts';

/** The connection or gRPC stream that an intake reads from. */
export interface IntakeSource {
  pause(): void;
  resume(): void;
  /** As in `ByteStream`. A gRPC stream lacks it, because HTTP/2 has a window of its own. */
  limitReceiveWindow?(bytes: number | undefined): void;
  /** Closes it. `reason` continues a sentence that begins with the client. */
  evict(reason: string): void;
}

/** A client must send a tenth of its request in this time. A slower one would exceed the usual request timeout anyway. */
const STALL_MS = 5000;
const PROGRESS_SHARE = 1 / 10;
/** The limit while the request waits for its client's quota, earlier requests or unread responses. */
const BLOCKED_MS = 30_000;
/** A size alone reserves nothing. The client must have sent this many bytes, or this share of its request. */
const PROOF_BYTES = 16 * KiB;
const PROOF_SHARE = 1 / 64;
/** One read takes a request with a full batch of the Java client's default size. */
const READ_BYTES_MIN = 17 * KiB;
/** While no more requests wait, receive windows are not limited, because that slows down the clients on long links. */
const WAITERS_WITHOUT_WINDOW_LIMIT = 64;
/** The windows of the waiting connections add up to this multiple of the share for requests. */
const WINDOWS_PER_SHARE = 4;
/** About Kafka's default `socket.receive.buffer.bytes`. It holds two segments also on loopback. */
const WINDOW_BYTES_MIN = 128 * KiB;

/**
 * Admits the large requests of one connection or gRPC stream. It reserves a request's whole size before the rest is read,
 * so that every admitted request can be completed, and it stops reading until there is memory.
 */
export class RequestIntake {
  readonly #memory: MemoryBudget;
  readonly #source: IntakeSource;
  /** Those of the incomplete request, and of the complete ones that are not released yet. */
  readonly #reservations = new Set<RequestReservation>();
  #current: RequestReservation | undefined;
  #isFast = false;
  #isPaused = false;
  #isReading = true;
  #isClosed = false;
  #isWindowLimited = false;
  #resumedAt = Number.NEGATIVE_INFINITY as Instant;

  constructor(memory: MemoryBudget, source: IntakeSource) {
    this.#memory = memory;
    this.#source = source;
    memory.connections++;
  }

  /**
   * The size of the read that begins a request. A connection keeps these bytes while it waits, so the size shrinks as
   * connections are added.
   */
  get readBytesMax(): number {
    const { requests, connections } = this.#memory;
    return Math.max(requests.fast.limitBytes / connections, READ_BYTES_MIN);
  }

  get isReading(): boolean {
    return this.#isReading;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** The owner's flow control. The source is read only while neither the owner nor the budget has paused it. */
  pause(): void {
    this.#isPaused = true;
    this.#updateFlow();
  }

  resume(): void {
    if (this.#isPaused && this.#current !== undefined) this.#resumedAt = this.#memory.requests.now();
    this.#isPaused = false;
    this.#updateFlow();
  }

  /** Says whether the incomplete request may get its memory. If it is `waiting`, the source may have been paused. */
  admit(size: number, receivedBytes: number, isProduce: boolean): 'small' | 'reserved' | 'waiting' {
    const pools = isProduce ? this.#memory.requests : this.#memory.controlRequests;
    if (this.#current === undefined) {
      this.#updateWindow(false);
      if (size <= pools.freeBytes) return 'small';
      const isProven = receivedBytes >= Math.min(PROOF_BYTES, size * PROOF_SHARE);
      if (!isProven || this.#isPaused || this.#isClosed) return 'waiting';
      this.#reserve(pools, size);
    }
    return this.#current!.isGranted ? 'reserved' : 'waiting';
  }

  /** Reports how much of the incomplete request has arrived. */
  received(bytes: number): void {
    this.#current?.received(bytes);
  }

  /** Ends the incomplete request, and returns its reservation if it has one. */
  complete(): Reservation | undefined {
    const reservation = this.#current;
    if (reservation === undefined) return undefined;
    this.#current = undefined;
    if (reservation.isGranted) return reservation;
    reservation.release(); // The rest had been read before the source was paused.
    this.#updateFlow();
    return undefined;
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#memory.connections--;
    this.#current = undefined;
    for (const reservation of this.#reservations) reservation.release();
  }

  /**
   * Counts a complete Produce request that has grown to `size` by decompression. `mayContinue` is called when the next one
   * may be decompressed: at once, or if this one has exceeded the pool, when it is released.
   */
  charge(size: number, mayContinue: () => void): Reservation | undefined {
    const pools = this.#memory.requests;
    const isCounted = size > pools.freeBytes && !this.#isClosed;
    const exceeds = isCounted && pools.slow.usedBytes + size > pools.slow.limitBytes;
    if (!exceeds) mayContinue();
    return isCounted ? this.#open(pools, pools.slow, size, true, exceeds ? mayContinue : undefined) : undefined;
  }

  #reserve(pools: ClientPools, size: number): void {
    this.#current = this.#open(pools, this.#poolFor(pools, size), size, false);
    this.#updateWindow(!this.#current.isGranted);
    this.#updateFlow();
  }

  /**
   * The kernel grows a receive buffer to megabytes, which a waiting producer fills. Thousands of them would exhaust the
   * host's TCP memory, and the kernel would then drop the packets of all connections.
   */
  #updateWindow(isWaiting: boolean): void {
    if (!isWaiting && !this.#isWindowLimited) return;
    const { fast, slow } = this.#memory.requests;
    const waiters = fast.waiterCount + slow.waiterCount + this.#memory.oversizedRequest.waiterCount;
    const isLimited = waiters > WAITERS_WITHOUT_WINDOW_LIMIT;
    if (isLimited && isWaiting) {
      const bytes = Math.floor((WINDOWS_PER_SHARE * (fast.limitBytes + slow.limitBytes)) / waiters);
      this.#source.limitReceiveWindow?.(Math.max(bytes, WINDOW_BYTES_MIN));
    } else if (!isLimited && this.#isWindowLimited) this.#source.limitReceiveWindow?.(undefined);
    this.#isWindowLimited = isLimited;
  }

  #open(
    pools: ClientPools,
    pool: MemoryPool,
    size: number,
    isInMemory: boolean,
    released?: () => void,
  ): RequestReservation {
    const reservation: RequestReservation = new RequestReservation(pools, pool, size, {
      isInMemory,
      granted: () => {
        this.#updateWindow(false);
        this.#updateFlow();
      },
      deadline: (progressAt) =>
        this.#isPaused || this.#current !== reservation
          ? instantAfter(progressAt, BLOCKED_MS)
          : instantAfter(Math.max(progressAt, this.#resumedAt) as Instant, STALL_MS),
      evict: () => this.#source.evict(`stalled in a request of ${size} bytes while other clients waited for memory`),
      started: (tookMs) => {
        this.#isFast = tookMs <= FAST_CLIENT_MS;
      },
      released: () => this.#reservations.delete(reservation) && released?.(),
    });
    this.#reservations.add(reservation);
    return reservation;
  }

  #poolFor(pools: ClientPools, size: number): MemoryPool {
    const { fast, slow } = pools;
    if (this.#isFast && fast.availableBytes >= size) return fast;
    // A fast client may borrow, because other fast clients may have stalled, as in a network partition.
    if (slow.availableBytes >= size) return slow;
    if (this.#isFast && size <= fast.limitBytes) return fast;
    // A larger request would make all others wait until the slow clients have emptied their pool.
    if (size <= slow.limitBytes / 2) return slow;
    return pools === this.#memory.requests ? this.#memory.oversizedRequest : this.#memory.oversizedControlRequest;
  }

  #updateFlow(): void {
    const isReading = !this.#isPaused && this.#current?.isGranted !== false;
    if (isReading === this.#isReading) return;
    this.#isReading = isReading;
    if (isReading) this.#source.resume();
    else this.#source.pause();
  }
}

/**
 * Called when a request is passed to its handler. Returns the reservation if the handler must release it. Only Produce
 * keeps its memory, because a request such as JoinGroup waits for other clients, whose requests must still be read.
 */
export function handOver(reservation: Reservation | undefined, isProduce: boolean): Reservation | undefined {
  if (isProduce) return reservation;
  reservation?.started();
  reservation?.release();
  return undefined;
}

interface ReservationOwner {
  /** The bytes are counted at once, even beyond the limit. */
  readonly isInMemory: boolean;
  granted(): void;
  deadline(progressAt: Instant): Instant;
  evict(): void;
  started(tookMs: number): void;
  released(): void;
}

/** The memory of one request. Until its handling starts, its connection can be closed to free that memory. */
class RequestReservation implements Reservation, MemoryHolder {
  readonly pool: MemoryPool;
  isGranted = false;
  readonly #pools: ClientPools;
  readonly #size: number;
  readonly #owner: ReservationOwner;
  #hold: Hold | undefined;
  #grantedAt = 0 as Instant;
  #progressAt = 0 as Instant;
  #progressBytes = 0;

  constructor(pools: ClientPools, pool: MemoryPool, size: number, owner: ReservationOwner) {
    this.#pools = pools;
    this.pool = pool;
    this.#size = size;
    this.#owner = owner;
    if (owner.isInMemory) pool.charge(size);
    if (owner.isInMemory || pool.tryAcquire(size)) {
      this.#hold = { release: () => pool.release(size) };
      this.#begin();
    } else {
      this.#hold = pools.reserve(pool, size, () => {
        this.#begin();
        owner.granted();
      });
    }
  }

  get isOversized(): boolean {
    return this.pool.limitBytes === 0;
  }

  get deadline(): Instant {
    return this.#owner.deadline(this.#progressAt);
  }

  evict(): void {
    this.#owner.evict();
  }

  received(bytes: number): void {
    if (bytes - this.#progressBytes < this.#size * PROGRESS_SHARE) return;
    this.#progressBytes = bytes;
    this.#progressAt = this.#pools.now();
  }

  started(): void {
    this.#pools.unwatch(this);
    this.#owner.started(this.#pools.now() - this.#grantedAt);
  }

  release(): void {
    this.#hold?.release();
    this.#hold = undefined;
    this.#pools.unwatch(this);
    this.#owner.released();
  }

  #begin(): void {
    this.isGranted = true;
    this.#grantedAt = this.#progressAt = this.#pools.now();
    this.#pools.watch(this);
  }
}
