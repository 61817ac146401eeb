// Control records. Transaction markers end a transaction in a data partition, and the other types belong to the
// metadata quorum (KIP-595, KIP-630, KIP-853). Each value is a Kafka protocol message. All except markers use the
// flexible encoding: arrays store their length plus one, and every struct ends with tagged fields. This module writes
// no tagged fields and skips them when reading.
import {
  type LeaderEpoch,
  type NodeId,
  type Offset,
  type ProducerId,
  type Timestamp,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import { decodeBatch } from './decode-batch.ts';
import { encodeBatch } from './encode-batch.ts';

export interface Voter {
  readonly voterId: NodeId;
  readonly voterDirectoryId: Uuid;
}

export interface VoterEndpoint {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

export interface KRaftVoter extends Voter {
  readonly endpoints: readonly VoterEndpoint[];
  readonly kRaftVersionFeature: { readonly minSupportedVersion: number; readonly maxSupportedVersion: number };
}

export type ControlRecord =
  | { readonly type: 'abort' | 'commit'; readonly coordinatorEpoch: number }
  | {
      readonly type: 'leader-change';
      readonly leaderId: NodeId;
      readonly voters: readonly Voter[];
      readonly grantingVoters: readonly Voter[];
    }
  | { readonly type: 'snapshot-header'; readonly lastContainedLogTimestamp: Timestamp }
  | { readonly type: 'snapshot-footer' }
  | { readonly type: 'kraft-version'; readonly kRaftVersion: number }
  | { readonly type: 'kraft-voters'; readonly voters: readonly KRaftVoter[] };

export type ControlRecordType = ControlRecord['type'];

/** Indexed by the type ID in the record's key. */
const types: readonly ControlRecordType[] = [
  'abort',
  'commit',
  'leader-change',
  'snapshot-header',
  'snapshot-footer',
  'kraft-version',
  'kraft-voters',
];

export interface ControlBatchFields {
  readonly baseOffset?: Offset;
  readonly leaderEpoch?: LeaderEpoch;
  readonly timestamp: Timestamp;
  /** The producer whose transaction a marker ends. */
  readonly producerId?: ProducerId;
  readonly producerEpoch?: number;
}

/** Encodes a batch that contains one control record. */
export function encodeControlBatch(record: ControlRecord & ControlBatchFields): Buffer {
  const key = Buffer.alloc(4);
  key.writeInt16BE(types.indexOf(record.type), 2);
  const { timestamp, type, ...fields } = record;
  return encodeBatch({
    records: [{ timestamp, key, value: encodeValue(record) }],
    ...(fields.baseOffset !== undefined && { baseOffset: fields.baseOffset }),
    ...(fields.leaderEpoch !== undefined && { leaderEpoch: fields.leaderEpoch }),
    ...(fields.producerId !== undefined && { producerId: fields.producerId }),
    ...(fields.producerEpoch !== undefined && { producerEpoch: fields.producerEpoch }),
    transactional: type === 'commit' || type === 'abort',
    control: true,
  });
}

/**
 * Decodes the record of a control batch, or returns undefined for an unknown type. Throws a MoldauError if it is
 * malformed. Only Apache Kafka's snapshots have several records per batch; `decodeControlRecords` reads those.
 */
export function decodeControlRecord(batch: Buffer, at = 0): ControlRecord | undefined {
  return decodeControlRecords(batch, at)[0];
}

export function decodeControlRecords(batch: Buffer, at = 0): ControlRecord[] {
  return decodeBatch(batch, at).flatMap(({ key, value }) => {
    const type = types[new ByteReader(key ?? Buffer.alloc(0), 2).int16()];
    return type === undefined ? [] : [decodeValue(type, new ByteReader(value ?? Buffer.alloc(0)))];
  });
}

function encodeValue(record: ControlRecord): Buffer {
  const writer = new ByteWriter(64);
  writer.int16(hasDirectoryIds(record) ? 1 : 0);
  switch (record.type) {
    case 'abort':
    case 'commit':
      writer.int32(record.coordinatorEpoch);
      return writer.finish();
    case 'leader-change':
      writer.int32(record.leaderId);
      for (const voters of [record.voters, record.grantingVoters])
        writeArray(writer, voters, hasDirectoryIds(record) ? writeVoter : writeVoterV0);
      break;
    case 'snapshot-header':
      writer.int64(record.lastContainedLogTimestamp);
      break;
    case 'snapshot-footer':
      break;
    case 'kraft-version':
      writer.int16(record.kRaftVersion);
      break;
    case 'kraft-voters':
      writeArray(writer, record.voters, writeKRaftVoter);
  }
  writeNoTags(writer);
  return writer.finish();
}

function decodeValue(type: ControlRecordType, reader: ByteReader): ControlRecord {
  const version = reader.int16();
  switch (type) {
    case 'abort':
    case 'commit':
      return { type, coordinatorEpoch: reader.int32() };
    case 'leader-change': {
      const voter = version === 0 ? readVoterV0 : readVoter;
      const leaderId = reader.int32() as NodeId;
      return { type, leaderId, voters: readArray(reader, voter), grantingVoters: readArray(reader, voter) };
    }
    case 'snapshot-header':
      return { type, lastContainedLogTimestamp: reader.int64() as Timestamp };
    case 'snapshot-footer':
      return { type };
    case 'kraft-version':
      return { type, kRaftVersion: reader.int16() };
    case 'kraft-voters':
      return { type, voters: readArray(reader, readKRaftVoter) };
  }
}

/** Kafka's tools expect a version 0 leader change until the quorum uses KRaft version 1, which adds directory IDs. */
function hasDirectoryIds(record: ControlRecord): boolean {
  return (
    record.type === 'leader-change' && record.voters.some(({ voterDirectoryId }) => voterDirectoryId !== ZERO_UUID)
  );
}

function writeVoterV0(writer: ByteWriter, { voterId }: Voter): void {
  writer.int32(voterId);
}

function writeVoter(writer: ByteWriter, voter: Voter): void {
  writer.int32(voter.voterId);
  writer.uuid(voter.voterDirectoryId);
}

/** Reads a voter of KRaft version 0, which has no directory IDs. */
function readVoterV0(reader: ByteReader): Voter {
  return { voterId: reader.int32() as NodeId, voterDirectoryId: ZERO_UUID };
}

function readVoter(reader: ByteReader): Voter {
  return { voterId: reader.int32() as NodeId, voterDirectoryId: reader.uuid() };
}

function writeKRaftVoter(writer: ByteWriter, voter: KRaftVoter): void {
  writeVoter(writer, voter);
  writeArray(writer, voter.endpoints, writeEndpoint);
  writer.int16(voter.kRaftVersionFeature.minSupportedVersion);
  writer.int16(voter.kRaftVersionFeature.maxSupportedVersion);
  writeNoTags(writer);
}

function readKRaftVoter(reader: ByteReader): KRaftVoter {
  const voter = readVoter(reader);
  const endpoints = readArray(reader, readEndpoint);
  const kRaftVersionFeature = { minSupportedVersion: reader.int16(), maxSupportedVersion: reader.int16() };
  skipTags(reader);
  return { ...voter, endpoints, kRaftVersionFeature };
}

function writeEndpoint(writer: ByteWriter, endpoint: VoterEndpoint): void {
  writeText(writer, endpoint.name);
  writeText(writer, endpoint.host);
  writer.uint16(endpoint.port);
}

function readEndpoint(reader: ByteReader): VoterEndpoint {
  return { name: readText(reader), host: readText(reader), port: reader.uint16() };
}

function writeText(writer: ByteWriter, text: string): void {
  const bytes = Buffer.byteLength(text);
  writer.unsignedVarint(bytes + 1);
  writer.text(text, bytes);
}

function readText(reader: ByteReader): string {
  return reader.text(reader.unsignedVarint() - 1);
}

function writeArray<Item>(
  writer: ByteWriter,
  items: readonly Item[],
  write: (w: ByteWriter, item: Item) => void,
): void {
  writer.unsignedVarint(items.length + 1);
  for (const item of items) {
    write(writer, item);
    writeNoTags(writer);
  }
}

function readArray<Item>(reader: ByteReader, read: (reader: ByteReader) => Item): Item[] {
  const length = reader.unsignedVarint() - 1;
  if (length > reader.remaining) reader.fail(`an array declares ${length} items, but ${reader.remaining} bytes remain`);
  const items: Item[] = [];
  for (let i = 0; i < length; i++) {
    items.push(read(reader));
    skipTags(reader);
  }
  return items;
}

function writeNoTags(writer: ByteWriter): void {
  writer.int8(0);
}

function skipTags(reader: ByteReader): void {
  for (let left = reader.unsignedVarint(); left > 0; left--) {
    reader.unsignedVarint();
    reader.take(reader.unsignedVarint());
  }
}
