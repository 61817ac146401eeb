// Batches go to the worker through a pipe of their own. A message would copy them at once, and hold the loop for that.
import type { Readable } from 'node:stream';
import type { Tasks } from '@moldau/console/worker';

type Sifting = Tasks['sift']['input'];

/** What is left for the message: `batches` is their length. */
export type Announced = Omit<Sifting, 'stretches'> & {
  readonly stretches: readonly (Omit<Sifting['stretches'][number], 'batches'> & { readonly batches: number })[];
};

/** In the worker. */
export const BATCHES_FD = 4;

const PIECE_BYTES = 2 ** 20;

/** Copies of all batches, in the order of the pipe. Each has its memory to itself, so it can be handed to a thread. */
export function* piecesOf({ stretches }: Sifting): Generator<Uint8Array<ArrayBuffer>> {
  let left = stretches.reduce((sum, { batches }) => sum + batches.length, 0);
  let piece: Buffer<ArrayBuffer> | undefined;
  let filled = 0;
  for (const { batches } of stretches)
    for (let at = 0; at < batches.length; ) {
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

/** There is one task at a time, so all that comes is of this one. */
export async function receiveBatches(pipe: Readable, announced: Announced): Promise<Sifting> {
  const all = Buffer.allocUnsafe(announced.stretches.reduce((sum, { batches }) => sum + batches, 0));
  for (let at = 0; at < all.length; ) {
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
