import { type ByteReceiver, deliverBytes, type OutgoingStream, runAfter, type TimePorts } from '@moldau/core';
import {
  type Api,
  type ApiName,
  apiByKey,
  apis,
  decodeRequest,
  decodeResponse,
  type RequestOf,
  type ResponseOf,
  readRequestHeader,
  readResponseHeader,
  responseFrame,
} from '@moldau/kafka-protocol';
import { fail } from '../checks/violation.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';

export interface FilterOptions {
  readonly ports: TimePorts;
  readonly random: SeededRandom;
  /** The newest version that ApiVersions offers of these APIs. */
  readonly versionsMax: { readonly [Name in ApiName]?: number };
  /** The probability that the connection breaks at an OffsetCommit request, which reaches the broker seconds later. */
  readonly commitDelayOdds: number;
  /** Called for each OffsetCommit request that has no response when the connection ends. */
  abandoned(commit: RequestOf<'offsetCommit'>): void;
}

interface Pending {
  readonly api: Api;
  readonly version: number;
  readonly commit: RequestOf<'offsetCommit'> | undefined;
}

const SIZE_BYTES = 4;
const ROOM_BYTES = 4096;
const COMMIT_DELAY_MS = [200, 4000] as const;
const ONE_BATCH = 'KT1 a Produce request has one batch for each partition';
const shuffledApis: readonly Api[] = [
  ...[apis.produce, apis.fetch, apis.listOffsets, apis.metadata, apis.findCoordinator],
  ...[apis.offsetCommit, apis.offsetFetch, apis.txnOffsetCommit],
];
/** The fields of these responses whose order Kafka does not promise. */
const unorderedFields = ['responses', 'partitionResponses', 'topics', 'partitions', 'groups', 'coordinators'];

/**
 * A client's connection to a broker of Moldau, which it makes as strict as one of Apache Kafka: results come in any
 * order (KT2), and a partition that a Produce request repeats fails the run (KT1). Each write must be one whole request.
 */
export class KafkaFilter implements OutgoingStream {
  readonly localAddress = '';
  readonly takesRegions = false;
  readonly #stream: OutgoingStream;
  readonly #options: FilterOptions;
  /** By correlation id. */
  readonly #pending = new Map<number, Pending>();
  #unread = Buffer.alloc(0);
  /** Undefined once the client has seen the end of the connection. */
  #receiver: ByteReceiver | undefined;
  #holdsCommit = false;

  constructor(stream: OutgoingStream, options: FilterOptions) {
    this.#stream = stream;
    this.#options = options;
  }

  get remoteAddress(): string {
    return this.#stream.remoteAddress;
  }

  get failure(): OutgoingStream['failure'] {
    return this.#stream.failure;
  }

  receive(receiver: ByteReceiver): void {
    this.#receiver = receiver;
    const room = Buffer.allocUnsafe(ROOM_BYTES);
    this.#stream.receive({
      room,
      arrived: (bytes) => this.#arrived(room.subarray(0, bytes)),
      drained: () => this.#receiver?.drained(),
      closed: () => this.#closed(),
    });
  }

  write(buffers: readonly Uint8Array[]): boolean {
    if (this.#holdsCommit) return true;
    const { ports, random, commitDelayOdds } = this.#options;
    const frame = Buffer.concat(buffers);
    const { apiKey, apiVersion: version, correlationId, bodyAt } = readRequestHeader(frame, SIZE_BYTES);
    const api = apiByKey(apiKey)!;
    const repeated = api === apis.produce && repeatedPartition(decodeRequest(apis.produce, version, frame, bodyAt));
    // The client would catch an exception, so it is thrown in an event of its own.
    if (repeated) runAfter(ports, 0, () => fail(ONE_BATCH, `a request to ${this.remoteAddress} repeats ${repeated}`));
    const commit = api === apis.offsetCommit ? decodeRequest(apis.offsetCommit, version, frame, bodyAt) : undefined;
    this.#pending.set(correlationId, { api, version, commit });
    if (commit === undefined || !random.chance(commitDelayOdds)) return this.#stream.write([frame]);
    this.#holdsCommit = true;
    runAfter(ports, 0, () => this.#closed());
    runAfter(ports, random.between(...COMMIT_DELAY_MS), () => {
      this.#stream.write([frame]);
      this.#stream.end();
    });
    return true;
  }

  pause(): void {
    this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }

  end(): void {
    if (!this.#holdsCommit) this.#stream.end();
  }

  destroy(): void {
    this.#abandon();
    if (!this.#holdsCommit) this.#stream.destroy();
  }

  #closed(): void {
    const receiver = this.#receiver;
    this.#receiver = undefined;
    this.#abandon();
    receiver?.closed();
  }

  #abandon(): void {
    for (const { commit } of this.#pending.values()) if (commit !== undefined) this.#options.abandoned(commit);
    this.#pending.clear();
  }

  #arrived(bytes: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, bytes]);
    while (this.#unread.length >= SIZE_BYTES) {
      const end = SIZE_BYTES + this.#unread.readInt32BE(0);
      if (this.#unread.length < end) return;
      const frame = this.#unread.subarray(0, end);
      this.#unread = this.#unread.subarray(end);
      const correlationId = frame.readInt32BE(SIZE_BYTES);
      const pending = this.#pending.get(correlationId);
      this.#pending.delete(correlationId);
      if (pending && this.#receiver) deliverBytes(this.#filtered(frame, pending), this.#receiver);
    }
  }

  #filtered(frame: Buffer, { api, version }: Pending): Buffer {
    if (api !== apis.apiVersions && !shuffledApis.includes(api)) return frame;
    const { correlationId, bodyAt } = readResponseHeader(api, version, frame, SIZE_BYTES);
    const response = decodeResponse(api, version, frame, bodyAt);
    const changed = api === apis.apiVersions ? this.#capped(response as never) : this.#shuffled(response);
    return Buffer.concat(responseFrame(api, version, correlationId, changed as never));
  }

  #capped(response: ResponseOf<'apiVersions'>): ResponseOf<'apiVersions'> {
    const caps = Object.entries(this.#options.versionsMax);
    const apiKeys = response.apiKeys.map((offered) => {
      const [, max = offered.maxVersion] = caps.find(([name]) => apis[name as ApiName].key === offered.apiKey) ?? [];
      return { ...offered, maxVersion: Math.min(max, offered.maxVersion) };
    });
    return { ...response, apiKeys };
  }

  #shuffled(message: object): object {
    const result: Record<string, unknown> = { ...message };
    for (const field of unorderedFields) {
      const items = result[field];
      if (Array.isArray(items)) result[field] = this.#options.random.shuffle(items).map((item) => this.#shuffled(item));
    }
    return result;
  }
}

function repeatedPartition({ topicData }: RequestOf<'produce'>): string | undefined {
  const names = topicData.flatMap(({ name, topicId, partitionData }) =>
    partitionData.map(({ index }) => `${name || topicId}-${index}`),
  );
  return names.find((name, at) => names.indexOf(name) < at);
}
