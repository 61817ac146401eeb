// Record batches reach the worker through a separate pipe. An IPC message would copy them all at once and block the
// event loop.
import type { Readable } from 'node:stream';
import type { Tasks } from '@moldau/console/worker';

type Sifting = Tasks['sift']['input'];

/**
 * The record search task (`sift`) as it is sent in the IPC message. Each run of batches (a stretch) has its length in
 * place of its bytes.
 */
export type Announced = Omit<Sifting, 'stretches'> & {
  readonly stretches: readonly (Omit<Sifting['stretches'][number], 'batches'> & { readonly batches: number })[];
};

const PIECE_BYTES = 2 ** 20;

/**
 * Yields all batches in pipe order. Each piece has its own ArrayBuffer, so it can be transferred to a thread, which frees
 * it. The response with one partition's batches is such a piece already, and all other batches are copied.
 */
export function* piecesOf({ stretches }: Sifting): Generator<Uint8Array<ArrayBuffer>> {
  const only = stretches.length === 1 ? stretches[0]!.batches : undefined;
  if (only !== undefined && only.length > only.buffer.byteLength / 2) return yield only as Uint8Array<ArrayBuffer>;
  let left = stretches.reduce((sum, { batches }) => sum + batches.length, 0);
  let piece: Buffer<ArrayBuffer> | undefined;
  let filled = 0;
  for (const { batches } of stretches)
    for (let at = 0; at < batches.length;) {
      piece ??= Buffer.allocUnsafeSlow(Math.min(left, PIECE_BYTES));
      const part = batches.subarray(at, at + piece.length - filled);
      piece.set(part, filled);
      [at, filled, left] = [at + part.length, filled + part.length, left - part.length];
      if (filled < piece.length) continue;
      yield piece;
      [piece, filled] = [undefined, 0];
    }
}

export function announce(sifting: Sifting): Announced {
  return { ...sifting, stretches: sifting.stretches.map((each) => ({ ...each, batches: each.batches.length })) };
}

/** The worker runs one task at a time, so all bytes in the pipe belong to this task. */
export async function receiveBatches(pipe: Readable, announced: Announced): Promise<Sifting> {
  const all = Buffer.allocUnsafe(announced.stretches.reduce((sum, { batches }) => sum + batches, 0));
  for (let at = 0; at < all.length;) {
    const chunk: Buffer | null = pipe.read();
    if (chunk === null) await new Promise((resolve) => pipe.once('readable', resolve));
    else at += chunk.copy(all, at);
  }
  let end = 0;
  const stretches = announced.stretches.map((each) => {
    end += each.batches;
    return { ...each, batches: all.subarray(end - each.batches, end) };
  });
  return { ...announced, stretches };
}
