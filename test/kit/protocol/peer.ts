import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Errors, type TopicId } from '@moldau/core';
import { type ApiName, apis, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import { within } from '../until.ts';
import { readFrame } from './kafka-conversation.ts';
import { frameOf, responseOf } from './raw-client.ts';

/** A connection to a broker of one of the two clusters under comparison. */
export class Peer {
  readonly name: string;
  /** The cluster's other broker. */
  readonly other: Peer | undefined;
  readonly #host: string;
  readonly #port: number;
  #socket: Socket | undefined;

  /** `bootstrap` lists the address of this broker first, and then those of the others. */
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
    const response = readFrame(this.#socket);
    this.#socket.write(frame);
    return await within(`a response from ${this.name}`, response);
  }

  /** Sends a setup request, by default in the newest version. Throws if the broker closes the connection. */
  async request<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version = apis[name].versions.max,
  ): Promise<ResponseOf<Name>> {
    const frame = await this.exchange(frameOf(name, request, version, { clientId: 'differential' }));
    if (frame === undefined) throw new Error(`${this.name} closed the connection instead of responding to ${name}`);
    return responseOf(name, version, frame.subarray(4));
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
}
