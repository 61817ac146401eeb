import { setImmediate as nextIteration } from 'node:timers/promises';

/** Yields the bytes as views of at most `stepBytes`, each in a later iteration of the event loop. */
export async function* inSteps(pieces: readonly Buffer[], stepBytes: number): AsyncGenerator<Buffer> {
  for (const piece of pieces)
    for (let at = 0; at < piece.length; at += stepBytes) {
      await nextIteration();
      yield piece.subarray(at, at + stepBytes);
    }
}
