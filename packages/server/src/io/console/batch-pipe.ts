// Batches go to the worker through a pipe of their own. A message would copy them first, and hold the loop for that.
import type { Readable, Writable } from 'node:stream';
import type { Tasks } from '@moldau/console/worker';

type Sifting = Tasks['sift']['input'];

/** What is left for the message: `batches` is their length. */
export type Announced = Omit<Sifting, 'stretches'> & {
  readonly stretches: readonly (Omit<Sifting['stretches'][number], 'batches'> & { readonly batches: number })[];
};

/** In the worker. */
export const BATCHES_FD = 4;

export function sendBatches(pipe: Writable, sifting: Sifting): Announced {
  pipe.cork();
  for (const { batches } of sifting.stretches) pipe.write(batches);
  pipe.uncork();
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
