import {
  type FilePages,
  type FileRegion,
  type Hold,
  isRegion,
  type MemoryBudget,
  type Part,
  ResponseAccount,
  totalLength,
} from '@moldau/core';

/** The sending side of a connection. */
export interface Outlet {
  /** Whether the kernel has all written bytes, so that `sendPages` cannot overtake them. */
  readonly isIdle: boolean;
  /** Whether the outlet encrypts, and so cannot send pages. It then gets only copies, in pieces of limited size. */
  readonly encrypts?: boolean;
  /** Returns false if the buffer is over its limit. `RegionSender.drained` is called when it has space again. */
  write(buffers: readonly Uint8Array[]): boolean;
  /**
   * Calls `written` when the kernel has these and all earlier bytes. It may never be called if the connection breaks.
   */
  writeThen(bytes: Uint8Array, written: () => void): void;
  /** Returns the bytes sent without a copy, or 0 if the socket is full. Returns undefined if that is impossible. */
  sendPages(pages: FilePages, position: number, length: number): number | undefined;
  /** Calls `resume` after the event loop has served other connections. */
  yieldThen(resume: () => void): void;
  /** Destroys the connection, because a partly sent response cannot be completed. The client must retry. */
  break(reason: string): void;
  /** Logs why the connection is about to be destroyed. `reason` continues a sentence that begins with the client. */
  logEviction?(reason: string): void;
}

/**
 * `sendfile` gives no notice when a full socket has space again, but an ordinary write does. So when the socket is
 * full, this many bytes of the region are sent as an ordinary write.
 */
const PROBE_BYTES = 4096;
/** The limit of one `sendfile`. Over loopback the call also does the receiver's work, and blocks all other requests. */
const PIECE_BYTES = 512 * 1024;
/** After this many bytes a sender yields to the event loop. */
const YIELD_BYTES = PIECE_BYTES / 2;
/** An outlet that encrypts gets buffers of up to this total size at once, without waiting for the previous ones. */
const UNQUEUED_BYTES_MAX = 64 * 1024;
const NOTHING = Buffer.alloc(0);
const SPARE_BYTES_MIN = 256 * 1024;
const SPARE_BYTES_MAX = 2 * 1024 * 1024;
const SPARES_MAX = 4;
/**
 * A TLS connection keeps a buffer of the size of its largest piece for as long as it is open. So the connections divide
 * these bytes among them, down to the size of one TLS record.
 */
const ENCRYPTED_BYTES = 16 * 1024 * 1024;
const TLS_RECORD_BYTES = 16 * 1024;

/** State that all senders share: the counts of region bytes, and reusable buffers for copies. */
export class RegionTraffic {
  sendfileBytes = 0;
  copiedBytes = 0;
  /** The number of open connections that encrypt. */
  encryptingSenders = 0;
  readonly #spares: Buffer[] = [];

  get encryptedPieceBytes(): number {
    const records = Math.floor(ENCRYPTED_BYTES / TLS_RECORD_BYTES / this.encryptingSenders);
    return Math.min(Math.max(records, 1) * TLS_RECORD_BYTES, SPARE_BYTES_MIN);
  }

  take(bytes: number): Buffer {
    const spare = this.#spares.pop();
    // A slow client keeps its buffer for long, so it must not get a much larger one than it needs.
    const fits = spare !== undefined && spare.length >= bytes && spare.length <= 2 * bytes;
    return fits ? spare : Buffer.allocUnsafeSlow(bytes);
  }

  giveBack(memory: Buffer): void {
    if (memory.length <= SPARE_BYTES_MAX && this.#spares.length < SPARES_MAX) this.#spares.push(memory);
  }
}

/**
 * Sends buffers and regions (ranges of a log file) in order. A region that is verified and cached goes from the page
 * cache to the socket. Any other is read, verified and written in pieces. While no region is queued, buffers go
 * straight to the outlet, unless they are large and it encrypts.
 */
export class RegionSender {
  readonly #outlet: Outlet;
  readonly #traffic: RegionTraffic;
  readonly #onDrained: () => void;
  /** The sender holds a reference to each queued region. */
  #queue: Part[] = [];
  /** The number of queued parts that are sent, and the bytes sent of the next one. */
  #first = 0;
  #skipped = 0;
  /** The bytes sent with `sendfile` since `#send` began. */
  #bytesSinceYield = 0;
  #hasSpace = true;
  /** Whether `write` has returned false, so that the caller waits for `onDrained`. */
  #owesDrained = false;
  #isClosed = false;
  #whenSent: (() => void) | undefined;
  /** The callbacks of `whenWritten` that wait for the queue to empty. */
  readonly #awaitingQueue: (() => void)[] = [];
  /** Counts the piece of a region that has been read and is not sent yet. */
  readonly #copies: ResponseAccount | undefined;
  #copyReservation: Hold | undefined;

