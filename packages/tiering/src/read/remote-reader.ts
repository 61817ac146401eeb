import { Errors, frameSize, type Offset, totalLength, type Uuid } from '@moldau/core';
import type { RemotePointer } from '@moldau/metadata';
import { batchBytes, nextOffset } from '@moldau/records';
import type { LogRead } from '@moldau/replication';
import { nothingAt } from '@moldau/storage';
import type { Manifest, RemoteSegment } from '../format/manifest.ts';
import { indexKey, partKey } from '../format/object-keys.ts';
import { type Chunk, chunkAt, type SegmentIndex } from '../format/segment-index.ts';
import { type ChunkBytes, readChunks, readIndex, readManifest, type StoredManifest } from '../store/stored-objects.ts';
import type { Tier } from '../tier.ts';
import { Miss, type Wake } from './downloads.ts';

export interface RemoteFetch {
  readonly from: Offset;
  readonly maxBytes: number;
  readonly atLeastOne: boolean;
  readonly isCommitted: boolean;
}

const READ_AHEAD_CHUNKS = 4;
/** Reading ahead goes on when fewer chunks than this are ready beyond the reader. */
const READY_CHUNKS_MIN = 2;
/** About what a decoded chunk entry or aborted transaction takes in memory. */
const INDEX_ENTRY_BYTES = 100;

/** Reads the remote records of one partition through the broker's cache. No method waits for the store (TS6). */
export class RemoteReader {
  /** The manifest that this replica has committed or loaded as the leader. It stays in memory while the replica leads. */
  held: StoredManifest | undefined;
  readonly #tier: Tier;
  readonly #remoteId: Uuid;

  constructor(tier: Tier, remoteId: Uuid) {
    this.#tier = tier;
    this.#remoteId = remoteId;
  }

