import { type MessageStream, type Ports, runAfter, type TopicId, ZERO_UUID } from '@moldau/core';
import {
  type Api,
  type ApiName,
  apis,
  decodeResponse,
  type Field,
  isIn,
  type ResponseOf,
  readResponseHeader,
  requestFrame,
} from '@moldau/kafka-protocol';
import { fail } from '../checks/violation.ts';
import { KAFKA_METHOD } from '../network/simulated-socket.ts';
import { kafkaRequests, type RequestTarget, readOnlyApis } from './kafka-requests.ts';

export interface KafkaApiWorkloadOptions {
  readonly brokers: readonly string[];
  /** The topics that the workload reads and changes. They are created and deleted during the run. */
  readonly topics: readonly string[];
  /** A topic with other clients, on which the workload sends only read-only requests. */
  readonly busy: string;
  /** The mean pause between requests. */
  readonly pauseMs: number;
  /** Called for each new connection. The result says whether the broker may have closed it for stalling. */
  readonly watchForEviction: (broker: string) => () => boolean;
}

interface InFlightRequest {
  readonly name: ApiName;
  readonly version: number;
  readonly correlationId: number;
}

const SIZE_BYTES = 4;
const PARTITIONS = 3;
const DISCONNECTS_EVERY = 50;
/** The APIs that real clients use most. Each entry makes its API more likely to be picked. */
const frequent: readonly ApiName[] = [
  'produce',
  'produce',
  'produce',
  'produce',
  'fetch',
  'fetch',
  'listOffsets',
  'metadata',
];
const names = [...(Object.keys(kafkaRequests) as ApiName[]), ...frequent];

/**
 * Sends pipelined requests of many Kafka APIs and versions. Under any fault, each must get a decodable response in
 * request order unless the connection breaks, and no broker may close a connection that no fault has stalled.
 */
export class KafkaApiWorkload {
  readonly name = 'K1 whoever speaks the Kafka protocol is answered';
  compared = 0;
  readonly #ports: Ports;
  readonly #options: KafkaApiWorkloadOptions;
  /** The topics of earlier Metadata responses. */
  readonly #known = new Map<string, ResponseOf<'metadata'>['topics'][number]>();
  /** The versions that the brokers support, by API key. */
  #served = new Map<number, ResponseOf<'apiVersions'>['apiKeys'][number]>();
  #stream: MessageStream | undefined;
  /** The id of the connected broker. */
  #broker = 0;
  #bytes = Buffer.alloc(0);
  readonly #pending: InFlightRequest[] = [];
  /** Every producer id that any broker returned to this client. */
  readonly #producerIds = new Set<number>();
  #correlationId = 0;
  #stopped = false;

  constructor(ports: Ports, options: KafkaApiWorkloadOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#pause();
  }

  /** Stops sending requests. */
  stop(): void {
    this.#stopped = true;
  }

  /** After `stop`: describes the oldest request without a response, or returns undefined. */
  get waitsFor(): string | undefined {
    const [oldest] = this.#pending;
    return oldest && `no response to ${oldest.name} version ${oldest.version}`;
  }

