import {
  type FrameError,
  type FrameMemory,
  FrameReader,
  type Hold,
  INT32_MAX,
  type Instant,
  type OutgoingStream,
  runAfter,
  type Timer,
} from '@moldau/core';
import { type Api, apis, decodeResponse, readResponseHeader, requestParts } from '@moldau/kafka-protocol';
import { KafkaClientError } from './kafka-client-error.ts';
import {
  DEFAULT_CLIENT_ID,
  DEFAULT_MAX_RESPONSE_BYTES,
  type KafkaClientPorts,
  type KafkaClientSettings,
} from './settings.ts';

/** The limit of a response until the peer has shown that it is a Kafka broker. */
const FIRST_RESPONSE_BYTES_MAX = 1024 * 1024;
/** Two bytes can decode to a 50-byte object, so the size of a response alone does not limit its memory. */
const RESPONSE_ITEMS_MAX = 2_000_000;
const IN_FLIGHT_MAX = 5;
const THROTTLE_MS_MAX = 5 * 60_000;
const TLS_ALERT = 0x15;

/** Even a response that the pool does not take gets its whole buffer at once, which saves the copies of a growing one. */
function responseMemory(pool: FrameMemory | undefined): FrameMemory {
  return {
    take: (bytes) => pool?.take(bytes) ?? { bytes: Buffer.allocUnsafe(bytes), finish() {}, release() {} },
    hold: (bytes) => pool?.hold(bytes),
  };
}

interface SendOptions {
  readonly clientId?: string | undefined;
  readonly hasNoResponse?: boolean | undefined;
  readonly sharesRecords?: boolean | undefined;
}

interface Exchange {
  readonly api: Api;
  readonly version: number;
  readonly correlationId: number;
  readonly timeoutMs: number;
  readonly hasNoResponse: boolean;
  readonly resolve: (response: unknown) => void;
  readonly reject: (error: KafkaClientError) => void;
  /** Dropped once it is written. */
  frame: readonly Buffer[] | undefined;
}

/**
 * Sends requests over one TCP connection and matches the responses, which arrive in order. A timeout or an invalid
 * response closes it, and fails every request that is pending.
 */
export class RequestChannel {
  readonly address: string;
  /** Resolves with the cause when the connection has ended. */
  readonly closed: Promise<KafkaClientError>;
  readonly #ports: KafkaClientPorts;
  readonly #settings: KafkaClientSettings;
  readonly #stream: OutgoingStream;
  readonly #frames = new FrameReader(FIRST_RESPONSE_BYTES_MAX);
  readonly #waiting: Exchange[] = [];
  readonly #inFlight: Exchange[] = [];
  /** The requests without a response that were written to a full socket. */
  readonly #undrained: { readonly exchange: Exchange; readonly timer: Timer }[] = [];
  readonly #holds = new WeakMap<object, Hold>();
  readonly #onClosed: (cause: KafkaClientError) => void;
  #correlationId = 0;
  #hasResponded = false;
  #throttledUntil = 0;
  /** The deadline of the oldest request in flight, or else the end of the throttle time. */
  #timer: Timer | undefined;
  #cause: KafkaClientError | undefined;

