import { type FilePages, type FileRegion, isRegion, type Part } from '@moldau/core';

/** The sending side of a connection. */
export interface Outlet {
  /** Everything written is with the system, so what bypasses `write` keeps its place. */
  readonly isIdle: boolean;
  /** False: over the limit, until `RegionSender.drained`. */
  write(buffers: readonly Uint8Array[]): boolean;
  /** `left` comes when these bytes and all before are with the system; perhaps never if the connection breaks. */
  writeThen(bytes: Uint8Array, left: () => void): void;
  /** Answers how many bytes the system took without a copy, 0 when it has no room. Undefined: it cannot, as under TLS. */
  sendPages(pages: FilePages, position: number, length: number): number | undefined;
  /** `goOn` comes when the loop has looked at other connections. */
  giveWay(goOn: () => void): void;
  /** An answer has begun and cannot be finished: the client has to ask again. */
  break(reason: string): void;
}

/** Nobody tells when a full socket has room again, except to a write. So this much of a region goes as one. */
const PROBE_BYTES = 4096;
/** Of one `sendfile`. Over loopback it does the receiver's work too, and all other requests wait for it. */
const PIECE_BYTES = 512 * 1024;
/** After so many a sender gives way to others. */
const TURN_BYTES = PIECE_BYTES / 2;
const NOTHING = Buffer.alloc(0);
const SPARE_BYTES_MIN = 256 * 1024;
const SPARE_BYTES_MAX = 2 * 1024 * 1024;
const SPARES_MAX = 4;

/** What senders share: the count of what left as regions, and memory for copies. */
export class RegionTraffic {
  sendfileBytes = 0;
  copiedBytes = 0;
  readonly #spares: Buffer[] = [];

  take(bytes: number): Buffer {
    const spare = this.#spares.pop();
    return spare !== undefined && spare.length >= bytes
      ? spare
      : Buffer.allocUnsafeSlow(Math.max(bytes, SPARE_BYTES_MIN));
  }

  giveBack(memory: Buffer): void {
    if (memory.length <= SPARE_BYTES_MAX && this.#spares.length < SPARES_MAX) this.#spares.push(memory);
  }
}

/**
 * Sends buffers and regions in the order written. A sound region goes from the page cache to the socket; any other is read,
 * checked and written in pieces. While no region waits, buffers pass right through.
 */
export class RegionSender {
  readonly #outlet: Outlet;
  readonly #traffic: RegionTraffic;
  readonly #onDrained: () => void;
  /** Its regions are held. */
  #queue: Part[] = [];
  /** Parts of it that are gone, and bytes of the next. */
  #first = 0;
  #skipped = 0;
  /** By `sendfile`, since `#send` began. */
  #turnBytes = 0;
  #hasRoom = true;
  /** `write` has answered false. */
  #owesDrained = false;
  #isClosed = false;
  #whenSent: (() => void) | undefined;

  constructor(outlet: Outlet, traffic: RegionTraffic, onDrained: () => void) {
    this.#outlet = outlet;
    this.#traffic = traffic;
    this.#onDrained = onDrained;
  }

