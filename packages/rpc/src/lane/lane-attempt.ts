import { type ByteStream, runAfter, type StreamEnd, type Traffic, type Transport } from '@moldau/core';
import { Lanes } from '../methods.ts';
import { openStream, type TypedStream } from '../typed-stream.ts';
import { Greeting } from './greeting.ts';
import { Lane, type LaneOptions } from './lane.ts';
import { LANE_PREFACE } from './lane-format.ts';
import { PendingStream } from './pending-stream.ts';

export interface LaneAttemptOptions extends LaneOptions {
  readonly grpc: Transport;
  /** Connects to `host:port`. It never throws: a failure is reported as a close. */
  readonly dial: (address: string) => ByteStream;
}

/** What an attempt reports to its transport. */
export interface LaneAttemptListener {
  /**
   * The node issued a ticket (a one-time token for the new connection), but did not respond on that connection in time.
   */
  handshakeTimedOut(): void;
  opened(): void;
  /**
   * Called when the stream has fallen back to gRPC and its first message arrives there. It is therefore never called
   * for a node that is down or that rejects the client.
   */
  fellBack(reason: string): void;
}

/** The timeout of the lane handshake. */
const HANDSHAKE_TIMEOUT_MS = 2000;

/**
 * Tries to open a lane (a dedicated TCP connection) for one stream, and falls back to gRPC. Messages are held until the
 * handshake completes, so the fallback neither loses nor duplicates any.
 */
export class LaneAttempt {
  readonly stream: PendingStream;
  readonly #address: string;
  readonly #options: LaneAttemptOptions;
  readonly #overGrpc: (reason: string) => void;
  readonly #listener: LaneAttemptListener;
  readonly #call: TypedStream<{ method: string }>;
  #state: 'requesting' | 'greeting' | 'abandoned' | 'settled' = 'requesting';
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

  /**
   * Opens the connection and presents the ticket. This continues even if the stream is canceled meanwhile. Otherwise a
   * caller with a short timeout would never learn that lanes time out at this address.
   */
  #greet(ticket: Buffer): void {
    if (this.#state !== 'requesting') return;
    this.#state = 'greeting';
    const { dial } = this.#options;
    const bytes = dial(this.#address);
    const timeout = runAfter(this.#options, HANDSHAKE_TIMEOUT_MS, () => {
      this.#listener.handshakeTimedOut();
      bytes.destroy();
      this.#fallBack(`the handshake timed out after ${HANDSHAKE_TIMEOUT_MS} ms`);
    });
    const greeted = (response: Buffer) => {
      timeout.cancel();
      if (this.#state === 'greeting' && response.toString('latin1') === LANE_PREFACE) return this.#establish(bytes);
      bytes.destroy();
      return undefined;
    };
    const closed = () => {
      timeout.cancel();
      this.#fallBack('the connection was closed during the handshake');
    };
    bytes.receive(new Greeting(LANE_PREFACE.length, { greeted, closed }));
    bytes.write([Buffer.from(LANE_PREFACE), ticket]);
  }

  #establish(bytes: ByteStream): Lane {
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