  constructor(outlet: Outlet, traffic: RegionTraffic, onDrained: () => void, memory?: MemoryBudget) {
    const evict = (reason: string) => {
      outlet.logEviction?.(reason);
      outlet.break(reason);
    };
    this.#copies = memory && new ResponseAccount(memory.regionCopies, evict, { countsPieces: true });
    if (outlet.encrypts) traffic.encryptingSenders++;
    this.#outlet = outlet;
    this.#traffic = traffic;
    this.#onDrained = onDrained;
  }

  /**
   * Takes ownership of the buffers, and holds the regions until they are sent. Returns false if the outlet is full or a
   * part is still queued; the caller must then wait for `onDrained`.
   */
  write(parts: readonly Part[]): boolean {
    if (this.#isClosed || this.#whenSent !== undefined) return false;
    const wasEmpty = this.#queue.length === 0;
    const buffers = wasEmpty ? this.#unqueued(parts) : undefined;
    if (buffers !== undefined) this.#hasSpace = this.#outlet.write(buffers);
    else {
      for (const part of parts) {
        if (isRegion(part)) part.hold();
        this.#queue.push(part);
      }
      if (wasEmpty) this.#send();
    }
    const hasSpace = this.#hasSpace && this.#queue.length === 0;
    this.#owesDrained ||= !hasSpace;
    return hasSpace;
  }

  /** Returns what to write at once, or undefined if the parts must be queued. */
  #unqueued(parts: readonly Part[]): readonly Uint8Array[] | undefined {
    if (parts.some(isRegion)) return undefined;
    const buffers = parts as readonly Uint8Array[];
    if (!this.#outlet.encrypts) return buffers;
    const bytes = totalLength(buffers);
    return bytes <= UNQUEUED_BYTES_MAX ? [Buffer.concat(buffers, bytes)] : undefined;
  }

  /** Calls `written` when the outlet no longer reads the parts so far. It may never be called if the connection breaks. */
  whenWritten(written: () => void): void {
    if (this.#isClosed) return;
    if (this.#queue.length > 0) this.#awaitingQueue.push(written);
    else if (this.#outlet.isIdle) written();
    else this.#outlet.writeThen(NOTHING, written);
  }

  /** Call this when the outlet is below its limit again. */
  drained(): void {
    this.#hasSpace = true;
    this.#notifyDrained();
  }

  /** Accepts no more parts. Calls `sent` when the outlet has received everything, which may be at once. */
  end(sent: () => void): void {
    this.#whenSent = sent;
    if (this.#queue.length === 0) sent();
  }

  /** Discards the queue, because the connection has closed. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    if (this.#outlet.encrypts) this.#traffic.encryptingSenders--;
    this.#copyReservation?.release();
    this.#copies?.close();
    for (const part of this.#queue.splice(0).slice(this.#first)) if (isRegion(part)) part.release();
  }

  /** Sends until the queue is empty or the sender must wait. After a wait, `#resume` continues. */
  #send(): void {
    this.#bytesSinceYield = 0;
    for (let part = this.#queue[this.#first]; part !== undefined; part = this.#queue[this.#first]) {
      if (this.#skipped === part.length) this.#finish(part);
      else if (this.#outlet.encrypts) return this.#copyParts();
      else if (!isRegion(part)) this.#writeBuffers();
      else if (!this.#sendRegion(part)) return;
    }
    this.#queue = [];
    this.#first = 0;
    for (const written of this.#awaitingQueue.splice(0)) this.whenWritten(written);
  }

  readonly #resume = (): void => {
    if (this.#isClosed) return;
    this.#send();
    if (this.#queue.length === 0 && this.#whenSent !== undefined) this.#whenSent();
    else this.#notifyDrained();
  };

  #finish(part: Part): void {
    this.#first++;
    this.#skipped = 0;
    if (isRegion(part)) part.release();
  }

  #writeBuffers(): void {
    const first = this.#first;
    while (this.#first < this.#queue.length && !isRegion(this.#queue[this.#first]!)) this.#first++;
    this.#hasSpace = this.#outlet.write(this.#queue.slice(first, this.#first) as Uint8Array[]);
  }

  /** Returns false if the sender must wait. */
  #sendRegion(region: FileRegion): boolean {
    const outlet = this.#outlet;
    const { pages } = region.file;
    if (!outlet.isIdle) outlet.writeThen(NOTHING, this.#resume);
    else if (this.#bytesSinceYield >= YIELD_BYTES) outlet.yieldThen(this.#resume);
    else if (pages === undefined || !region.isSound(this.#skipped)) this.#copy(region);
    else return this.#sendPiece(region, pages);
    return false;
  }

  #sendPiece(region: FileRegion, pages: FilePages): boolean {
    const length = Math.min(region.length - this.#skipped, PIECE_BYTES);
    const sent = this.#outlet.sendPages(pages, region.position + this.#skipped, length);
    if (sent === undefined) {
      this.#copy(region);
      return false;
    }
    this.#skipped += sent;
    this.#bytesSinceYield += sent;
    this.#traffic.sendfileBytes += sent;
    if (sent < length) this.#waitForSpace(region, pages);
    return sent === length;
  }

  #waitForSpace(region: FileRegion, pages: FilePages): void {
    const bytes = Buffer.allocUnsafe(Math.min(PROBE_BYTES, region.length - this.#skipped));
    if (pages.read(bytes, region.position + this.#skipped) < bytes.length) this.#copy(region);
    else this.#writeCopy(bytes, this.#resume);
  }

  /**
   * Joins the next parts into one piece, which takes one system call. It ends before a region that needs a checksum or a
   * disk read.
   */
  #copyParts(): void {
    const pieceBytes = this.#traffic.encryptedPieceBytes;
    const memory = this.#traffic.take(pieceBytes);
    let filled = 0;
    for (let part = this.#queue[this.#first]; part && filled < pieceBytes; part = this.#queue[this.#first]) {
      const into = memory.subarray(filled, Math.min(filled + part.length - this.#skipped, pieceBytes));
      if (!isRegion(part)) into.set(part.subarray(this.#skipped, this.#skipped + into.length));
      else if (into.length > 0 && !this.#readCached(part, into)) break;
      filled += into.length;
      this.#skipped += into.length;
      if (this.#skipped === part.length) this.#finish(part);
    }
    if (filled > 0) return this.#outlet.writeThen(memory.subarray(0, filled), this.#resumeAfter(memory));
    this.#traffic.giveBack(memory);
    this.#copy(this.#queue[this.#first] as FileRegion);
  }

  #readCached(region: FileRegion, into: Buffer): boolean {
    const { pages } = region.file;
    if (pages === undefined || !region.isSound(this.#skipped)) return false;
    if (pages.read(into, region.position + this.#skipped) < into.length) return false;
    this.#traffic.copiedBytes += into.length;
    return true;
  }

  /** Waits for the memory of the region's next piece. */
  #copy(region: FileRegion): void {
    const bytes = region.copyBytes(this.#skipped);
    const copies = this.#copies;
    if (copies === undefined || bytes <= copies.allowanceBytes) this.#read(region);
    else {
      this.#copyReservation = copies.reserve(bytes, () => {
        this.#copyReservation!.release();
        this.#read(region);
      });
    }
  }

  #read(region: FileRegion): void {
    let memory: Buffer;
    const take = (bytes: number) => {
      memory = this.#traffic.take(bytes);
      this.#copies?.charge([memory]);
      return memory;
    };
    region.copy(this.#skipped, take, (error, bytes) => {
      if (this.#isClosed) return;
      if (error !== null) {
        this.close();
        return this.#outlet.break(error.message);
      }
      this.#writePieces(bytes!, this.#resumeAfter(memory));
    });
  }

  #writePieces(bytes: Buffer, written: () => void): void {
    const pieceBytes = this.#outlet.encrypts ? this.#traffic.encryptedPieceBytes : bytes.length;
    if (bytes.length <= pieceBytes) this.#writeCopy(bytes, written);
    else this.#writeCopy(bytes.subarray(0, pieceBytes), () => this.#writePieces(bytes.subarray(pieceBytes), written));
  }

  #resumeAfter(spare: Buffer): () => void {
    return () => {
      this.#traffic.giveBack(spare);
      this.#copies?.sent();
      // TLS reports a write within the same iteration, so all senders would go on until their sockets are full.
      if (this.#outlet.encrypts && this.#first < this.#queue.length) this.#outlet.yieldThen(this.#resume);
      else this.#resume();
    };
  }

  #writeCopy(bytes: Buffer, written: () => void): void {
    this.#skipped += bytes.length;
    this.#traffic.copiedBytes += bytes.length;
    this.#outlet.writeThen(bytes, written);
  }

  #notifyDrained(): void {
    if (!this.#owesDrained || !this.#hasSpace || this.#queue.length > 0 || this.#isClosed) return;
    this.#owesDrained = false;
    this.#onDrained();
  }
}
