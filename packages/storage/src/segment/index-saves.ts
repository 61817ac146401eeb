import type { LogSegment } from './log-segment.ts';

/** Runs the saves of one replica in order, and keeps each segment's indexes in memory until their files are written. */
export class IndexSaves {
  /** Resolves when all saves so far have ended. Never rejects. */
  ended: Promise<void> | undefined;
  #failure: { readonly error: unknown } | undefined;

  /**
   * `write` stores the present indexes of `segments`, and then a snapshot. Recovery trusts all indexes below a snapshot,
   * so a save fails unwritten if one that it has waited for fails. The next save covers the segments of both.
   */
  run(segments: readonly LogSegment[], write: () => Promise<void>): Promise<void> {
    for (const segment of segments) {
      segment.indexedBytesSaved = segment.bytes;
      segment.runningSaves++;
    }
    const knownFailure = this.#failure;
    const saved = (this.ended ?? Promise.resolve()).then(async () => {
      try {
        if (this.#failure !== knownFailure) throw this.#failure!.error;
        await write();
      } catch (error) {
        this.#failure = { error };
        for (const segment of segments) segment.indexedBytesSaved = -1;
        throw error;
      } finally {
        for (const segment of segments) segment.runningSaves--;
      }
    });
    this.ended = saved.catch(() => {});
    return saved;
  }
}
