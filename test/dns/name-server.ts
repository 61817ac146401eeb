import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const HEADER_BYTES = 12;
const TYPE_A = 1;

/** A name server on 127.0.0.1:53 that resolves every name to 127.0.0.1, after a delay. */
export class NameServer implements Disposable {
  delayMs = 0;
  /** The highest number of concurrent A queries for one name. */
  maxConcurrent = 0;
  readonly #socket = createSocket('udp4');
  readonly #waiting = new Map<NodeJS.Timeout, string>();

  static async start(): Promise<NameServer> {
    const server = new NameServer();
    server.#socket.on('message', (query, { port, address }) => server.#respond(query, port, address));
    await once(server.#socket.bind(53, '127.0.0.1'), 'listening');
    return server;
  }

  [Symbol.dispose](): void {
    for (const timer of this.#waiting.keys()) clearTimeout(timer);
    this.#socket.close();
  }

  #respond(query: Buffer, port: number, address: string): void {
    const nameEnd = query.indexOf(0, HEADER_BYTES) + 1;
    const question = query.subarray(HEADER_BYTES, nameEnd + 4);
    const isA = query.readUInt16BE(nameEnd) === TYPE_A;
    const header = Buffer.from(`${query.toString('hex', 0, 2)}81800001000${Number(isA)}00000000`, 'hex');
    // A pointer to the name, type A, class IN, a TTL of 0 and 127.0.0.1.
    const record = Buffer.from(isA ? 'c00c000100010000000000047f000001' : '', 'hex');
    const timer = setTimeout(() => {
      this.#waiting.delete(timer);
      this.#socket.send(Buffer.concat([header, question, record]), port, address);
    }, this.delayMs);
    const key = question.toString('hex');
    this.#waiting.set(timer, key);
    const concurrent = [...this.#waiting.values()].filter((other) => other === key).length;
    if (isA) this.maxConcurrent = Math.max(this.maxConcurrent, concurrent);
  }
}
