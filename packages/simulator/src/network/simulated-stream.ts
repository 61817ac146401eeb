import type { MessageStream, StreamEnd, StreamHandler } from '@moldau/core';
import type { Event } from '../kernel/event.ts';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Link } from './link.ts';

/** A message in flight. `last` marks the end of the stream, and a packet without bytes carries only that mark. */
interface Packet {
  readonly bytes: Uint8Array | undefined;
  last: boolean;
  arrival: number;
  event: Event | undefined;
}

export interface StreamSide {
  readonly role: 'client' | 'server';
  readonly incarnation: Incarnation;
  /** The link to the other side. */
  readonly link: Link;
  readonly method: string;
  /** The bytes that may be in flight or unread before `send` returns false. */
  readonly creditBytes: number;
  /** Called when both sides are closed. */
  readonly finished: () => void;
  readonly intercept: Interceptor;
}

/** Sees a message when `sender` sends it, and returns by how many milliseconds it is delayed. */
export type Interceptor = (sender: StreamSide, bytes: Uint8Array) => number;

const NOTHING = Buffer.alloc(0);
const BROKEN: StreamEnd = { kind: 'unavailable', message: 'the connection broke' };

/** One side of a stream between two simulated machines. */
export class SimulatedStream implements MessageStream {
  readonly side: StreamSide;
  /** A stream that stands for a plain connection delivers a longer message in pieces, and can pause between them. */
  readBytesMax = Number.POSITIVE_INFINITY;
  readonly #scheduler: Scheduler;
  readonly #what: string;
  #peer: SimulatedStream | undefined;
  #handler: StreamHandler | undefined;
  /**
   * The packets that this side sent and that have not arrived, in order. They are held until the peer accepts the
   * stream.
   */
  readonly #inFlight: Packet[] = [];
  #lastArrival = 0;
  /** The packets that have arrived while there is no handler or the stream is paused. */
  readonly #inbox: Packet[] = [];
  #paused = false;
  /** The bytes that this side has sent and the peer has not read. */
  #untakenBytes = 0;
  #waitsForCredit = false;
  #ended = false;
  /** Whether the connection is broken, even if this side does not know yet. Messages sent now are dropped. */
  #severed = false;
  /** Set if the connection broke before the peer accepted it. The peer cannot notice that before this time. */
  #breakNoticeAt: number | undefined;
  #closed = false;

  constructor(scheduler: Scheduler, side: StreamSide) {
    this.#scheduler = scheduler;
    this.side = side;
    this.#what = `${side.method} from ${side.incarnation.name}`;
  }

  get closed(): boolean {
    return this.#closed;
  }

  receive(handler: StreamHandler): void {
    this.#handler = handler;
    this.resume();
  }

