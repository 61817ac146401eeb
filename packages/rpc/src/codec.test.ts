import { type FileRegion, onlyBuffers } from '@moldau/core';
import protobuf from 'protobufjs';
import { describe, expect, test } from 'vitest';
import { MalformedMessage } from './codec.ts';
import * as messages from './messages.ts';

const { VoteRequest, QuorumFetchResponse, ReplicaFetchRequest, ReplicaPartition, HeartbeatResponse } = messages.peer;
const { NewTopic, PartitionBatches } = messages.client;

describe('a decoded message', () => {
  test('has every field set, to its default where the sender left it out', () => {
    expect(VoteRequest.decode(Buffer.alloc(0))).toEqual({
      clusterId: '',
      epoch: 0,
      candidateId: 0,
      candidateDirectoryId: Buffer.alloc(0),
      lastEpoch: 0,
      lastEpochEndOffset: 0,
      preVote: false,
      voterId: 0,
      voterDirectoryId: Buffer.alloc(0),
      candidateAddress: '',
      quorumId: '',
    });
    expect(QuorumFetchResponse.decode(Buffer.alloc(0)).diverging).toBeUndefined();
  });

  test('equals what was sent', () => {
    const request = ReplicaFetchRequest.create({
      replicaId: 2,
      brokerEpoch: 2 ** 40 + 3,
      partitions: [
        ReplicaPartition.create({ key: 1, topicId: Buffer.alloc(16, 7), fetchOffset: 300, lastFetchedEpoch: -1 }),
        ReplicaPartition.create({ key: 2, leaderEpoch: 2 ** 31 - 1, highWatermark: -1 }),
      ],
      forgotten: [1, 128, -5, 70_000],
    });
    expect(ReplicaFetchRequest.decode(ReplicaFetchRequest.encode(request))).toEqual(request);
    const topic = NewTopic.create({
      name: 'flüsse',
      configs: new Map([
        ['retention.ms', '-1'],
        ['__proto__', ''],
      ]),
      assignment: [{ replicas: [1, 2] }, { replicas: [] }],
    });
    expect(NewTopic.decode(NewTopic.encode(topic))).toEqual(topic);
  });

  test('shares its bytes with the input, and takes them in pieces', () => {
    const pieces = [Buffer.from('first '), Buffer.from('second')];
    const bytes = PartitionBatches.encode({ topicId: Buffer.alloc(16), partition: 0, records: pieces });
    const { records } = PartitionBatches.decode(bytes);
    expect(records.toString()).toBe('first second');
    expect(records.buffer).toBe(bytes.buffer);
  });
});

describe('a message in parts', () => {
  const { FetchResponse, PartitionRecords } = messages.client;
  const piece = (length: number) => Buffer.alloc(length, length % 251);

  test.each([[[]], [[10]], [[2047]], [[2048]], [[5000, 6000]], [[10, 70_000, 20, 0, 30, 2048, 40]]])(
    'has the same bytes, and copies no long one of %j',
    (lengths) => {
      const pieces = lengths.map(piece);
      const single = piece(3000);
      const partitions = [pieces, single, pieces].map((records, partition) => ({
        ...PartitionRecords.create({ topicId: piece(16), partition, aborted: [{ producerId: 7, firstOffset: 9 }] }),
        records,
      }));
      const parts = onlyBuffers(FetchResponse.encodeParts({ correlation: 5, partitions }));
      expect(Buffer.concat(parts).equals(FetchResponse.encode({ correlation: 5, partitions }))).toBe(true);
      const long = pieces.filter(({ length }) => length >= 2048);
      const given = new Set<Uint8Array>([...pieces, single]);
      expect(parts.filter((part) => given.has(part)).length).toBe(2 * long.length + 1);
      expect(parts.map(({ length }) => length)).not.toContain(0);
    },
  );

  test('has a region as a part of its own, however short, and no other form of the message has one', () => {
    const [before, inFile] = [piece(20), piece(100)];
    const region = { length: inFile.length } as FileRegion;
    const response = (records: (Buffer | FileRegion)[]) => ({
      correlation: 5,
      partitions: [{ ...PartitionRecords.create(), records }],
    });
    const parts = FetchResponse.encodeParts(response([before, region])).map((part) =>
      part === region ? inFile : part,
    );
    expect(Buffer.concat(onlyBuffers(parts)).equals(FetchResponse.encode(response([before, inFile])))).toBe(true);
    expect(() => FetchResponse.encode(response([region]))).toThrow('regions go only to streams that take them');
  });

  test('has none when it is empty', () => {
    expect(FetchResponse.encodeParts(FetchResponse.create())).toEqual([]);
  });
});

