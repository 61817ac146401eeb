import { countBoundReached, type Hold, type Instant, instantAfter, type Ports, type Timer } from '@moldau/core';

type CachePorts = Pick<Ports, 'clock' | 'timers' | 'metrics'>;

interface Entry {
  /** If it has a `hold` on pooled memory, the cache releases that with the entry. */
  readonly value: unknown;
  readonly bytes: number;
  readonly keptUntil: Instant;
}

/**
 * How long a download waits for its reader before it may be evicted. The reader may have gone, and others wait for the
 * room meanwhile. Only a second download of the same bytes shows that it is merely slow.
 */
const KEPT_MS = { first: 2000, again: 30_000 };
const EXPIRED_KEYS_MAX = 10_000;

/**
 * The memory for downloads. Room is reserved before a request, and an entry stays until it was read once, so that many
 * readers take turns instead of evicting each other's chunks.
 */
export class RemoteCache {
  readonly #ports: CachePorts;
  readonly #capacity: number;
  readonly #unread = new Map<string, Entry>();
  /** The unread entries that no reader has requested. */
  readonly #ahead = new Map<string, Entry>();
  /** The entries that may be evicted, least recently used first. */
  readonly #read = new Map<string, Entry>();
  /** The keys whose readers did not come in time, oldest first. */
  readonly #expired = new Set<string>();
  readonly #queue = new Set<{ readonly bytes: number; readonly granted: () => void }>();
  /** The bytes that are reserved or unread. */
  #heldBytes = 0;
  #readBytes = 0;
  #timer: Timer | undefined;

  constructor(ports: CachePorts, capacity: number) {
    this.#ports = ports;
    this.#capacity = capacity;
  }

  get bytes(): number {
    return this.#heldBytes + this.#readBytes;
  }

  has(key: string): boolean {
    return this.#unread.has(key) || this.#read.has(key);
  }

  /** Returns an entry, which counts as read from now on. */
  take<Value>(key: string): Value | undefined {
    const entry = this.#unread.get(key) ?? this.#read.get(key);
    if (entry === undefined) return undefined;
    this.#expired.delete(key);
    this.#markRead(key, entry);
    this.#grant();
    return entry.value as Value;
  }

  /** Calls `granted` when there is room, possibly at once. Requests are served in order. */
  reserve(bytes: number, granted: () => void): void {
    const request = { bytes, granted };
    this.#queue.add(request);
    this.#grant();
    if (this.#queue.has(request)) countBoundReached(this.#ports.metrics, 'remote-cache');
  }

  /** Reserves room for reading ahead, which gets at most half of the cache and never delays a reader that waits. */
  tryReserve(bytes: number): boolean {
    if (this.#queue.size > 0 || this.#heldBytes + bytes > this.#capacity / 2) return false;
    this.#hold(bytes);
    return true;
  }

  /** Returns reserved room that is not needed after all. */
  release(bytes: number): void {
    this.#heldBytes -= bytes;
    this.#grant();
  }

  /** Adds an entry, which counts as unread. An index or manifest needs no reservation, because its size is unknown before. */
  add(key: string, value: unknown, bytes: number, reservedBytes: number, isReadAhead = false): void {
    const keptMs = isReadAhead || this.#expired.has(key) ? KEPT_MS.again : KEPT_MS.first;
    const entry = { value, bytes, keptUntil: instantAfter(this.#ports.clock.now(), keptMs) };
    this.#remove(key);
    this.#unread.set(key, entry);
    if (isReadAhead) this.#ahead.set(key, entry);
    this.#hold(bytes - reservedBytes);
    this.#grant();
  }

  /** Drops what may be evicted. */
  shrink(): void {
    this.#grant();
    for (const key of this.#read.keys()) this.#remove(key);
  }

  close(): void {
    this.#timer?.cancel();
    this.#queue.clear();
  }

  #remove(key: string): void {
    this.#heldBytes -= this.#unread.get(key)?.bytes ?? 0;
    this.#readBytes -= this.#read.get(key)?.bytes ?? 0;
    const hold = ((this.#unread.get(key) ?? this.#read.get(key))?.value as { readonly hold?: Hold } | undefined)?.hold;
    // `take` can evict the entry that it returns, so its caller has the rest of this turn to add a hold of its own.
    if (hold !== undefined) void Promise.resolve().then(() => hold.release());
    for (const entries of [this.#unread, this.#ahead, this.#read]) entries.delete(key);
  }

  #markRead(key: string, entry: Entry): void {
    this.#ahead.delete(key);
    if (this.#unread.delete(key)) {
      this.#heldBytes -= entry.bytes;
      this.#readBytes += entry.bytes;
    }
    this.#read.delete(key);
    this.#read.set(key, entry);
  }

  #hold(bytes: number): void {
    this.#heldBytes += bytes;
    for (const key of this.#read.keys()) {
      if (this.bytes <= this.#capacity) return;
      this.#remove(key);
    }
  }

  #expire(key: string, entry: Entry): void {
    if (this.#expired.size >= EXPIRED_KEYS_MAX) this.#expired.delete(this.#expired.values().next().value!);
    this.#expired.add(key);
    this.#markRead(key, entry);
  }

  /** Gives up chunks that were read ahead until there is room. A chunk that is larger than the cache gets it alone. */
  #makeRoom(bytes: number): boolean {
    const fits = () => this.#heldBytes === 0 || this.#heldBytes + bytes <= this.#capacity;
    for (const [key, entry] of this.#ahead) {
      if (fits()) break;
      this.#markRead(key, entry);
    }
    return fits();
  }

  #grant(): void {
    const { clock, timers } = this.#ports;
    const now = clock.now();
    for (const [key, entry] of this.#unread) if (entry.keptUntil <= now) this.#expire(key, entry);
    for (const request of this.#queue) {
      if (!this.#makeRoom(request.bytes)) break;
      this.#queue.delete(request);
      this.#hold(request.bytes);
      request.granted();
    }
    if (this.#queue.size === 0 || this.#unread.size === 0) return;
    this.#timer?.cancel();
    const next = this.#unread.values().reduce((first, { keptUntil }) => Math.min(first, keptUntil), Infinity);
    this.#timer = timers.at(next as Instant, () => this.#grant());
  }
}