  send(bytes: Uint8Array): boolean {
    if (this.#ended || this.#closed) return true;
    this.#untakenBytes += bytes.length;
    this.#post({ bytes, last: false, arrival: 0, event: undefined });
    this.#waitsForCredit = this.#untakenBytes >= this.side.creditBytes;
    return !this.#waitsForCredit;
  }

  end(): void {
    if (this.#ended || this.#closed) return;
    this.#ended = true;
    const newest = this.#inFlight.at(-1);
    if (newest === undefined) this.#post({ bytes: undefined, last: true, arrival: 0, event: undefined });
    else newest.last = true;
    if (this.side.role === 'server') this.#closeSoon({ kind: 'ok' });
  }

  cancel(reason?: string): void {
    if (this.#closed || this.#severed) return;
    this.#inbox.length = 0;
    this.#severed = true;
    this.#closeSoon({ kind: 'cancelled' });
    if (this.#peer === undefined) {
      this.#breakNoticeAt ??= this.#scheduler.now;
      return;
    }
    const reportsReason = this.side.role === 'server' && reason !== undefined;
    const end: StreamEnd = reportsReason ? { kind: 'failed', message: reason } : { kind: 'cancelled' };
    this.#peer.#drop(0);
    this.#peer.#severed = true;
    this.#peer.closeAt(this.#scheduler.now + this.side.link.delay(), end);
  }

  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    if (this.#inbox.length > 0) this.#scheduler.after(0, this.side.incarnation, 'resume', () => this.#takeInbox());
  }

  /** Connects the two sides. `accept` attaches the peer's handler, and the messages that have crossed the link are then delivered. */
  connect(peer: SimulatedStream, accept: () => void): void {
    this.#peer = peer;
    peer.#peer = this;
    accept();
    const { now } = this.#scheduler;
    const sent = this.#inFlight.splice(0, this.#inFlight.findLastIndex(({ arrival }) => arrival <= now) + 1);
    for (const packet of this.#inFlight) this.#dispatch(packet, packet.arrival);
    for (const packet of sent) peer.#arrive(packet);
    if (this.#breakNoticeAt === undefined) return;
    this.#severed = peer.#severed = true;
    peer.closeAt(Math.max(this.#lastArrival, this.#breakNoticeAt), BROKEN);
  }

  /**
   * Breaks the connection. In each direction a random suffix of the packets in flight is lost. `delays` says how late
   * the remaining packets and the notice of the break arrive.
   */
  sever(random: SeededRandom, delays: () => { survivorsMs: number; noticeMs: number }): void {
    const other = this.#peer;
    if (other === undefined) {
      const noticeAt = this.#scheduler.now + delays().noticeMs;
      this.#breakNoticeAt ??= noticeAt;
      this.closeAt(noticeAt, BROKEN);
    } else
      for (const [from, to] of [[this, other] as const, [other, this] as const])
        from.#breakDirection(to, random, delays());
  }

  #breakDirection(
    to: SimulatedStream,
    random: SeededRandom,
    { survivorsMs, noticeMs }: { survivorsMs: number; noticeMs: number },
  ) {
    if (this.#severed) return;
    this.#severed = true;
    if (random.chance(0.5)) this.#drop(random.integer(this.#inFlight.length + 1));
    for (const packet of this.#inFlight) {
      packet.event?.cancel();
      this.#dispatch(packet, packet.arrival + survivorsMs);
    }
    to.closeAt(Math.max(this.#lastArrival, this.#scheduler.now + this.side.link.delay() + noticeMs), BROKEN);
  }

  /** Closes this side at the given time, unless it is closed before. */
  closeAt(time: number, end: StreamEnd): void {
    this.#scheduler.at(time, this.side.incarnation, `${this.side.method} ${end.kind}`, () => this.#close(end));
  }

  /** Sends the packets in flight again after the link has healed. */
  retransmit(): void {
    const { link } = this.side;
    this.#lastArrival = this.#scheduler.now;
    for (const packet of this.#inFlight) {
      packet.event?.cancel();
      this.#dispatch(packet, link.throughput.transfer(this.#scheduler.now, packet.bytes?.length ?? 0) + link.delay());
    }
  }

  #post(packet: Packet): void {
    if (this.#severed) return;
    this.#inFlight.push(packet);
    const heldMs = packet.bytes === undefined ? 0 : this.side.intercept(this.side, packet.bytes);
    packet.arrival = this.side.link.throughput.transfer(this.#scheduler.now, packet.bytes?.length ?? 0);
    if (this.#peer !== undefined) this.#dispatch(packet, packet.arrival + this.side.link.delay() + heldMs);
  }

  #dispatch(packet: Packet, arrival: number): void {
    const peer = this.#peer as SimulatedStream;
    this.#lastArrival = packet.arrival = Math.max(arrival, this.#lastArrival);
    const deliver = () => this.#deliver(packet);
    packet.event = this.#scheduler.at(packet.arrival, peer.side.incarnation, this.#what, deliver, packet.bytes?.length);
  }

  #deliver(packet: Packet): void {
    // The cut is compared with the arrival time, not with now: a paused process still receives what arrived before it.
    if (this.side.link.cutAt <= packet.arrival || packet !== this.#inFlight[0]) {
      if (!this.#severed) this.side.link.waitForHealing(this);
      return;
    }
    this.#inFlight.shift();
    (this.#peer as SimulatedStream).#arrive(packet);
  }

  #arrive(packet: Packet): void {
    if (this.#closed) return;
    const { incarnation } = this.side;
    incarnation.largestMessageBytes = Math.max(incarnation.largestMessageBytes, packet.bytes?.length ?? 0);
    this.#inbox.push(packet);
    this.#takeInbox();
  }

  #takeInbox(): void {
    while (this.#handler !== undefined && !this.#paused && !this.#closed) {
      const packet = this.#nextRead();
      if (packet === undefined) return;
      if (packet.bytes !== undefined) {
        (this.#peer as SimulatedStream).#taken(packet.bytes.length);
        this.#handOver(this.#handler, packet.bytes);
      }
      if (!packet.last || this.#closed) continue;
      if (this.side.role === 'client') this.#close({ kind: 'ok' });
      else this.#handler.ended?.();
    }
  }

  #nextRead(): Packet | undefined {
    const [first] = this.#inbox;
    if (first?.bytes === undefined || first.bytes.length <= this.readBytesMax) return this.#inbox.shift();
    this.#inbox[0] = { ...first, bytes: first.bytes.subarray(this.readBytesMax) };
    return { ...first, bytes: first.bytes.subarray(0, this.readBytesMax), last: false };
  }

  /** Copies the bytes only on delivery, which exposes a sender that modifies or releases a buffer after sending it. */
  #handOver(handler: StreamHandler, bytes: Uint8Array): void {
    const frame = this.side.incarnation.frames?.take(bytes.length);
    frame?.bytes.set(bytes);
    frame?.finish();
    handler.message(frame?.bytes ?? (bytes.length === 0 ? NOTHING : Buffer.from(bytes)), frame);
  }

  #taken(bytes: number): void {
    this.#untakenBytes -= bytes;
    if (!this.#waitsForCredit || this.#untakenBytes >= this.side.creditBytes) return;
    this.#waitsForCredit = false;
    this.#scheduler.after(this.side.link.delay(), this.side.incarnation, 'drained', () => {
      if (!this.#closed) this.#handler?.drained?.();
    });
  }

  /** Drops all packets in flight from this side except the first `kept`. */
  #drop(kept: number): void {
    for (const packet of this.#inFlight.splice(kept)) packet.event?.cancel();
    this.side.link.forget(this);
  }

  #closeSoon(end: StreamEnd): void {
    this.closeAt(this.#scheduler.now + (end.kind === 'ok' ? this.side.link.delay() : 0), end);
  }

  #close(end: StreamEnd): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#inbox.length = 0;
    if (this.#peer === undefined || this.#peer.#closed) this.side.finished();
    this.#handler?.closed(end);
  }
}