describe('numbers of 64 bits', () => {
  const edges = [0, 1, 127, 128, 2 ** 28 - 1, 2 ** 28, 2 ** 31, 2 ** 32, 2 ** 35 - 1, 2 ** 35, 2 ** 42, 2 ** 49];
  const all = [...edges, Number.MAX_SAFE_INTEGER].flatMap((n) => [n, -n]).filter((n) => !Object.is(n, -0));

  test.each(all)('%d survives', (n) => {
    const bytes = VoteRequest.encode(VoteRequest.create({ lastEpochEndOffset: n }));
    expect(VoteRequest.decode(bytes).lastEpochEndOffset).toBe(n);
    if (n !== 0) expect(bytes.subarray(1)).toEqual(varint(BigInt(n)));
  });

  test('beyond 2^53 are rejected, never rounded', () => {
    for (const n of [2n ** 53n, -(2n ** 53n), 2n ** 63n - 1n, -(2n ** 63n)])
      expect(() => VoteRequest.decode(Buffer.concat([Buffer.from([6 << 3]), varint(n)]))).toThrow(MalformedMessage);
    expect(() => VoteRequest.encode(VoteRequest.create({ lastEpochEndOffset: 2 ** 53 }))).toThrow(TypeError);
    expect(() => VoteRequest.encode(VoteRequest.create({ epoch: 1.5 }))).toThrow(TypeError);
  });
});

test('an int32 takes 32 bits, with a sign or without, and rejects what it would have to truncate', () => {
  const epoch = (n: bigint) => VoteRequest.decode(Buffer.concat([Buffer.from([2 << 3]), varint(n)])).epoch;
  expect([epoch(2n ** 31n - 1n), epoch(-5n), epoch(2n ** 32n - 5n)]).toEqual([2 ** 31 - 1, -5, -5]);
  for (const n of [2n ** 32n + 1n, -(2n ** 31n) - 1n]) expect(() => epoch(n)).toThrow(MalformedMessage);
});

test('protobufjs reads what we write and we read what it writes', () => {
  const root = new protobuf.Root();
  const folder = new URL('../../../protos/moldau/peer/v1/', import.meta.url).pathname;
  root.loadSync(['controller', 'quorum', 'replication'].map((name) => `${folder}${name}.proto`));
  const theirs = root.lookupType('moldau.peer.v1.HeartbeatResponse');
  const value = {
    error: -1,
    leaderId: 3,
    caughtUp: true,
    fenced: false,
    shouldShutDown: true,
    sizesWanted: true,
    logDirsWait: '',
    isOnlyStalled: true,
    metadataOffset: 12,
    positionsWanted: [{ topicId: Buffer.alloc(16, 1), partitions: [0, 1, 300] }],
  };
  const bytes = HeartbeatResponse.encode(value);
  expect(theirs.toObject(theirs.decode(bytes), { defaults: true, longs: Number })).toEqual(value);
  expect(HeartbeatResponse.decode(theirs.encode(value).finish())).toEqual(value);
});

test('any corruption of the bytes is a MalformedMessage or another message, nothing else', () => {
  const bytes = NewTopic.encode(
    NewTopic.create({ name: 'a', partitions: -1, configs: new Map([['b', 'c']]), assignment: [{ replicas: [1, 2] }] }),
  );
  for (let at = 0; at < bytes.length; at++)
    for (let value = 0; value < 256; value++) {
      const damaged = Buffer.from(bytes);
      damaged[at] = value;
      for (const input of [damaged, damaged.subarray(0, at + 1)])
        try {
          NewTopic.decode(input);
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedMessage);
        }
    }
});

function varint(value: bigint): Buffer {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, value);
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return Buffer.from([...bytes, Number(rest)]);
}
