import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import {
  type ApiName,
  apis,
  decodeResponse,
  type RequestInputOf,
  type ResponseOf,
  readResponseHeader,
  requestFrame,
} from '@moldau/kafka-protocol';
import { within } from '../until.ts';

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
    const api = apis[name];
    const header = { apiVersion: version, correlationId: ++this.#correlationId, clientId: 'honest' };
    // biome-ignore lint/suspicious/noExplicitAny: the name ties request and API together, which the union of APIs hides
    this.#socket.write(requestFrame(api as any, header, request as any));
    if (meanwhile !== undefined) {
      await within(`the response to ${name} begins`, once(this.#socket.pause(), 'readable'));
      await meanwhile();
    }
    const frame = await within(`the response to ${name}`, this.#frame());
    const { correlationId, bodyAt } = readResponseHeader(api, version, frame, 4);
    if (correlationId !== header.correlationId) throw new Error(`${name} received the response to another request`);
    // biome-ignore lint/suspicious/noExplicitAny: as above
    return decodeResponse(api as any, version, frame, bodyAt) as ResponseOf<Name>;
  }

  get bytesSent(): number {
    return this.#socket.bytesWritten;
  }

  close(): void {
    this.#socket.destroy();
  }

  #frame(): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const chunks: Buffer[] = [];
      let bytes = 0;
      const take = (chunk: Buffer) => {
        chunks.push(chunk);
        bytes += chunk.length;
        if (bytes >= 4 && bytes >= 4 + Buffer.concat(chunks, 4).readInt32BE(0))
          finish(() => resolve(Buffer.concat(chunks)));
      };
      const closed = () => finish(() => reject(new Error('the node closed the connection instead of responding')));
      const finish = (how: () => void) => {
        this.#socket.off('data', take);
        this.#socket.off('close', closed);
        how();
      };
      this.#socket.on('data', take).resume();
      this.#socket.once('close', closed);
    });
  }
}
