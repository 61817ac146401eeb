import { Errors, type TopicId } from '@moldau/core';
import { type ApiName, apis, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import { within } from '../until.ts';
import { frameOf, responseOf } from './frames.ts';
import { KafkaConversation } from './kafka-conversation.ts';

/** A broker of a named cluster. It connects with the first request, and again after the broker has closed the connection. */
export class Peer {
  readonly name: string;
  /** The cluster's other broker. */
  readonly other: Peer | undefined;
  readonly #host: string;
  readonly #port: number;
  #conversation: KafkaConversation | undefined;

  /** `bootstrap` lists the address of this broker first, and then those of the others. */
  constructor(name: string, bootstrap: string) {
    const [address, ...others] = bootstrap.split(',');
    const [host, port] = address!.split(':');
    this.name = name;
    this.other = others.length > 0 ? new Peer(name, others.join()) : undefined;
    this.#host = host!;
    this.#port = Number(port);
  }

  /** Sends a frame. Resolves to the response without its size prefix, or to 'closed' if the broker closes the connection. */
  async exchange(frame: Buffer): Promise<Buffer | 'closed'> {
    if (this.#conversation === undefined || this.#conversation.isClosed)
      this.#conversation = await KafkaConversation.open(this.#port, { host: this.#host });
    this.#conversation.send(frame);
    return await within(`a response from ${this.name}`, this.#conversation.frame());
  }

  /** Sends a setup request, by default in the newest version. Throws if the broker closes the connection. */
  async request<Name extends ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    version = apis[name].versions.max,
  ): Promise<ResponseOf<Name>> {
    const frame = await this.exchange(frameOf(name, request, version, { clientId: 'differential' }));
    if (frame === 'closed') throw new Error(`${this.name} closed the connection instead of responding to ${name}`);
    return responseOf(name, version, frame);
  }

  /** Resolves to undefined while the broker does not know the topic. */
  async topicId(topic: string): Promise<TopicId | undefined> {
    const { topics } = await this.request('metadata', { topics: [{ name: topic }], allowAutoTopicCreation: false });
    return topics[0]!.errorCode === Errors.NONE ? topics[0]!.topicId : undefined;
  }

  close(): void {
    this.#conversation?.close();
    this.#conversation = undefined;
  }
}
