import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Errors, type TopicId } from '@moldau/core';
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

const SIZE_BYTES = 4;

/** A connection to a broker of one of the two clusters under comparison. */
export class Peer {
  readonly name: string;
  /** The cluster's other broker. */
  readonly other: Peer | undefined;
  readonly #host: string;
  readonly #port: number;
  #socket: Socket | undefined; /** `bootstrap` lists the address of this broker first, and then those of the others. */
  constructor(name: string, bootstrap: string) {
    const [address, ...others] = bootstrap.split(',');
    const [host, port] = address!.split(':');
    this.name = name;
    this.other = others.length > 0 ? new Peer(name, others.join()) : undefined;
    this.#host = host!;
    this.#port = Number(port);
  }

  /** Sends a frame. Resolves to the response frame, or to undefined if the broker closes the connection. */
  async exchange(frame: Buffer): Promise<Buffer | undefined> {
    this.#socket ??= await this.#connect();
    const response = this.#readFrame(this.#socket);
    this.#socket.write(frame);
    return await within(`a response from ${this.name}`, response);
  }

  /** Sends a setup request, by default in the newest version. Throws if the broker closes the connection. */
  async request<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version = apis[name].versions.max,
  ): Promise<ResponseOf<Name>> {
    const api = apis[name];
    const header = { apiVersion: version, correlationId: 1, clientId: 'differential' };
    // biome-ignore lint/suspicious/noExplicitAny: the name ties request and API together, which the union of APIs hides
    const frame = await this.exchange(requestFrame(api as any, header, request as any));
    if (frame === undefined) throw new Error(`${this.name} closed the connection instead of responding to ${name}`);
    const { bodyAt } = readResponseHeader(api, version, frame, SIZE_BYTES);
    // biome-ignore lint/suspicious/noExplicitAny: as above
    return decodeResponse(api as any, version, frame, bodyAt) as ResponseOf<Name>;
  }

  /** Resolves to undefined while the broker does not know the topic. */
  async topicId(topic: string): Promise<TopicId | undefined> {
    const { topics } = await this.request('metadata', { topics: [{ name: topic }], allowAutoTopicCreation: false });
    return topics[0]!.errorCode === Errors.NONE ? topics[0]!.topicId : undefined;
  }

  close(): void {
    this.#socket?.destroy();
    this.#socket = undefined;
  }

  async #connect(): Promise<Socket> {
    const socket = connect({ port: this.#port, host: this.#host, noDelay: true });
    await once(socket, 'connect');
    socket.on('error', () => {}); // an error also closes the connection, which is reported
    socket.once('close', () => {
      if (this.#socket === socket) this.#socket = undefined;
    });
    return socket;
  }

  #readFrame(socket: Socket): Promise<Buffer | undefined> {
    return new Promise((resolve) => {
      let bytes = Buffer.alloc(0);
      const finish = (response?: Buffer) => {
        socket.off('data', take);
        socket.off('close', closed);
        resolve(response);
      };
      const closed = () => finish();
      const take = (chunk: Buffer) => {
        bytes = Buffer.concat([bytes, chunk]);
        if (bytes.length >= SIZE_BYTES && bytes.length >= SIZE_BYTES + bytes.readInt32BE(0)) finish(bytes);
      };
      socket.on('data', take);
      socket.once('close', closed);
    });
  }
}
