import { Errors, type IoError, MoldauError, type Offset, type Timestamp } from '@moldau/core';
import { hasRemoteRecords, type RemotePointer } from '@moldau/metadata';
import { batchBytes, leaderEpochOf, maxTimestamp, nextOffset, scanRecords } from '@moldau/records';
import type { ReplicaLog, TimedOffset } from '@moldau/replication';
import type { Manifest, RemoteSegment } from '../format/manifest.ts';
import { chunkAt } from '../format/segment-index.ts';
import { RemoteError } from '../remote-error.ts';
import type { Downloads } from './downloads.ts';
import type { RemoteReader } from './remote-reader.ts';

interface SearchedReplica {
  readonly pointer: RemotePointer | undefined;
  readonly log: ReplicaLog;
  readonly reader: RemoteReader;
}

/** Finds records by timestamp in a tiered partition. It downloads one index and one chunk, and none for a recent time. */
export class TimeSearch {
  readonly #replica: SearchedReplica;
  readonly #downloads: Downloads;

  constructor(replica: SearchedReplica, downloads: Downloads) {
    this.#replica = replica;
    this.#downloads = downloads;
  }

  /** The first record at or after `timestamp`, or the first one with the largest timestamp. */
  async find(timestamp: Timestamp | 'largest'): Promise<TimedOffset | undefined> {
    const { log } = this.#replica;
    for (;;) {
      const { pointer } = this.#replica;
      const { startOffset } = log;
      const isRemote = hasRemoteRecords(pointer) && pointer.startOffset < startOffset;
      const found = isRemote ? await this.#findAnywhere(pointer, timestamp) : await this.#findLocal(timestamp);
      // Otherwise local retention has meanwhile deleted records that the search of the store did not cover.
      if (log.startOffset <= Math.max(startOffset, isRemote ? pointer.endOffset : 0)) return found;
    }
  }

  async #findAnywhere(pointer: RemotePointer, timestamp: Timestamp | 'largest'): Promise<TimedOffset | undefined> {
    if (timestamp !== 'largest') {
      const remote = timestamp > pointer.maxTimestamp ? undefined : await this.#findRemote(pointer, timestamp);
      return remote ?? (await this.#findLocal(timestamp));
    }
    const local = await this.#findLocal(timestamp);
    const localTime = local?.timestamp ?? -1;
    if (localTime > pointer.maxTimestamp) return local;
    const newest = await this.#newestRemoteTime(pointer);
    return newest < Math.max(localTime, 0) ? local : ((await this.#findRemote(pointer, newest)) ?? local);
  }

  #findLocal(timestamp: Timestamp | 'largest'): Promise<TimedOffset | undefined> {
    const { log } = this.#replica;
    return new Promise((resolve, reject) =>
      log.reader.offsetForTimestamp(timestamp, (error: IoError | null, found) => {
        if (error) reject(new RemoteError(error.message, Errors.KAFKA_STORAGE_ERROR));
        else resolve(found && { ...found, leaderEpoch: log.epochAt(found.offset) });
      }),
    );
  }

  async #findRemote(pointer: RemotePointer, wanted: Timestamp): Promise<TimedOffset | undefined> {
    const { startOffset } = pointer;
    const { reader } = this.#replica;
    for (const segment of (await this.#manifest(pointer)).segments(startOffset)) {
      if (segment.maxTimestamp < wanted) continue;
      for (const chunk of (await this.#downloads.until((wake) => reader.index(segment, wake))).chunks) {
        if (chunk.maxTimestamp < wanted || chunk.endOffset <= startOffset) continue;
        const { bytes } = await this.#downloads.until((wake) => reader.chunk(segment, chunk, wake));
        const found = firstRecord(bytes, startOffset, wanted);
        if (found !== undefined) return found;
      }
    }
    return undefined;
  }

  async #newestRemoteTime(pointer: RemotePointer): Promise<Timestamp> {
    const { startOffset } = pointer;
    const manifest = await this.#manifest(pointer);
    const first = manifest.segmentAt(startOffset);
    const later = manifest.summary(first?.endOffset ?? startOffset).maxTimestamp;
    if (first === undefined || first.maxTimestamp <= later) return later;
    if (first.baseOffset === startOffset) return first.maxTimestamp;
    return Math.max(later, await this.#newestTimeFrom(first, startOffset)) as Timestamp;
  }

  /** The largest timestamp of a segment whose beginning is deleted. */
  async #newestTimeFrom(segment: RemoteSegment, startOffset: Offset): Promise<number> {
    const { reader } = this.#replica;
    const index = await this.#downloads.until((wake) => reader.index(segment, wake));
    const [first, ...others] = index.chunks.slice(chunkAt(index, startOffset));
    let newest = others.reduce((time, chunk) => Math.max(time, chunk.maxTimestamp), -1);
    const { bytes } = await this.#downloads.until((wake) => reader.chunk(segment, first!, wake));
    for (let at = 0; at < bytes.length; at += batchBytes(bytes, at))
      eachRecord(bytes, at, (offset, timestamp) => {
        if (offset >= startOffset && timestamp > newest) newest = timestamp;
        return true;
      });
    return newest;
  }

  #manifest(pointer: RemotePointer): Promise<Manifest> {
    return this.#downloads.until((wake) => this.#replica.reader.manifest(pointer, wake));
  }
}

function firstRecord(bytes: Buffer, startOffset: Offset, wanted: Timestamp): TimedOffset | undefined {
  let found: TimedOffset | undefined;
  for (let at = 0; at < bytes.length && found === undefined; at += batchBytes(bytes, at)) {
    if (maxTimestamp(bytes, at) < wanted || nextOffset(bytes, at) <= startOffset) continue;
    eachRecord(bytes, at, (offset, timestamp) => {
      if (timestamp >= wanted && offset >= startOffset)
        found = { offset, timestamp, leaderEpoch: leaderEpochOf(bytes, at) };
      return found === undefined;
    });
  }
  return found;
}

/** Skips unparsable records, as the search of a local segment does. */
function eachRecord(bytes: Buffer, at: number, visit: Parameters<typeof scanRecords>[2]): void {
  try {
    scanRecords(bytes, at, visit);
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
  }
}
