import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { announce, piecesOf, receiveBatches } from './batch-pipe.ts';

const MiB = 2 ** 20;

test.each([[[]], [[0, 5, 0]], [[MiB, MiB]], [[7, 2 * MiB + 1, 0, MiB - 9, 3]]])(
  'stretches of %j bytes arrive as they were, in pieces of a megabyte at most',
  async (lengths: number[]) => {
    const stretches = lengths.map((length, partition) => {
      return { partition, batches: randomBytes(length), aborted: [], from: 0, to: 1 };
    });
    const sieve = {
      topic: 'web',
      key: undefined,
      keyAs: 'text' as const,
      keySchema: undefined,
      logicalTypes: false,
      where: undefined,
      schema: undefined,
      message: undefined,
    };
    const sifting = { sieve: { ...sieve, as: 'text' }, stretches, take: 1, keep: 'first', extent: 'key' } as const;
    const pieces = Array.from(piecesOf(sifting), (piece) => structuredClone(piece, { transfer: [piece.buffer] }));
    expect(pieces.filter(({ length }) => length > MiB)).toHaveLength(0);
    const received = await receiveBatches(Readable.from(pieces, { objectMode: false }), announce(sifting));
    expect(received.stretches.map(({ batches }, index) => stretches[index]!.batches.equals(batches))).toEqual(
      lengths.map(() => true),
    );
  },
);

test.each([
  { response: 'its own buffer', bytes: MiB - 40, isTaken: true },
  { response: 'a part of a larger buffer', bytes: MiB / 2, isTaken: false },
])('one stretch is copied only if it must be: $response', ({ bytes, isTaken }) => {
  const batches = randomBytes(MiB).subarray(40, 40 + bytes);
  const pieces = [...piecesOf({ stretches: [{ batches }] } as never)];
  expect(pieces.map((piece) => [batches.equals(piece), piece.buffer === batches.buffer])).toEqual([[true, isTaken]]);
});
