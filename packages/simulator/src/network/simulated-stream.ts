import type { MessageStream, StreamEnd, StreamHandler } from '@moldau/core';
import type { Event } from '../kernel/event.ts';
import type { Life } from '../kernel/life.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Link } from './link.ts';

/** A message on its way; `last` says that its sender sends no more. Without bytes it says only that. */
interface Parcel {
  readonly bytes: Uint8Array | undefined;
  last: boolean;
  arrival: number;
  event: Event | undefined;
}

export interface StreamSide {
  readonly role: 'client' | 'server';
  readonly life: Life;
  /** Towards the other side. */
  readonly link: Link;
  readonly method: string;
  /** Bytes that may be under way or untaken before `send` answers false. */
  readonly creditBytes: number;
  /** Told when both sides are closed. */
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
  readonly #scheduler: Scheduler;
  readonly #what: string;
  #peer: SimulatedStream | undefined;
  #handler: StreamHandler | undefined;
  /** Sent by this side and not arrived, in order. Before the other side accepted, nothing leaves. */
  readonly #underway: Parcel[] = [];
  #lastArrival = 0;
  /** Arrived here and not taken: no receiver yet, or it paused. */
  readonly #inbox: Parcel[] = [];
  #paused = false;
  /** Sent by this side, not taken by the other. */
  #untakenBytes = 0;
  #waitsForCredit = false;
  #ended = false;
  /** The connection is broken, known here or not: what is sent now reaches nobody. */
  #severed = false;
  #closed = false;

  constructor(scheduler: Scheduler, side: StreamSide) {
    this.#scheduler = scheduler;
    this.side = side;
    this.#what = `${side.method} from ${side.life.name}`;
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
    const newest = this.#underway.at(-1);
    if (newest === undefined) this.#post({ bytes: undefined, last: true, arrival: 0, event: undefined });
    else newest.last = true;
    if (this.side.role === 'server') this.#closeSoon({ kind: 'ok' });
  }

  cancel(reason?: string): void {
    if (this.#closed || this.#severed) return;
    this.#inbox.length = 0;
    this.#severed = true;
    this.#closeSoon({ kind: 'cancelled' });
    if (this.#peer === undefined) return;
    const isTold = this.side.role === 'server' && reason !== undefined;
    const end: StreamEnd = isTold ? { kind: 'failed', message: reason } : { kind: 'cancelled' };
    this.#peer.#drop(0);
    this.#peer.#severed = true;
    this.#peer.closeAt(this.#scheduler.now + this.side.link.delay(), end);
  }

  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    if (this.#inbox.length > 0) this.#scheduler.after(0, this.side.life, 'resume', () => this.#takeInbox());
  }

  /** The other side is there. `accept` attaches its receiver; what was written before comes with the opening. */
  connect(peer: SimulatedStream, accept: () => void): void {
    this.#peer = peer;
    peer.#peer = this;
    accept();
    for (const parcel of this.#underway.splice(0)) peer.#arrive(parcel);
  }

  /**
   * The connection breaks. Each way any suffix of what is under way is lost; what survives, and the news of the break,
   * come as late as `delays` says.
   */
  sever(random: SeededRandom, delays: () => { survivorsMs: number; newsMs: number }): void {
    const other = this.#peer;
    if (other === undefined) this.closeAt(this.#scheduler.now + delays().newsMs, BROKEN);
    else
      for (const [from, to] of [[this, other] as const, [other, this] as const]) from.#breakWay(to, random, delays());
  }

  #breakWay(
    to: SimulatedStream,
    random: SeededRandom,
    { survivorsMs, newsMs }: { survivorsMs: number; newsMs: number },
  ) {
    if (this.#severed) return;
    this.#severed = true;
    if (random.chance(0.5)) this.#drop(random.integer(this.#underway.length + 1));
    for (const parcel of this.#underway) {
      parcel.event?.cancel();
      this.#dispatch(parcel, parcel.arrival + survivorsMs);
    }
    to.closeAt(Math.max(this.#lastArrival, this.#scheduler.now + this.side.link.delay() + newsMs), BROKEN);
  }

  /** The last call to the receiver, at this time unless it came before. */
  closeAt(time: number, end: StreamEnd): void {
    this.#scheduler.at(time, this.side.life, `${this.side.method} ${end.kind}`, () => this.#close(end));
  }

  /** The link healed. */
  retransmit(): void {
    this.#lastArrival = this.#scheduler.now;
    for (const parcel of this.#underway) {
      parcel.event?.cancel();
      this.#dispatch(parcel, this.#scheduler.now + this.side.link.delay());
    }
  }

  #post(parcel: Parcel): void {
    if (this.#severed) return;
    this.#underway.push(parcel);
    const heldMs = parcel.bytes === undefined ? 0 : this.side.intercept(this.side, parcel.bytes);
    if (this.#peer !== undefined) this.#dispatch(parcel, this.#scheduler.now + this.side.link.delay() + heldMs);
  }

  #dispatch(parcel: Parcel, arrival: number): void {
    const peer = this.#peer as SimulatedStream;
    this.#lastArrival = parcel.arrival = Math.max(arrival, this.#lastArrival);
    const deliver = () => this.#deliver(parcel);
    parcel.event = this.#scheduler.at(parcel.arrival, peer.side.life, this.#what, deliver, parcel.bytes?.length);
  }

  #deliver(parcel: Parcel): void {
    // A paused process finds in its socket what arrived before the cut.
    if (this.side.link.cutAt <= parcel.arrival || parcel !== this.#underway[0]) {
      if (!this.#severed) this.side.link.waitForHealing(this);
      return;
    }
    this.#underway.shift();
    (this.#peer as SimulatedStream).#arrive(parcel);
  }

  #arrive(parcel: Parcel): void {
    if (this.#closed) return;
    this.#inbox.push(parcel);
    this.#takeInbox();
  }

  #takeInbox(): void {
    while (this.#handler !== undefined && !this.#paused && !this.#closed) {
      const parcel = this.#inbox.shift();
      if (parcel === undefined) return;
      if (parcel.bytes !== undefined) {
        (this.#peer as SimulatedStream).#taken(parcel.bytes.length);
        this.#hand(this.#handler, parcel.bytes);
      }
      if (!parcel.last || this.#closed) continue;
      if (this.side.role === 'client') this.#close({ kind: 'ok' });
      else this.#handler.ended?.();
    }
  }

  /** Copied late: a sender that still writes into what it handed over, or has released it, is found out. */
  #hand(handler: StreamHandler, bytes: Uint8Array): void {
    const frame = this.side.life.frames?.take(bytes.length);
    frame?.bytes.set(bytes);
    frame?.finish();
    handler.message(frame?.bytes ?? (bytes.length === 0 ? NOTHING : Buffer.from(bytes)), frame);
  }

  #taken(bytes: number): void {
    this.#untakenBytes -= bytes;
    if (!this.#waitsForCredit || this.#untakenBytes >= this.side.creditBytes) return;
    this.#waitsForCredit = false;
    this.#scheduler.after(this.side.link.delay(), this.side.life, 'drained', () => {
      if (!this.#closed) this.#handler?.drained?.();
    });
  }

  /** Of what this side sent, only so many parcels still arrive. */
  #drop(kept: number): void {
    for (const parcel of this.#underway.splice(kept)) parcel.event?.cancel();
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