  /** See `ByteStream.write`. False, too, for as long as a part waits. */
  write(parts: readonly Part[]): boolean {
    if (this.#isClosed || this.#whenSent !== undefined) return false;
    const wasEmpty = this.#queue.length === 0;
    if (wasEmpty && !parts.some(isRegion)) this.#hasRoom = this.#outlet.write(parts as readonly Uint8Array[]);
    else {
      for (const part of parts) {
        if (isRegion(part)) part.hold();
        this.#queue.push(part);
      }
      if (wasEmpty) this.#send();
    }
    const hasRoom = this.#hasRoom && this.#queue.length === 0;
    this.#owesDrained ||= !hasRoom;
    return hasRoom;
  }

  /** The outlet is below its limit again. */
  drained(): void {
    this.#hasRoom = true;
    this.#tellDrained();
  }

  /** Takes nothing more. `sent` comes when the outlet has all that was written, at once if it does now. */
  end(sent: () => void): void {
    this.#whenSent = sent;
    if (this.#queue.length === 0) sent();
  }

  /** The connection is gone, and what waits with it. */
  close(): void {
    this.#isClosed = true;
    for (const part of this.#queue.splice(0).slice(this.#first)) if (isRegion(part)) part.release();
  }

  /** Until the queue is empty or something has to be waited for; then `#goOn` comes. */
  #send(): void {
    this.#turnBytes = 0;
    for (let part = this.#queue[this.#first]; part !== undefined; part = this.#queue[this.#first]) {
      if (!isRegion(part)) this.#writeBuffers();
      else if (this.#skipped < part.length) {
        if (!this.#sendRegion(part)) return;
      } else {
        this.#first++;
        this.#skipped = 0;
        part.release();
      }
    }
    this.#queue = [];
    this.#first = 0;
  }

  readonly #goOn = (): void => {
    if (this.#isClosed) return;
    this.#send();
    if (this.#queue.length === 0 && this.#whenSent !== undefined) this.#whenSent();
    else this.#tellDrained();
  };

  #writeBuffers(): void {
    const first = this.#first;
    while (this.#first < this.#queue.length && !isRegion(this.#queue[this.#first]!)) this.#first++;
    this.#hasRoom = this.#outlet.write(this.#queue.slice(first, this.#first) as Uint8Array[]);
  }

  /** False: something has to be waited for. */
  #sendRegion(region: FileRegion): boolean {
    const outlet = this.#outlet;
    const { pages } = region.file;
    if (!outlet.isIdle) outlet.writeThen(NOTHING, this.#goOn);
    else if (this.#turnBytes >= TURN_BYTES) outlet.giveWay(this.#goOn);
    else if (pages === undefined || !region.isSound(this.#skipped)) this.#copy(region);
    else return this.#sendPiece(region, pages);
    return false;
  }

  #sendPiece(region: FileRegion, pages: FilePages): boolean {
    const length = Math.min(region.length - this.#skipped, PIECE_BYTES);
    const sent = this.#outlet.sendPages(pages, region.position + this.#skipped, length);
    if (sent === undefined) {
      this.#copyPages(region, pages);
      return false;
    }
    this.#skipped += sent;
    this.#turnBytes += sent;
    this.#traffic.sendfileBytes += sent;
    if (sent < length) this.#waitForRoom(region, pages);
    return sent === length;
  }

  #waitForRoom(region: FileRegion, pages: FilePages): void {
    const bytes = Buffer.allocUnsafe(Math.min(PROBE_BYTES, region.length - this.#skipped));
    if (pages.read(bytes, region.position + this.#skipped) < bytes.length) this.#copy(region);
    else this.#writeCopy(bytes, this.#goOn);
  }

  /** A piece of what is sound needs no check, and no wait for the disk. */
  #copyPages(region: FileRegion, pages: FilePages): void {
    const memory = this.#traffic.take(SPARE_BYTES_MIN);
    const bytes = memory.subarray(0, Math.min(SPARE_BYTES_MIN, region.length - this.#skipped));
    if (pages.read(bytes, region.position + this.#skipped) < bytes.length) this.#copy(region);
    else this.#writeSpare(bytes, memory);
  }

  #copy(region: FileRegion): void {
    let memory: Buffer;
    const take = (bytes: number) => {
      memory = this.#traffic.take(bytes);
      return memory;
    };
    region.copy(this.#skipped, take, (error, bytes) => {
      if (this.#isClosed) return;
      if (error !== null) {
        this.close();
        return this.#outlet.break(error.message);
      }
      this.#writeSpare(bytes!, memory);
    });
  }

  #writeSpare(bytes: Buffer, memory: Buffer): void {
    this.#writeCopy(bytes, () => {
      this.#traffic.giveBack(memory);
      this.#goOn();
    });
  }

  #writeCopy(bytes: Buffer, left: () => void): void {
    this.#skipped += bytes.length;
    this.#traffic.copiedBytes += bytes.length;
    this.#outlet.writeThen(bytes, left);
  }

  #tellDrained(): void {
    if (!this.#owesDrained || !this.#hasRoom || this.#queue.length > 0 || this.#isClosed) return;
    this.#owesDrained = false;
    this.#onDrained();
  }
}
