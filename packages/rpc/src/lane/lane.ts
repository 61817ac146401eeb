import {
  type ByteReceiver,
  type ByteStream,
  type Clock,
  type FrameMemory,
  FrameReader,
  type Hold,
  type Instant,
  type MessageStream,
  type Part,
  type StreamEnd,
  type StreamHandler,
  type Timer,
  type Timers,
} from '@moldau/core';
import { MESSAGE_BYTES_MAX } from '../stream-limits.ts';
import { FrameKind, frameHeader, KIND_BYTES } from './lane-format.ts';

export interface LaneOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  /** A longer message ends the stream. */
  readonly messageBytesMax?: number;
  /** Where long messages are read into; without it they are left to the collector. */
  readonly frames?: FrameMemory;
}

/** The call of `Lanes.Open` that a lane belongs to. */
type Call = Pick<MessageStream, 'end' | 'cancel'>;

/** Who cancels leaves the connection to the peer for so long, or the peer could see it break before it hears why. */
const LINGER_MS = 1000;
const BROKEN: StreamEnd = { kind: 'unavailable', message: 'the connection broke' };

/** Takes what arrives for lanes that are over. */
const nowhere = Buffer.allocUnsafeSlow(64 * 1024);

/**
 * One stream on a connection of its own, from the greeting on. Messages and good ends travel here. Cancellations travel on
 * the call, which also notices a silent peer. A side whose connection has closed ends the call, and the other way round.
 */
export class Lane implements MessageStream, ByteReceiver {
  readonly #side: 'client' | 'server';
  readonly #bytes: ByteStream;
  readonly #call: Call;
  readonly #options: LaneOptions;
  readonly #messageBytesMax: number;
  readonly #reader: FrameReader;
  #handler: StreamHandler | undefined;
  /** Frames that were read while nobody took them, one read's worth at most; those before `#taken` are gone. */
  #waiting: [frame: Buffer, hold: Hold | undefined][] = [];
  #taken = 0;
  #isPaused = false;
  #hasEnded = false;
  #peerHasEnded = false;
  #linger: Timer | undefined;
  /** Set once; afterwards the handler hears of this and nothing else. */
  #end: StreamEnd | undefined;

  constructor(side: 'client' | 'server', bytes: ByteStream, call: Call, options: LaneOptions) {
    this.#side = side;
    this.#bytes = bytes;
    this.#call = call;
    this.#options = options;
    this.#messageBytesMax = options.messageBytesMax ?? MESSAGE_BYTES_MAX;
    this.#reader = new FrameReader(KIND_BYTES + this.#messageBytesMax, options.frames);
  }

  receive(handler: StreamHandler): void {
    this.#handler = handler;
    if (this.#end) this.#after(0, () => this.#tellClosed());
    else this.#goOn();
  }

  send(bytes: Uint8Array): boolean {
    return this.sendParts([bytes]);
  }

  get takesRegions(): boolean {
    return this.#bytes.takesRegions;
  }

  sendParts(parts: readonly Part[]): boolean {
    if (this.#end || this.#hasEnded) return true;
    let length = 0;
    for (const part of parts) length += part.length;
    return this.#bytes.write([frameHeader(FrameKind.message, length), ...parts]);
  }

  /** The client closes the connection, when it has read all: a server that did could make the system drop the rest. */
  end(): void {
    if (this.#end || this.#hasEnded) return;
    this.#hasEnded = true;
    this.#bytes.write([frameHeader(FrameKind.end, 0)]);
    if (this.#side === 'server') this.#leave({ kind: 'ok' });
  }

  cancel(reason?: string): void {
    this.#abort({ kind: 'cancelled' }, reason);
  }

  pause(): void {
    this.#isPaused = true;
    if (!this.#end) this.#bytes.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.#goOn();
  }

  get room(): Buffer {
    return this.#end ? nowhere : this.#reader.room;
  }

  arrived(bytes: number): void {
    if (this.#end) return;
    const error = this.#reader.arrived(bytes, this.#frame);
    if (error) this.#fail(`a message of ${error.size - KIND_BYTES} bytes; a lane takes 0 to ${this.#messageBytesMax}`);
  }

  drained(): void {
    if (!this.#end) this.#handler?.drained?.();
  }

  /** The connection has closed. */
  closed(): void {
    this.#reader.close();
    this.#linger?.cancel();
    // A client's end leaves a call open, and a server that has paused would not see the lane close.
    if (this.#side === 'client' && this.#end?.kind !== 'ok') this.#call.cancel();
    else this.#call.end();
    this.#finish(BROKEN);
  }

  /** The peer has ended or cancelled the call, or its connection broke. */
  callClosed(end: StreamEnd): void {
    if (this.#linger === undefined) this.#finish(end.kind === 'ok' ? BROKEN : end);
  }

  readonly #frame = (frame: Buffer, hold?: Hold): void => {
    if (this.#end) return;
    if (this.#isTaking && this.#waiting.length === 0) return this.#tell(frame, hold);
    if (this.#waiting.push([frame, hold]) === 1) this.#bytes.pause();
  };

  get #isTaking(): boolean {
    return this.#handler !== undefined && !this.#isPaused && !this.#end;
  }

  #goOn(): void {
    if (!this.#isTaking) return;
    if (this.#waiting.length === 0) this.#bytes.resume();
    else this.#after(0, () => this.#tellWaiting());
  }

  #tellWaiting(): void {
    // bounded: a tuple
    while (this.#isTaking && this.#taken < this.#waiting.length) this.#tell(...this.#waiting[this.#taken++]!);
    if (this.#taken < this.#waiting.length) return;
    this.#waiting = [];
    this.#taken = 0;
    this.#goOn();
  }

  #tell(frame: Buffer, hold: Hold | undefined): void {
    if (this.#peerHasEnded) return this.#fail('a frame behind the end of a lane');
    if (frame[0] === FrameKind.message) return this.#handler!.message(frame.subarray(KIND_BYTES), hold);
    if (frame[0] !== FrameKind.end || frame.length > KIND_BYTES)
      return this.#fail('a frame that is neither a message nor the end of a lane');
    this.#peerHasEnded = true;
    if (this.#side === 'client') this.#finish({ kind: 'ok' });
    else this.#handler!.ended?.();
  }

  #fail(message: string): void {
    this.#abort({ kind: 'failed', message }, message);
  }

  #abort(end: StreamEnd, reason: string | undefined): void {
    if (this.#end) return;
    this.#linger = this.#after(LINGER_MS, () => this.#bytes.destroy());
    this.#call.cancel(reason);
    this.#leave(end);
  }

  /** Over for the handler. The connection is read on, to see it close. */
  #leave(end: StreamEnd): void {
    this.#end = end;
    this.#bytes.resume();
    this.#after(0, () => this.#tellClosed());
  }

  /** Only from events, never from within what the handler's owner calls. */
  #finish(end: StreamEnd): void {
    this.#bytes.destroy();
    if (this.#end) return;
    this.#end = end;
    this.#tellClosed();
  }

  #tellClosed(): void {
    const handler = this.#handler;
    this.#handler = undefined;
    handler?.closed(this.#end!);
  }

  #after(ms: number, callback: () => void): Timer {
    const { clock, timers } = this.#options;
    return timers.at((clock.now() + ms) as Instant, callback);
  }
}
