// The rows of docs/reference/limits.md that one request can exceed.
import { gzipSync } from 'node:zlib';
import type { Timestamp, TopicId } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { methods } from '@moldau/rpc';
import { zerosBatch } from '../../../packages/storage/src/testing/sample-batches.ts';
import { CLOSED, grpc, http, kafka, pipelined } from './requests.ts';

export interface Target {
  readonly port: number;
  readonly plain: TopicId;
  readonly compacted: TopicId;
}

export interface RequestLimit {
  readonly name: string;
  /** The largest size that is accepted, or nearly. */
  readonly within: number;
  /** Sizes that are rejected: just above the limit, and where it matters far above. */
  readonly beyond: readonly number[];
  readonly accepted: string;
  readonly rejected: string | RegExp;
  /** Builds a request of that size, and returns the function that sends it. */
  prepare(size: number): (target: Target) => Promise<string>;
}

const KiB = 1024;
const MiB = 1024 * KiB;
const HTTP_PORT = 2;
const { Metadata } = methods.Admin;

const times = <Item>(count: number, make: (index: number) => Item) => Array.from({ length: count }, (_, i) => make(i));

function produce(topic: 'plain' | 'compacted', batches: readonly Buffer[]) {
  const partitionData = batches.map((records) => ({ index: 0, records }));
  return (target: Target) =>
    kafka(target.port, 'produce', {
      acks: 1,
      timeoutMs: 60_000,
      topicData: [{ topicId: target[topic], partitionData }],
    });
}

function batchOf(count: number, bytes: number, compression: 'none' | 'zstd' = 'none'): Buffer {
  const record = { timestamp: Date.now() as Timestamp, value: Buffer.alloc(bytes) };
  return encodeBatch({ records: times(count, () => record), compression });
}

/** Names of the same length that differ only at their end: the worst case for a map. */
function longNames(bytes: number): string[] {
  return times(Math.floor(bytes / (16 * KiB)), (i) => String(i).padStart(16 * KiB, 'x'));
}

function listOffsets(names: readonly string[]) {
  const topics = names.map((name) => ({ name, partitions: [{ partitionIndex: 0, timestamp: -1 }] }));
  return ({ port }: Target) => kafka(port, 'listOffsets', { replicaId: -1, topics });
}

function createTopic(fields: { name?: string; numPartitions?: number; configs?: { name: string; value: string }[] }) {
  const topics = [{ name: 'new', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [], ...fields }];
  return ({ port }: Target) => kafka(port, 'createTopics', { topics, validateOnly: true, timeoutMs: 60_000 });
}

function grpcMetadata(message: Buffer, encoding?: 'gzip') {
  return ({ port }: Target) => grpc(port, Metadata.path, message, encoding);
}

/** A message of exactly this size, consisting of one unknown field. */
function padding(bytes: number): Buffer {
  const message = Buffer.alloc(bytes);
  message[0] = (15 << 3) | 2;
  for (let i = 0; i < 5; i++) message[1 + i] = (Math.floor((bytes - 6) / 128 ** i) % 128) | (i < 4 ? 128 : 0);
  return message;
}

function postRecords(body: string) {
  const init = { method: 'POST', body, headers: { 'content-type': 'application/x-ndjson' } };
  return ({ port }: Target) => http(port + HTTP_PORT, '/api/v1/topics/plain/records', init);
}

