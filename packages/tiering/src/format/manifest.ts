import { type LeaderEpoch, maxOf, NO_EPOCH, type Offset, type Timestamp, type Uuid } from '@moldau/core';
import { readInt64, writeInt64 } from '@moldau/records';
import { type EpochStart, LeaderEpochCache } from '@moldau/storage';
import { isRemoteId, type SegmentName } from './object-keys.ts';
import { crcOfSealed, demand, isCount, isListWithCounts, isRecord, seal, unseal } from './sealed-object.ts';

/** A range of offsets that one leader has uploaded from one local segment. */
export interface RemoteSegment extends SegmentName {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  /** -1 if no record has a timestamp. The segment's age then counts from `uploadedAt`. */
  readonly maxTimestamp: Timestamp;
  readonly uploadedAt: Timestamp;
  /** The size and the number of its parts. */
  readonly bytes: number;
  readonly parts: number;
  readonly indexCrc: number;
  readonly stateCrc: number;
}

/** What a restore needs to create the topic again. */
export interface TopicDescription {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly configs: Readonly<Record<string, string>>;
}

export interface ManifestContents {
  readonly topic: TopicDescription;
  readonly partition: number;
  readonly writtenAt: Timestamp;
  readonly startOffset: Offset;
  /** The leader epochs of the records. */
  readonly epochs: readonly EpochStart[];
  /** In order, without gap or overlap. Those that end at or below `startOffset` are left out. */
  readonly segments: readonly RemoteSegment[];
}

/** The property names are part of the format. A segment names its prefix by a position in `remoteIds`. */
interface Header extends Omit<ManifestContents, 'segments'> {
  readonly remoteIds: readonly Uuid[];
}

const ENTRY_BYTES = 64;
const END_OFFSET = 8;

/** The immutable list of a partition's remote segments. It stays encoded, and is searched in place. */
export class Manifest {
  readonly encoded: Buffer;
  readonly topic: TopicDescription;
  readonly writtenAt: Timestamp;
  readonly startOffset: Offset;
  readonly epochs: LeaderEpochCache;
  /** The prefixes that hold its segments. */
  readonly remoteIds: readonly Uuid[];
  readonly #partition: number;
  readonly #entries: Buffer;

  private constructor(encoded: Buffer, header: Header, entries: Buffer) {
    this.encoded = encoded;
    this.topic = header.topic;
    this.writtenAt = header.writtenAt;
    this.startOffset = header.startOffset;
    this.epochs = new LeaderEpochCache(header.epochs);
    this.remoteIds = header.remoteIds;
    this.#partition = header.partition;
    this.#entries = entries;
  }

  static of({ segments: all, ...contents }: ManifestContents): Manifest {
    const { startOffset } = contents;
    const segments = all.filter(({ endOffset }) => endOffset > startOffset);
    const epochs = new LeaderEpochCache(contents.epochs);
    epochs.truncateFromStart(startOffset);
    epochs.truncateFromEnd(segments.at(-1)?.endOffset ?? startOffset);
    const remoteIds = [...new Set(segments.map(({ remoteId }) => remoteId))];
    const entries = Buffer.alloc(segments.length * ENTRY_BYTES);
    for (const [index, segment] of segments.entries())
      writeEntry(entries, index * ENTRY_BYTES, segment, remoteIds.indexOf(segment.remoteId));
    // Decoding checks the segments for gaps, so that a bug cannot commit a manifest that nothing can read (TS2).
    return Manifest.decode('a new manifest', seal({ ...contents, epochs: epochs.entries, remoteIds }, entries));
  }

  /** Throws a RemoteError unless the bytes are a valid manifest. */
  static decode(key: string, bytes: Buffer, crc?: number): Manifest {
    const { header, body } = unseal(key, bytes, crc);
    demand(isHeader(header) && body.length % ENTRY_BYTES === 0, key, 'its header is malformed');
    const manifest = new Manifest(bytes, header as unknown as Header, body);
    let next: Offset | undefined;
    for (const { baseOffset, endOffset, remoteId, bytes: size, leaderEpoch } of manifest.segments()) {
      const follows = next === undefined ? baseOffset <= manifest.startOffset : baseOffset === next;
      demand(
        follows && endOffset > Math.max(baseOffset, manifest.startOffset),
        key,
        'its segments have a gap or an overlap',
      );
      demand(
        remoteId !== undefined && [baseOffset, endOffset, size, leaderEpoch].every(isCount),
        key,
        'a segment is malformed',
      );
      next = endOffset;
    }
    return manifest;
  }

  get crc(): number {
    return crcOfSealed(this.encoded);
  }

