import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { type ApiName, apis, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import { within } from '../until.ts';
import { frameOf, responseOf } from './raw-client.ts';

/** A connection that sends Kafka requests one at a time, as a well-behaved client does. */
export class KafkaConversation {
  readonly #socket: Socket;
  #correlationId = 0;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('error', () => {}); // a pending request fails when the connection closes
  }

  /** Uses TLS if `authority`, the path of a CA certificate, is given. */
  static async open(port: number, authority?: string): Promise<KafkaConversation> {
    const address = { port, host: '127.0.0.1', noDelay: true };
    const socket = authority === undefined ? connect(address) : connectTls({ ...address, ca: readFileSync(authority) });
    await once(socket, authority === undefined ? 'connect' : 'secureConnect');
    return new KafkaConversation(socket);
  }

  /** Rejects if the connection closes first. `meanwhile` runs once the response starts to arrive, before it is read. */
  async request<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version = apis[name].versions.max,
    meanwhile?: () => Promise<void>,
  ): Promise<ResponseOf<Name>> {
    const correlationId = ++this.#correlationId;
    this.#socket.write(frameOf(name, request, version, { correlationId, clientId: 'honest' }));
    if (meanwhile !== undefined) {
      await within(`the response to ${name} begins`, once(this.#socket.pause(), 'readable'));
      await meanwhile();
    }
    const frame = await within(`the response to ${name}`, readFrame(this.#socket));
    if (frame === undefined) throw new Error('the node closed the connection instead of responding');
    if (frame.readInt32BE(4) !== correlationId) throw new Error(`${name} received the response to another request`);
    return responseOf(name, version, frame.subarray(4));
  }

  get bytesSent(): number {
    return this.#socket.bytesWritten;
  }

  close(): void {
    this.#socket.destroy();
  }
}

/** Resolves to the next frame with its size prefix, or to undefined if the connection closes first. */
export function readFrame(socket: Socket): Promise<Buffer | undefined> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    const take = (chunk: Buffer) => {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes >= 4 && bytes >= 4 + Buffer.concat(chunks, 4).readInt32BE(0)) finish(Buffer.concat(chunks));
    };
    const closed = () => finish(undefined);
    const finish = (frame: Buffer | undefined) => {
      socket.off('data', take).off('close', closed);
      resolve(frame);
    };
    socket.on('data', take).once('close', closed).resume();
  });
}