  constructor(ports: KafkaClientPorts, settings: KafkaClientSettings, address: string) {
    const { promise, resolve } = Promise.withResolvers<KafkaClientError>();
    this.address = address;
    this.closed = promise;
    this.#onClosed = resolve;
    this.#ports = ports;
    this.#settings = settings;
    this.#stream = ports.dial(address, settings.tls);
    const frames = this.#frames;
    const take = (frame: Buffer, hold?: Hold) => this.#onResponse(frame, hold);
    this.#stream.receive({
      get room() {
        return frames.room;
      },
      arrived: (bytes) => {
        const invalid = this.isOpen ? frames.arrived(bytes, take) : undefined;
        if (invalid !== undefined) this.close(this.#describeInvalidFrame(invalid));
      },
      drained: () => {
        for (const { resolve } of this.#takeUndrained()) resolve(undefined);
      },
      closed: () => this.close(this.#describeEnd()),
    });
  }

  get isOpen(): boolean {
    return this.#cause === undefined;
  }

  /** Whether only a part of a response has arrived. */
  get hasPartialResponse(): boolean {
    return this.#frames.lackingBytes > 0;
  }

  /** The timeout begins when all earlier requests have their responses, because a broker handles one at a time. */
  send(api: Api, version: number, request: object, timeoutMs: number, options: SendOptions = {}): Promise<unknown> {
    const { clientId = this.#settings.clientId ?? DEFAULT_CLIENT_ID, hasNoResponse = false } = options;
    return new Promise((resolve, reject) => {
      if (this.#cause !== undefined) return reject(this.#cause);
      const correlationId = this.#correlationId;
      this.#correlationId = (correlationId + 1) % INT32_MAX;
      const header = { apiVersion: version, correlationId, clientId };
      const parts = requestParts(api, header, request as never);
      const frame = options.sharesRecords ? parts : [Buffer.concat(parts)];
      this.#waiting.push({ api, version, correlationId, timeoutMs, hasNoResponse, frame, resolve, reject });
      this.#write();
    });
  }

  recycle(response: object): void {
    this.#holds.get(response)?.release();
  }

  close(cause: KafkaClientError): void {
    if (this.#cause !== undefined) return;
    this.#cause = cause;
    this.#timer?.cancel();
    this.#frames.close();
    this.#stream.destroy();
    for (const { reject } of [...this.#inFlight.splice(0), ...this.#waiting.splice(0), ...this.#takeUndrained()])
      reject(cause);
    this.#onClosed(cause);
  }

  /** A throttled client must hold its requests back, because the broker does not read them meanwhile (KIP-219). */
  #write(): void {
    const { clock, timers } = this.#ports;
    const isIdle = this.#inFlight.length === 0;
    if (this.#waiting.length === 0) return;
    if (isIdle) this.#timer?.cancel();
    if (clock.now() < this.#throttledUntil) {
      if (isIdle) this.#timer = timers.at(this.#throttledUntil as Instant, () => this.#write());
      return;
    }
    while (this.#waiting.length > 0 && this.#inFlight.length < IN_FLIGHT_MAX) {
      const exchange = this.#waiting.shift()!;
      if (!exchange.hasNoResponse) this.#inFlight.push(exchange);
      const hasRoom = this.#stream.write(exchange.frame!);
      exchange.frame = undefined;
      if (exchange.hasNoResponse) this.#resolveWhenDrained(exchange, hasRoom);
    }
    if (isIdle) this.#startDeadline();
  }

  #resolveWhenDrained(exchange: Exchange, hasRoom: boolean): void {
    if (hasRoom) return exchange.resolve(undefined);
    const timer = runAfter(this.#ports, exchange.timeoutMs, () => this.close(this.#describeTimeout(exchange)));
    this.#undrained.push({ exchange, timer });
  }

  #takeUndrained(): Exchange[] {
    for (const { timer } of this.#undrained) timer.cancel();
    return this.#undrained.splice(0).map(({ exchange }) => exchange);
  }

  #startDeadline(): void {
    const { clock, timers } = this.#ports;
    const oldest = this.#inFlight[0];
    if (oldest === undefined) return;
    const deadline = Math.max(clock.now(), this.#throttledUntil) + oldest.timeoutMs;
    this.#timer = timers.at(deadline as Instant, () => this.close(this.#describeTimeout(oldest)));
  }

  #onResponse(frame: Buffer, hold: Hold | undefined): void {
    if (!this.isOpen) return;
    const exchange = this.#inFlight[0];
    let response: { readonly throttleTimeMs?: unknown };
    try {
      if (exchange === undefined) throw new Error('no request is pending');
      response = decode(exchange, frame);
    } catch (error) {
      const what = exchange === undefined ? 'response' : `${exchange.api.name} response`;
      const reason = (error as { parts?(): { what: string } }).parts?.().what ?? (error as Error).message;
      this.close(new KafkaClientError('malformed', `${this.address} sent an invalid ${what}: ${reason}`));
      return;
    }
    if (!this.#hasResponded) this.#frames.widen(this.#maxResponseBytes, responseMemory(this.#ports.frames));
    this.#hasResponded = true;
    if (hold !== undefined) this.#holds.set(response, hold);
    const { throttleTimeMs } = response;
    if (typeof throttleTimeMs === 'number' && throttleTimeMs > 0)
      this.#throttledUntil = this.#ports.clock.now() + Math.min(throttleTimeMs, THROTTLE_MS_MAX);
    this.#inFlight.shift();
    this.#timer?.cancel();
    this.#startDeadline();
    this.#write();
    exchange.resolve(response);
  }

  get #maxResponseBytes(): number {
    return this.#settings.maxResponseBytes ?? DEFAULT_MAX_RESPONSE_BYTES;
  }

  #describeInvalidFrame({ size, start }: FrameError): KafkaClientError {
    const { address } = this;
    if (this.#hasResponded)
      return new KafkaClientError(
        'malformed',
        `${address} announced a response of ${size} bytes, but the limit is ${this.#maxResponseBytes}`,
      );
    const isHttp = start.toString('latin1').startsWith('HTTP/');
    return start[0] === TLS_ALERT && this.#settings.tls === undefined
      ? new KafkaClientError('tls', `${address} requires TLS; set security.protocol to SSL or SASL_SSL`)
      : new KafkaClientError(
          'malformed',
          `${address} does not speak the Kafka protocol${isHttp ? ', but HTTP' : ''}; check the port`,
        );
  }

  #describeEnd(): KafkaClientError {
    const { failure } = this.#stream;
    if (failure !== undefined) return new KafkaClientError(failure.kind, failure.message);
    const pending = this.#inFlight[0]?.api.name;
    const when = pending === undefined ? '' : ` before it responded to ${pending}`;
    const cause =
      this.#settings.tls === undefined
        ? 'requires TLS (security.protocol)'
        : 'requires a client certificate that it trusts (ssl.keystore.location)';
    const hint = this.#hasResponded ? '' : `; it is not ready, or ${cause}`;
    return new KafkaClientError('disconnected', `${this.address} closed the connection${when}${hint}`);
  }

  #describeTimeout({ api, timeoutMs }: Exchange): KafkaClientError {
    return this.#hasResponded
      ? new KafkaClientError('timeout', `${this.address} did not respond to ${api.name} within ${timeoutMs} ms`)
      : new KafkaClientError('unreachable', `cannot connect to ${this.address}: no response within ${timeoutMs} ms`);
  }
}

function decode({ api, version, correlationId }: Exchange, frame: Buffer): object {
  const header = readResponseHeader(api, version, frame);
  if (header.correlationId !== correlationId)
    throw new Error(`its correlation id is ${header.correlationId}, not ${correlationId}`);
  // A broker that does not know this version of ApiVersions responds with an error in version 0.
  const isFallback = api.key === apis.apiVersions.key && frame.length >= 6 && frame.readInt16BE(header.bodyAt) !== 0;
  return decodeResponse(api, isFallback ? 0 : version, frame, header.bodyAt, RESPONSE_ITEMS_MAX);
}