  get count(): number {
    return this.#entries.length / ENTRY_BYTES;
  }

  get last(): RemoteSegment | undefined {
    return this.count === 0 ? undefined : this.#segment(this.count - 1);
  }

  get endOffset(): Offset {
    return this.last?.endOffset ?? this.startOffset;
  }

  get lastEpoch(): LeaderEpoch {
    return this.count === 0 ? NO_EPOCH : this.epochs.latest;
  }

  get contents(): ManifestContents {
    const { topic, writtenAt, startOffset } = this;
    const segments = [...this.segments()];
    return { topic, partition: this.#partition, writtenAt, startOffset, epochs: this.epochs.entries, segments };
  }

  /** The size and the largest timestamp of the segments that end after `from`. */
  summary(from: Offset = this.startOffset): { readonly bytes: number; readonly maxTimestamp: Timestamp } {
    const segments = [...this.segments(from)];
    const times = segments.map(({ maxTimestamp }) => maxTimestamp);
    return { bytes: segments.reduce((sum, { bytes }) => sum + bytes, 0), maxTimestamp: maxOf(times, -1) as Timestamp };
  }

  /** The segments that end after `from`, in order. */
  *segments(from = Number.NEGATIVE_INFINITY): Generator<RemoteSegment, undefined> {
    let low = 0;
    for (let high = from < 0 ? 0 : this.count; low < high; ) {
      const middle = (low + high) >>> 1;
      if (readInt64(this.#entries, middle * ENTRY_BYTES + END_OFFSET) <= from) low = middle + 1;
      else high = middle;
    }
    for (let index = low; index < this.count; index++) yield this.#segment(index);
  }

  segmentAt(offset: Offset): RemoteSegment | undefined {
    const segment = this.segments(offset).next().value;
    return segment !== undefined && segment.baseOffset <= offset ? segment : undefined;
  }

  /** The manifest without the segments that end after `endOffset`. */
  upTo(endOffset: Offset): Manifest {
    const { contents } = this;
    const segments = contents.segments.filter((segment) => segment.endOffset <= endOffset);
    return Manifest.of({ ...contents, segments, startOffset: Math.min(this.startOffset, endOffset) as Offset });
  }

  #segment(index: number): RemoteSegment {
    const entry = this.#entries.subarray(index * ENTRY_BYTES, (index + 1) * ENTRY_BYTES);
    return {
      baseOffset: readInt64(entry, 0) as Offset,
      endOffset: readInt64(entry, END_OFFSET) as Offset,
      maxTimestamp: readInt64(entry, 16) as Timestamp,
      uploadedAt: readInt64(entry, 24) as Timestamp,
      bytes: readInt64(entry, 32),
      nonce: entry.toString('hex', 40, 48),
      leaderEpoch: entry.readInt32BE(48) as LeaderEpoch,
      indexCrc: entry.readUInt32BE(52),
      stateCrc: entry.readUInt32BE(56),
      parts: entry.readUInt16BE(60),
      remoteId: this.remoteIds[entry.readUInt16BE(62)]!,
      partition: this.#partition,
    };
  }
}

function writeEntry(entries: Buffer, at: number, segment: RemoteSegment, remoteIdIndex: number): void {
  writeInt64(entries, segment.baseOffset, at);
  writeInt64(entries, segment.endOffset, at + END_OFFSET);
  writeInt64(entries, segment.maxTimestamp, at + 16);
  writeInt64(entries, segment.uploadedAt, at + 24);
  writeInt64(entries, segment.bytes, at + 32);
  entries.write(segment.nonce, at + 40, 'hex');
  entries.writeInt32BE(segment.leaderEpoch, at + 48);
  entries.writeUInt32BE(segment.indexCrc, at + 52);
  entries.writeUInt32BE(segment.stateCrc, at + 56);
  entries.writeUInt16BE(segment.parts, at + 60);
  entries.writeUInt16BE(remoteIdIndex, at + 62);
}

function isHeader({
  topic,
  partition,
  writtenAt,
  startOffset,
  epochs,
  remoteIds,
}: Readonly<Record<string, unknown>>): boolean {
  if (!isRecord(topic) || typeof topic.name !== 'string' || !isRecord(topic.configs)) return false;
  return (
    [topic.partitions, topic.replicationFactor, partition, startOffset].every(isCount) &&
    Object.values(topic.configs).every((value) => typeof value === 'string') &&
    typeof writtenAt === 'number' &&
    isListWithCounts(epochs, 'epoch', 'startOffset') &&
    Array.isArray(remoteIds) &&
    remoteIds.every(isRemoteId)
  );
}
