import type { ByteStream, Instant, StreamEnd, Traffic, Transport } from '@moldau/core';
import { Lanes } from '../methods.ts';
import { openStream, type TypedStream } from '../typed-stream.ts';
import { Greeting } from './greeting.ts';
import { Lane, type LaneOptions } from './lane.ts';
import { LANE_PREFACE } from './lane-format.ts';
import { PendingStream } from './pending-stream.ts';

export interface LaneAttemptOptions extends LaneOptions {
  readonly grpc: Transport;
  /** Connects to `host:port`. Never throws: a failure shows as the close. */
  readonly dial: (address: string) => ByteStream;
}

/** What an attempt reports to its transport. */
export interface LaneAttemptListener {
  /** The address issued a ticket, and neither accepted nor rejected the lane. */
  metSilence(): void;
  opened(): void;
  /** Called with the first message over gRPC, so never for a node that is down or that rejects the client. */
  fellBack(reason: string): void;
}

/** A lane that is not greeted back within this time does not come about. */
const GREETING_MS = 2000;

/**
 * Gives one stream a lane where it can have one, and gRPC where not. None of its messages leaves before the node has greeted
 * back, so none is lost or sent twice in the change.
 */
export class LaneAttempt {
  readonly stream: PendingStream;
  readonly #address: string;
  readonly #options: LaneAttemptOptions;
  readonly #overGrpc: (reason: string) => void;
  readonly #listener: LaneAttemptListener;
  readonly #call: TypedStream<{ method: string }>;
  #state: 'asking' | 'greeting' | 'abandoned' | 'settled' = 'asking';
  #lane: Lane | undefined;

  constructor(
    address: string,
    method: string,
    traffic: Traffic,
    options: LaneAttemptOptions,
    listener: LaneAttemptListener,
  ) {
    this.#address = address;
    this.#options = options;
    this.#listener = listener;
    this.stream = new PendingStream(() => this.#abandon(), options);
    this.#overGrpc = (reason) =>
      this.stream.become(options.grpc.open(address, method, traffic), () => listener.fellBack(reason));
    this.#call = openStream(options.grpc, address, Lanes.Open, traffic, {
      message: ({ ticket }) => this.#greet(ticket),
      closed: (end) => this.#callClosed(end),
    });
    this.#call.send({ method });
  }

  /** Runs to its own end, also for a stream that was given up: or an impatient caller would meet the same silence for ever. */
  #greet(ticket: Buffer): void {
    if (this.#state !== 'asking') return;
    this.#state = 'greeting';
    const { clock, timers, dial } = this.#options;
    const bytes = dial(this.#address);
    const patience = timers.at((clock.now() + GREETING_MS) as Instant, () => {
      this.#listener.metSilence();
      bytes.destroy();
      this.#fallBack(`the handshake timed out after ${GREETING_MS} ms`);
    });
    const greeted = (answer: Buffer) => {
      patience.cancel();
      if (this.#state === 'greeting' && answer.toString('latin1') === LANE_PREFACE) return this.#take(bytes);
      bytes.destroy();
      return undefined;
    };
    const closed = () => {
      patience.cancel();
      this.#fallBack('the connection was closed during the handshake');
    };
    bytes.receive(new Greeting(LANE_PREFACE.length, { greeted, closed }));
    bytes.write([Buffer.from(LANE_PREFACE), ticket]);
  }

  #take(bytes: ByteStream): Lane {
    this.#state = 'settled';
    this.#lane = new Lane('client', bytes, this.#call, this.#options);
    this.#listener.opened();
    this.stream.become(this.#lane);
    return this.#lane;
  }

  #fallBack(reason: string): void {
    if (this.#state === 'settled' || this.#state === 'abandoned') return;
    this.#state = 'settled';
    this.#call.cancel();
    this.#overGrpc(reason);
  }

  #abandon(): void {
    if (this.#state === 'settled') return;
    this.#state = 'abandoned';
    this.#call.cancel();
  }

  #callClosed(end: StreamEnd): void {
    if (this.#state === 'settled') return this.#lane?.callClosed(end);
    const isOver = this.#state === 'abandoned' || end.kind === 'unreachable' || end.kind === 'unavailable';
    if (!isOver) return this.#fallBack(`the node issued no ticket${'message' in end ? `: ${end.message}` : ''}`);
    this.#state = 'settled';
    this.stream.close(end);
  }
}