  /** Serves batches of one chunk. `wake` is called when a read that has returned none may succeed. */
  read(pointer: RemotePointer, fetch: RemoteFetch, wake: Wake): LogRead {
    const { from } = fetch;
    const manifest = this.manifest(pointer, wake);
    if (manifest instanceof Miss) return missed(manifest, from);
    const segment = manifest.segmentAt(from);
    // The leader is about to commit a pointer that covers the offset, or that starts after it.
    if (segment === undefined) return nothingAt(from);
    const index = this.index(segment, wake);
    if (index instanceof Miss) return missed(index, from);
    const position = chunkAt(index, from);
    const chunk = this.chunk(segment, index.chunks[position]!, wake);
    this.#readAhead(segment, index, position);
    if (chunk instanceof Miss) return missed(chunk, from);
    const { bytes, hold } = chunk;
    const { batches, next } = takeBatches(bytes, fetch);
    if (batches.length === 0) {
      hold?.release();
      return nothingAt(from);
    }
    const putBack = () => {
      const { cache } = this.#tier.downloads;
      const { manifestKey } = pointer;
      if (this.held?.key !== manifestKey) cache.add(this.#cacheKey(manifestKey), manifest, manifest.encoded.length, 0);
      cache.add(indexKey(segment), index, indexBytes(index), 0);
      cache.add(chunkKey(segment, index.chunks[position]!), this.#lend(bytes), frameSize(bytes.length), 0);
    };
    const served = {
      kind: 'served' as const,
      batches: [batches],
      bytes: batches.length,
      next,
      holds: hold && [hold],
      putBack,
    };
    if (!fetch.isCommitted) return served;
    const aborted = index.aborted.filter(({ firstOffset, lastOffset }) => lastOffset >= from && firstOffset < next);
    return { ...served, aborted };
  }

  /** The pointer's manifest, if that needs no download. */
  manifestInMemory({ manifestKey }: RemotePointer): Manifest | undefined {
    return this.held?.key === manifestKey
      ? this.held.manifest
      : this.#tier.downloads.cache.take(this.#cacheKey(manifestKey));
  }

  manifest(pointer: RemotePointer, wake: Wake): Manifest | Miss {
    if (this.held?.key === pointer.manifestKey) return this.held.manifest;
    const { downloads, store } = this.#tier;
    const read = () => readManifest(store, pointer, this.#remoteId);
    return downloads.pollObject(this.#cacheKey(pointer.manifestKey), wake, read, ({ encoded }) => encoded.length);
  }

  index(segment: RemoteSegment, wake: Wake): SegmentIndex | Miss {
    const { downloads, store } = this.#tier;
    return downloads.pollObject(indexKey(segment), wake, () => readIndex(store, segment), indexBytes);
  }

  /** The result has its own hold, which a caller that knows when it is done may release. */
  chunk(segment: RemoteSegment, chunk: Chunk, wake: Wake): ChunkBytes | Miss {
    const { downloads } = this.#tier;
    const key = chunkKey(segment, chunk);
    const cached = downloads.poll<ChunkBytes>(key, wake, () =>
      downloads.reserve(key, frameSize(chunk.length), () => this.#download(segment, [chunk])),
    );
    return cached instanceof Miss ? cached : this.#lend(cached.bytes);
  }

  #lend(bytes: Buffer): ChunkBytes {
    return { bytes, hold: this.#tier.host.frames?.hold(bytes) };
  }

  /** Topics that borrow the same manifest may use different parts of its successor. */
  #cacheKey(manifestKey: string): string {
    return `${manifestKey} for ${this.#remoteId}`;
  }

  #readAhead(segment: RemoteSegment, { chunks }: SegmentIndex, position: number): void {
    const { downloads } = this.#tier;
    const isWanted = (chunk: Chunk) => downloads.isUntouched(chunkKey(segment, chunk));
    const ready = chunks.slice(position + 1, position + 1 + READY_CHUNKS_MIN).findIndex(isWanted);
    if (ready < 0) return;
    const first = position + 1 + ready;
    const run: Chunk[] = [];
    for (const chunk of chunks.slice(first, first + READ_AHEAD_CHUNKS)) {
      if (chunk.partOffset !== chunks[first]!.partOffset || !isWanted(chunk)) break;
      if (!downloads.cache.tryReserve(frameSize(chunk.length))) break;
      run.push(chunk);
    }
    if (run.length > 0) this.#download(segment, run);
  }

  #download(segment: RemoteSegment, chunks: readonly Chunk[]): void {
    const { downloads, downloadThrottle, host, lifetime, store } = this.#tier;
    const wanted = chunks.map((chunk) => ({ key: chunkKey(segment, chunk), reservedBytes: frameSize(chunk.length) }));
    const bytes = totalLength(chunks);
    const read = () =>
      downloadThrottle.admit(bytes, lifetime).then(() => readChunks(store, segment, chunks, host.frames));
    downloads.run<ChunkBytes>(wanted, read, (chunk) => frameSize(chunk.bytes.length));
  }
}

function missed({ error }: Miss, from: Offset): LogRead {
  return error === Errors.OFFSET_NOT_AVAILABLE ? nothingAt(from) : { kind: 'error', error };
}

function indexBytes({ chunks, aborted }: SegmentIndex): number {
  return (chunks.length + aborted.length) * INDEX_ENTRY_BYTES;
}

function chunkKey(segment: RemoteSegment, { partOffset, position }: Chunk): string {
  return `${partKey(segment, partOffset)} at ${position}`;
}

/** The batches from the one that contains `from`, as far as they fit. */
function takeBatches(chunk: Buffer, { from, maxBytes, atLeastOne }: RemoteFetch): { batches: Buffer; next: Offset } {
  let start = 0;
  while (start < chunk.length && nextOffset(chunk, start) <= from) start += batchBytes(chunk, start);
  let end = start;
  let next = from;
  while (end < chunk.length && (end - start + batchBytes(chunk, end) <= maxBytes || (atLeastOne && end === start))) {
    next = nextOffset(chunk, end);
    end += batchBytes(chunk, end);
  }
  return { batches: chunk.subarray(start, end), next };
}