export const requestLimits: readonly RequestLimit[] = [
  {
    name: 'size of a Kafka request',
    within: 99,
    beyond: [101],
    accepted: 'NONE',
    rejected: CLOSED,
    prepare: (count) => produce('plain', Array(count).fill(batchOf(1, MiB - 100))),
  },
  {
    name: 'batches in a Kafka request',
    within: 19_999,
    beyond: [20_000],
    accepted: 'NONE',
    rejected: CLOSED,
    prepare: (count) => produce('plain', Array(count).fill(batchOf(1, 10))),
  },
  {
    name: 'topics in a Kafka request',
    within: 10_000,
    beyond: [10_001, 100_000],
    accepted: 'UNKNOWN_TOPIC_OR_PARTITION',
    rejected: CLOSED,
    prepare: (count) => listOffsets(times(count, (i) => `topic-${i}`)),
  },
  {
    name: 'long strings in a Kafka request',
    within: 2 * MiB,
    beyond: [2 * MiB + 16 * KiB, 30 * MiB],
    accepted: 'UNKNOWN_TOPIC_OR_PARTITION',
    rejected: CLOSED,
    prepare: (bytes) => listOffsets(longNames(bytes)),
  },
  {
    name: 'size of a gRPC message',
    within: 128 * MiB,
    beyond: [128 * MiB + 1],
    accepted: 'OK',
    rejected: /^status 8: Received message larger than max/,
    prepare: (bytes) => grpcMetadata(padding(bytes)),
  },
  {
    name: 'items in a gRPC request',
    within: 150_000,
    beyond: [150_001, 5_000_000],
    accepted: 'OK',
    rejected: /more than 150000 items/,
    prepare: (count) => grpcMetadata(Buffer.alloc(3 * count, Buffer.from([(1 << 3) | 2, 1, 0x78]))),
  },
  {
    name: 'fields in a gRPC request',
    within: 1_000_000,
    beyond: [1_000_001, 10_000_000],
    accepted: 'OK',
    rejected: /more than 1000000 fields/,
    prepare: (count) => grpcMetadata(Buffer.alloc(2 * count, Buffer.from([3 << 3, 0]))),
  },
  {
    name: 'long strings in a gRPC request',
    within: 2 * MiB,
    beyond: [2 * MiB + 16 * KiB, 20 * MiB],
    accepted: 'OK',
    rejected: /add up to more than 2097152 bytes/,
    prepare: (bytes) => grpcMetadata(Metadata.request.encode(Metadata.request.create({ topics: longNames(bytes) }))),
  },
  {
    name: 'decompressed size of a gRPC message',
    within: 32 * MiB,
    beyond: [32 * MiB + 1, 128 * MiB],
    accepted: 'OK',
    rejected: /^status 8: Received message that decompresses/,
    prepare: (bytes) => grpcMetadata(gzipSync(padding(bytes), { level: 1 }), 'gzip'),
  },
  {
    name: 'new partitions in a request',
    within: 10_000,
    beyond: [10_001, 2 ** 31 - 1],
    accepted: 'NONE',
    rejected: 'POLICY_VIOLATION',
    prepare: (numPartitions) => createTopic({ numPartitions }),
  },
  {
    name: 'ACLs in a request',
    within: 10_000,
    beyond: [10_001],
    accepted: 'NONE',
    rejected: 'INVALID_REQUEST',
    prepare(count) {
      const allowRead = { resourceType: 2, resourcePatternType: 3, host: '*', operation: 3, permissionType: 3 };
      const creations = times(count, (i) => ({ ...allowRead, resourceName: `topic-${i}`, principal: 'User:reader' }));
      return ({ port }) => kafka(port, 'createAcls', { creations });
    },
  },
  {
    name: 'size of a batch',
    within: MiB - 100,
    beyond: [MiB, 90 * MiB],
    accepted: 'NONE',
    rejected: 'MESSAGE_TOO_LARGE',
    prepare: (bytes) => produce('plain', [batchOf(1, bytes)]),
  },
  {
    name: 'records in a batch',
    within: 1_000_000,
    beyond: [1_000_001],
    accepted: 'NONE',
    rejected: 'MESSAGE_TOO_LARGE',
    prepare: (count) => produce('plain', [batchOf(count, 0, 'zstd')]),
  },
  {
    name: 'decompressed size of a batch',
    within: 60 * MiB - 100,
    beyond: [60 * MiB, 200 * MiB],
    accepted: 'NONE',
    rejected: 'MESSAGE_TOO_LARGE',
    prepare: (bytes) => produce('compacted', [zerosBatch(bytes)]),
  },
  {
    name: 'decompressed size of a request with batches of 8 MiB',
    within: 10,
    beyond: [18, 3000],
    accepted: 'NONE',
    rejected: 'NONE, REQUEST_TIMED_OUT',
    prepare: (count) => produce('compacted', Array(count).fill(zerosBatch(8 * MiB - 100))),
  },
  {
    name: 'decompressed size of a request to an ordinary topic, which accepts further batches by their header',
    within: 10,
    beyond: [18, 3000],
    accepted: 'NONE',
    rejected: 'NONE',
    prepare: (count) => produce('plain', Array(count).fill(zerosBatch(8 * MiB - 100))),
  },
  {
    name: 'decompressed size of a request with 10 large batches',
    within: 12 * MiB,
    beyond: [59 * MiB],
    accepted: 'NONE',
    rejected: 'NONE, REQUEST_TIMED_OUT',
    prepare: (bytes) => produce('compacted', Array(10).fill(zerosBatch(bytes))),
  },
  {
    name: 'length of a topic name',
    within: 249,
    beyond: [250, 30_000],
    accepted: 'NONE',
    rejected: 'INVALID_TOPIC_EXCEPTION',
    prepare: (length) => createTopic({ name: 'x'.repeat(length) }),
  },
  {
    name: "length of a setting's value",
    within: 1_000_000,
    beyond: [1_000_001],
    accepted: 'NONE',
    rejected: 'INVALID_CONFIG',
    prepare: (length) => createTopic({ configs: [{ name: 'cleanup.policy', value: 'delete'.padEnd(length) }] }),
  },
  {
    name: 'size of an HTTP head',
    within: 15 * KiB,
    beyond: [16 * KiB],
    accepted: '200',
    rejected: '431',
    prepare: (bytes) => (target) =>
      http(target.port + HTTP_PORT, '/livez', { headers: { 'x-long': 'x'.repeat(bytes) } }),
  },
  {
    name: 'size of an HTTP body',
    within: MiB - 200,
    beyond: [MiB + 100],
    accepted: '200',
    rejected: '413',
    prepare: (bytes) => postRecords(JSON.stringify({ value: 'x'.repeat(bytes) })),
  },
  {
    name: 'records in an HTTP request',
    within: 10_000,
    beyond: [10_001],
    accepted: '200',
    rejected: '413',
    prepare: (count) => postRecords('{"value":"x"}\n'.repeat(count)),
  },
  {
    name: 'pipelined HTTP requests',
    within: 128,
    beyond: [129, 10_000],
    accepted: '200',
    rejected: CLOSED,
    prepare: (count) => (target) => pipelined(target.port + HTTP_PORT, count),
  },
];
