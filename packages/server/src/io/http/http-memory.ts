import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Writable } from 'node:stream';
import type { Ports } from '@moldau/core';
import { nextIteration } from '../process/next-iteration.ts';
import { type Claim, SocketClaims } from './socket-claims.ts';

/** Reads a request's body. It resolves to undefined as soon as the body exceeds `bytesMax`. */
export type ReadBody = (bytesMax: number) => Promise<Buffer | undefined>;

/** A body up to this size takes no more than the buffers of its connection, and so never waits. */
const SMALL_BYTES = 16 * 1024;
/** A long text is written in slices, which show whether the client still reads. */
const SLICE_BYTES = 64 * 1024;
/** How many responses of unknown size may begin in one event-loop iteration. */
const RESPONSES_AT_ONCE = 16;

/**
 * The memory for the bodies of one HTTP listener. Its pools are apart from those of Kafka clients, so that slow HTTP
 * clients cannot delay those. They are small, because parsing JSON takes several times its size.
 */
export class HttpMemory {
  readonly #requests: SocketClaims;
  readonly #responses: SocketClaims;

  constructor(name: string, ports: Pick<Ports, 'clock' | 'timers' | 'metrics' | 'memory'>, closing: AbortSignal) {
    const { requests, responses } = ports.memory;
    this.#requests = new SocketClaims(`${name}-requests`, Math.ceil(requests.slow.limitBytes / 3), ports, closing);
    this.#responses = new SocketClaims(
      `${name}-responses`,
      Math.ceil((responses.slow.limitBytes * 2) / 3),
      ports,
      closing,
    );
  }

  /** Runs a handler. The memory of the body that it reads is counted until it ends. */
  async handle<Result>(request: IncomingMessage, handler: (readBody: ReadBody) => Promise<Result>): Promise<Result> {
    let claim: Claim | undefined;
    try {
      return await handler((bytesMax) =>
        readBody(request, bytesMax, (bytes, granted) => {
          claim = this.#requests.claim(request.socket, bytes, granted);
          return claim;
        }),
      );
    } finally {
      claim?.release();
    }
  }

  /** Resolves when a response may be built. Its size is not known yet, so `write` counts it afterwards. */
  async admitResponse({ socket }: IncomingMessage): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const claim = this.#responses.claim(socket, Math.floor(this.#responses.limitBytes / RESPONSES_AT_ONCE), resolve);
    await promise;
    void nextIteration().then(() => claim.release());
  }

  /** Writes a part of a response, and counts it until the client has read it. It rejects when `signal` aborts. */
  async write(
    request: IncomingMessage,
    outlet: Writable,
    part: string | Uint8Array,
    signal: AbortSignal,
  ): Promise<void> {
    const bytes = typeof part === 'string' ? Buffer.from(part) : part;
    // One client with a huge response must not take the whole pool.
    const claim = this.#responses.charge(request.socket, Math.min(bytes.length, this.#responses.limitBytes >> 2));
    try {
      for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
        if (!outlet.write(bytes.subarray(at, at + SLICE_BYTES))) await once(outlet, 'drain', { signal });
        claim.transferred(SLICE_BYTES);
      }
    } finally {
      claim.release();
    }
  }

  /** Writes the whole body of a response. */
  async end(request: IncomingMessage, outlet: Writable, body: string, signal: AbortSignal): Promise<void> {
    if (body.length <= SMALL_BYTES) return void outlet.end(body);
    await this.write(request, outlet, body, signal);
    outlet.end();
  }
}

/**
 * A client gets memory only once it has begun to send a large body. The rest of a body that is too large is read and
 * discarded, so that the client receives the error response.
 */
function readBody(
  request: IncomingMessage,
  bytesMax: number,
  claimMemory: (bytes: number, granted: () => void) => Claim,
): Promise<Buffer | undefined> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    let claim: Claim | undefined;
    if (request.destroyed) return reject(new Error('the request body cannot be read: the client has disconnected'));
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes > bytesMax) {
        chunks.length = 0;
        return resolve(undefined);
      }
      chunks.push(chunk);
      claim?.transferred(chunk.length);
      if (claim !== undefined || bytes <= SMALL_BYTES) return;
      request.pause();
      claim = claimMemory(Math.min(Number(request.headers['content-length'] ?? bytesMax), bytesMax), () =>
        request.resume(),
      );
    });
    request.once('end', () => {
      claim?.completed();
      resolve(Buffer.concat(chunks.splice(0)));
    });
    request.once('error', reject);
  });
}