  #pause(): void {
    const { random } = this.#ports;
    runAfter(this.#ports, random.next() * 2 * this.#options.pauseMs, () => {
      if (this.#stopped) return;
      if (random.integer(DISCONNECTS_EVERY) === 0) this.#disconnect();
      for (let left = 1 + random.integer(3); left > 0; left--) this.#send(names[random.integer(names.length)]!);
      this.#pause();
    });
  }

  /** Sends a request of the `preferred` API, or ApiVersions as long as the supported versions are unknown. */
  #send(preferred: ApiName): void {
    const { random } = this.#ports;
    this.#stream ??= this.#connect();
    const name = this.#served.size === 0 ? 'apiVersions' : preferred;
    const api = apis[name] as unknown as Api;
    const min = Math.max(api.versions.min, this.#served.get(api.key)?.minVersion ?? 0);
    const max = this.#served.get(api.key)?.maxVersion ?? min;
    const sent = { name, version: max - random.integer(max - min + 1), correlationId: ++this.#correlationId };
    const target = this.#target(sent.version, readOnlyApis.has(name));
    const request = forVersion(api.request.fields, sent.version, kafkaRequests[name]!(target));
    const header = { apiVersion: sent.version, correlationId: sent.correlationId, clientId: 'kafka' };
    this.#pending.push(sent);
    const frame = requestFrame(api, header, request as Record<string, never>);
    const cut = random.integer(frame.length);
    for (const piece of [frame.subarray(0, cut), frame.subarray(cut)]) this.#stream.send(piece);
  }

  /** Some clients disconnect without waiting for their responses. */
  #disconnect(): void {
    const stream = this.#stream;
    this.#stream = undefined;
    this.#pending.length = 0;
    stream?.cancel();
  }

  /** Usually picks a partition that the connected broker leads. */
  #target(version: number, isReadOnly: boolean): RequestTarget {
    const { random, clock } = this.#ports;
    const { topics, busy, brokers } = this.#options;
    const topic = isReadOnly && random.integer(2) === 0 ? busy : topics[random.integer(topics.length)]!;
    const known = this.#known.get(topic);
    const led = (known?.partitions ?? []).filter(({ leaderId }) => leaderId === this.#broker);
    const partition = led[random.integer(led.length + 1)]?.partitionIndex ?? random.integer(PARTITIONS);
    const topicId = (known?.topicId ?? ZERO_UUID) as TopicId;
    return { version, topic, topicId, partition, nodes: brokers.length, now: clock.wall(), random };
  }

  #connect(): MessageStream {
    const { brokers } = this.#options;
    this.#broker = 1 + this.#ports.random.integer(brokers.length);
    const broker = brokers[this.#broker - 1]!;
    const stream = this.#ports.transport.open(broker, KAFKA_METHOD, 'data');
    const mayBeEvicted = this.#options.watchForEviction(broker);
    this.#bytes = Buffer.alloc(0);
    stream.receive({
      message: (bytes) => {
        if (stream === this.#stream) this.#receive(bytes);
      },
      closed: ({ kind }) => {
        if (stream !== this.#stream) return;
        const [oldest] = this.#pending.splice(0);
        this.#stream = undefined;
        if (kind === 'cancelled' && !mayBeEvicted())
          fail(this, `${broker} closed the connection during ${oldest?.name} version ${oldest?.version}`);
      },
    });
    return stream;
  }

  #receive(bytes: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes, bytes]);
    while (this.#bytes.length >= SIZE_BYTES) {
      const end = SIZE_BYTES + this.#bytes.readInt32BE(0);
      if (this.#bytes.length < end) return;
      this.#handleResponse(this.#bytes.subarray(SIZE_BYTES, end));
      this.#bytes = this.#bytes.subarray(end);
    }
  }

  #handleResponse(frame: Buffer): void {
    const sent = this.#pending.shift();
    if (sent === undefined) return fail(this, 'a response arrived without a request');
    const { name, version } = sent;
    const api = apis[name] as unknown as Api;
    const { correlationId, bodyAt } = readResponseHeader(api, version, frame);
    if (correlationId !== sent.correlationId)
      fail(this, `the response to ${name} version ${version} has the wrong correlation id`);
    const response = decodeResponse(api, version, frame, bodyAt);
    this.compared++;
    if (name === 'apiVersions') this.#learnVersions(response as unknown as ResponseOf<'apiVersions'>);
    if (name === 'metadata') this.#learnTopics(response as unknown as ResponseOf<'metadata'>);
    if (name === 'initProducerId') this.#learnProducerId(response as unknown as ResponseOf<'initProducerId'>);
  }

  #learnVersions({ apiKeys }: ResponseOf<'apiVersions'>): void {
    this.#served = new Map(apiKeys.map((api) => [api.apiKey, api]));
  }

  #learnTopics({ topics }: ResponseOf<'metadata'>): void {
    for (const topic of topics) if (topic.name !== null) this.#known.set(topic.name, topic);
  }

  /** I6: a producer id is allocated only once in the whole cluster. */
  #learnProducerId({ producerId }: ResponseOf<'initProducerId'>): void {
    if (producerId >= 0 && this.#producerIds.has(producerId))
      fail(this, `producer id ${producerId} was allocated twice`);
    this.#producerIds.add(producerId);
  }
}

/** Removes the fields that this version does not have. */
function forVersion(fields: Readonly<Record<string, Field>>, version: number, value: object): Record<string, unknown> {
  const present = Object.entries(value).filter(([name]) => isIn(fields[name]!, version));
  return Object.fromEntries(present.map(([name, content]) => [name, valueForVersion(fields[name]!, version, content)]));
}

function valueForVersion(field: Field, version: number, value: unknown): unknown {
  if (field.kind === 'array' && Array.isArray(value))
    return value.map((item) => valueForVersion(field.item!, version, item));
  return field.kind === 'struct' && value !== null ? forVersion(field.fields!, version, value as object) : value;
}
