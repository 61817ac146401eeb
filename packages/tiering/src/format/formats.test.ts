import type { LeaderEpoch, Offset, Timestamp, Uuid } from '@moldau/core';
import { crc32c } from '@moldau/records';
import { expect, test } from 'vitest';
import { RemoteError } from '../remote-error.ts';
import { Manifest, type RemoteSegment } from './manifest.ts';
import { manifestKey, newestManifestsFirst } from './object-keys.ts';
import { crcOfSealed } from './sealed-object.ts';
import { type Chunk, decodeIndex, encodeIndex, type SegmentIndex } from './segment-index.ts';
import { decodeState, emptyState, encodeState } from './segment-state.ts';

const remoteId = 'cmVtb3RlLWlkLTEyMzQ1Ng' as Uuid;

function segment(baseOffset: number, endOffset: number, leaderEpoch = 2): RemoteSegment {
  const name = { remoteId, partition: 1, leaderEpoch, nonce: String(baseOffset).padStart(16, 'a') };
  return {
    ...name,
    baseOffset,
    endOffset,
    maxTimestamp: 7,
    uploadedAt: 8,
    bytes: 30,
    parts: 1,
    indexCrc: 1,
    stateCrc: 2,
  } as RemoteSegment;
}

function manifestOf(segments: readonly RemoteSegment[], startOffset = 0): Manifest {
  return Manifest.of({
    topic: { name: 'web', partitions: 2, replicationFactor: 3, configs: { 'retention.ms': '-1' } },
    partition: 1,
    writtenAt: 9 as Timestamp,
    startOffset: startOffset as Offset,
    epochs: [{ epoch: 2 as LeaderEpoch, startOffset: 0 as Offset }],
    segments,
  });
}

const chunk = (endOffset: number, position: number) =>
  ({ endOffset, partOffset: 0, position, length: 15, maxTimestamp: 7, crc: 3 }) as Chunk;
const index = {
  chunks: [chunk(4, 0), chunk(10, 15)],
  aborted: [{ producerId: 1, firstOffset: 2, lastOffset: 12 }],
} as unknown as SegmentIndex;

const formats: Record<string, { readonly bytes: Buffer; decode(bytes: Buffer, crc: number): unknown }> = {
  manifest: {
    bytes: manifestOf([segment(0, 10), segment(10, 20)]).encoded,
    decode: (bytes, crc) => Manifest.decode('key', bytes, crc).contents,
  },
  index: {
    bytes: encodeIndex(index),
    decode: (bytes, indexCrc) => decodeIndex({ ...segment(0, 10), indexCrc }, bytes),
  },
  state: {
    bytes: encodeState(emptyState(), 10 as Offset),
    decode: (bytes, stateCrc) => decodeState({ ...segment(0, 10), stateCrc }, bytes),
  },
};

function* withOneBitFlipped(bytes: Buffer): Generator<Buffer> {
  for (let bit = 0; bit < 8 * bytes.length; bit++) {
    const copy = Buffer.from(bytes);
    copy[bit >> 3]! ^= 1 << (bit & 7);
    yield copy;
  }
}

function failureOf(action: () => unknown): unknown {
  try {
    action();
    return undefined;
  } catch (error) {
    return error;
  }
}

test.each(Object.entries(formats))(
  'every flipped bit and every truncation of a %s is an error',
  (_, { bytes, decode }) => {
    const crc = crcOfSealed(bytes);
    decode(bytes, crc);
    const truncated = Array.from(bytes, (_byte, length) => bytes.subarray(0, length));
    const undetected = [...withOneBitFlipped(bytes), ...truncated].filter(
      (each) => !(failureOf(() => decode(each, crc)) instanceof RemoteError),
    );
    expect(undetected).toEqual([]);
    expect(() => decode(bytes, crc ^ 1)).toThrow('not the object that was uploaded');
  },
);

test.each(Object.entries(formats))(
  'a malformed %s with a valid checksum causes no other kind of error',
  (_, { bytes, decode }) => {
    const failures = Array.from(withOneBitFlipped(bytes), (each) => {
      each.writeUInt32BE(crc32c(each.subarray(0, -4)), each.length - 4);
      return failureOf(() => decode(each, crcOfSealed(each)));
    });
    expect(failures.filter((failure) => failure !== undefined && !(failure instanceof RemoteError))).toEqual([]);
  },
);

test('a manifest finds the segment of an offset, and never has a gap or an overlap', () => {
  const segments = [segment(0, 10), segment(10, 11), segment(11, 30)];
  const manifest = manifestOf(segments, 10);
  expect([9, 10, 11, 29, 30].map((offset) => manifest.segmentAt(offset as Offset))).toEqual([
    undefined,
    segments[1],
    segments[2],
    segments[2],
    undefined,
  ]);
  for (const next of [9, 11])
    expect(() => manifestOf([segment(0, 10), segment(next, 20)])).toThrow('a gap or an overlap');
  expect(() => manifestOf([segment(1, 10)])).toThrow('a gap or an overlap');
});

test('manifests are ordered by number, not as text', () => {
  const keys = (
    [
      [10, 1],
      [9, 10],
      [9, 9],
    ] as const
  ).map(([epoch, counter]) => manifestKey(segment(0, 1, epoch), counter));
  expect(newestManifestsFirst([...keys.toReversed(), `${keys[0]}.a.tmp`, 'notes.txt'])).toEqual(keys);
});
