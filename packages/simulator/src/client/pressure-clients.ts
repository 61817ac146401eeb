import { type Ports, runAfter } from '@moldau/core';
import { type Api, type ApiName, apis, type RequestInputOf, requestFrame } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import { KAFKA_METHOD } from '../network/simulated-socket.ts';
import { BURST_TOPIC } from './burst-topic.ts';
import { KafkaConnection } from './kafka-connection.ts';

/** The last versions that have topic names. */
export const PRODUCE_VERSION = 12;
const FETCH_VERSION = 12;
const METADATA_VERSION = 9;
const TIMEOUT_MS = 30_000;
const FETCH_BYTES = 50 << 20;
/** The other clients of the same fault have sent their whole request by then. */
const FAST_CLIENT_PAUSE_MS = 500;

/** A partition of the burst topic, with the client address of its leader. */
export interface BurstTarget {
  readonly partition: number;
  readonly address: string;
}

/** A request with one record of `bytes`, which waits for all in-sync replicas. */
export function produceRequest(
  { clock }: Pick<Ports, 'clock'>,
  { topic = BURST_TOPIC, partition, key = null }: { topic?: string; partition: number; key?: Buffer | null },
  bytes: number,
): RequestInputOf<'produce'> {
  const records = encodeBatch({ records: [{ timestamp: clock.wall(), key, value: Buffer.alloc(bytes, 'x') }] });
  const topicData = [{ name: topic, partitionData: [{ index: partition, records }] }];
  return { transactionalId: null, acks: -1, timeoutMs: TIMEOUT_MS, topicData };
}

/** Sends all requests at once over a new connection. */
export function sendBurst(ports: Ports, target: BurstTarget, requests: number, bytes: number): void {
  const connection = new KafkaConnection(ports, target.address);
  for (let left = requests; left > 0; left--)
    connection.send('produce', produceRequest(ports, target, bytes), () => {}, PRODUCE_VERSION);
}

export interface HalfRequest {
  readonly api: 'produce' | 'metadata';
  readonly bytes: number;
  /** The client first sends a whole request in two parts, so that the broker counts it as fast. */
  readonly beginsFast: boolean;
}

/** Sends the first part of a request, and then nothing. */
export function sendHalfRequest(ports: Ports, target: BurstTarget, { api, bytes, beginsFast }: HalfRequest): void {
  const stream = ports.transport.open(target.address, KAFKA_METHOD, 'data');
  stream.receive({ message() {}, closed() {} });
  const frame =
    api === 'produce'
      ? frameOf(api, PRODUCE_VERSION, produceRequest(ports, target, bytes))
      : frameOf(api, METADATA_VERSION, { topics: [{ name: 'x'.repeat(bytes) }] });
  const half = frame.subarray(0, 1 + ports.random.integer(frame.length - 1));
  stream.send(half);
  if (!beginsFast) return;
  stream.send(frame.subarray(half.length));
  runAfter(ports, FAST_CLIENT_PAUSE_MS, () => stream.send(half));
}

/** Fetches the whole partition several times at once, and pauses after each part of the responses. */
export function readSlowly(ports: Ports, { partition, address }: BurstTarget, fetches: number, pauseMs: number): void {
  const stream = ports.transport.open(address, KAFKA_METHOD, 'data');
  const pause = () => {
    stream.pause();
    runAfter(ports, pauseMs, () => stream.resume());
  };
  stream.receive({ message: pause, closed() {} });
  pause();
  const topics = [{ topic: BURST_TOPIC, partitions: [{ partition, fetchOffset: 0, partitionMaxBytes: FETCH_BYTES }] }];
  const request = { maxWaitMs: 500, minBytes: 1, maxBytes: FETCH_BYTES, topics, forgottenTopicsData: [] };
  for (let left = fetches; left > 0; left--) stream.send(frameOf('fetch', FETCH_VERSION, request));
}

function frameOf(name: ApiName, apiVersion: number, request: object): Buffer {
  const header = { apiVersion, correlationId: 1, clientId: 'pressure' };
  return requestFrame(apis[name] as unknown as Api, header, request as Record<string, never>);
}
