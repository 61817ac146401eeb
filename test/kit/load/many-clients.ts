// Many producers or consumers of large records, each with a connection of its own.
import { randomBytes } from 'node:crypto';
import { setImmediate as nextIteration } from 'node:timers/promises';
import { errorInfo, mapConcurrently, type Timestamp, type TopicId, uuidToBytes } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { methods } from '@moldau/rpc';
import { frameOf, responseOf } from '../protocol/frames.ts';
import { until } from '../until.ts';
import { type FramedChannel, openChannel, type Protocol, type Received, type Target } from './framed-channel.ts';

export const RECORD_BYTES = 900_000;
export const PARTITIONS = 12;
const TIMEOUT_MS = 120_000;
const PRODUCE_VERSION = 9;
const FETCH_VERSION = 12;
const { Produce, Fetch } = methods.Data;

export interface BurstTopic {
  readonly name: string;
  readonly id: TopicId;
}

/** Creates a topic on one node of Moldau or Apache Kafka, and resolves when all its partitions take writes. */
export async function createBurstTopic(target: Target, name: string): Promise<BurstTopic> {
  const channel = await until('the node accepts clients', () => openChannel(target, 'kafka', ''));
  const topics = [{ name, numPartitions: PARTITIONS, replicationFactor: 1, assignments: [], configs: [] }];
  channel.send(frameOf('createTopics', { topics, timeoutMs: TIMEOUT_MS, validateOnly: false }, 7));
  const [created] = responseOf('createTopics', 7, (await channel.response()).bytes!).topics;
  check(created!.errorCode);
  const topic = { name, id: created!.topicId as TopicId };
  for (const request of produceRequests('kafka', topic, 1)) {
    await until('the partition takes writes', async () => {
      channel.send(request);
      checkProduced('kafka', await channel.response());
      return true;
    });
  }
  channel.close();
  return topic;
}

/** Connects `count` clients, runs `work`, and disconnects them. */
export async function withClients<Result>(
  {
    target,
    protocol,
    role,
    count,
  }: { target: Target; protocol: Protocol; role: 'producer' | 'consumer'; count: number },
  work: (channels: readonly FramedChannel[]) => Promise<Result>,
): Promise<Result> {
  const channels: FramedChannel[] = [];
  const { path } = role === 'producer' ? Produce : Fetch;
  try {
    await mapConcurrently(Array.from({ length: count }), 32, async () => {
      channels.push(await openChannel(target, protocol, path));
    });
    return await work(channels);
  } finally {
    for (const channel of channels) channel.close();
  }
}

/** One request with `acks=all` and one record for each partition. */
export function produceRequests(protocol: Protocol, topic: BurstTopic, recordBytes = RECORD_BYTES): Buffer[] {
  const records = encodeBatch({ records: [{ timestamp: Date.now() as Timestamp, value: randomBytes(recordBytes) }] });
  const common = { acks: -1, timeoutMs: TIMEOUT_MS };
  return Array.from({ length: PARTITIONS }, (_, partition) => {
    const topicData = [{ name: topic.name, partitionData: [{ index: partition, records }] }];
    if (protocol === 'kafka')
      return frameOf('produce', { ...common, transactionalId: null, topicData }, PRODUCE_VERSION);
    const partitions = [{ topicId: uuidToBytes(topic.id), partition, records }];
    return Buffer.from(Produce.request.encode({ ...common, correlation: 1, transactionalId: '', partitions }));
  });
}

export function checkProduced(protocol: Protocol, { bytes }: Received): void {
  if (protocol !== 'kafka') check(Produce.response.decode(bytes!).partitions[0]!.error);
  else check(responseOf('produce', PRODUCE_VERSION, bytes!).responses[0]!.partitionResponses[0]!.errorCode);
}

/** All producers send all their records at once. Resolves to the records a second, and rejects if one fails. */
export async function burst(
  protocol: Protocol,
  topic: BurstTopic,
  producers: readonly FramedChannel[],
  recordsEach: number,
): Promise<number> {
  const requests = produceRequests(protocol, topic);
  const began = performance.now();
  let turn = Promise.resolve();
  await Promise.all(
    producers.map(async (producer, index) => {
      turn = turn.then(() => nextIteration());
      await turn; // Filling all socket buffers in one iteration would stall the requests that have begun.
      for (let sent = 0; sent < recordsEach; sent++) producer.send(requests[(index + sent) % PARTITIONS]!);
      for (let acknowledged = 0; acknowledged < recordsEach; acknowledged++)
        checkProduced(protocol, await producer.response());
    }),
  );
  return (1000 * producers.length * recordsEach) / (performance.now() - began);
}

/** A request for up to `maxBytes` of all partitions, from `fetchOffset` on. `first` is the partition that it names first. */
export function fetchRequest(
  protocol: Protocol,
  topic: BurstTopic,
  first: number,
  fetchOffset: number,
  maxBytes: number,
): Buffer {
  const indexes = Array.from({ length: PARTITIONS }, (_, index) => (first + index) % PARTITIONS);
  const common = { maxWaitMs: 500, minBytes: 1, maxBytes };
  if (protocol === 'kafka') {
    const partitions = indexes.map((partition) => ({ partition, fetchOffset, partitionMaxBytes: maxBytes }));
    return frameOf('fetch', { ...common, topics: [{ topic: topic.name, partitions }] }, FETCH_VERSION);
  }
  const position = { topicId: uuidToBytes(topic.id), fetchOffset, maxBytes, leaderEpoch: -1, lastFetchedEpoch: -1 };
  return Buffer.from(
    Fetch.request.encode({
      ...common,
      correlation: 1,
      readCommitted: false,
      rack: '',
      partitions: indexes.map((partition) => ({ ...position, partition })),
    }),
  );
}

/** Returns the size of a response with large records, or 0 for an empty one. Throws if it has an error. */
export function fetchedBytes(protocol: Protocol, { size, bytes }: Received): number {
  if (bytes === undefined) return size;
  if (protocol !== 'kafka') for (const { error } of Fetch.response.decode(bytes).partitions) check(error);
  else for (const { errorCode } of responseOf('fetch', FETCH_VERSION, bytes).responses[0]!.partitions) check(errorCode);
  return 0;
}

function check(errorCode: number): void {
  if (errorCode !== 0) throw new Error(`a request failed with ${errorInfo(errorCode as never).name}`);
}
