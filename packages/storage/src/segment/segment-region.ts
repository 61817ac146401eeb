import { type FileHandle, type FileRegion, type IoError, invariant } from '@moldau/core';
import { batchBytes, checkBatch } from '@moldau/records';
import type { OpenFile } from './open-files.ts';
import { updateDigest, type VerifiedRun } from './verified-runs.ts';

/** The most that `copy` reads at once, unless a single run is larger. */
const COPY_BYTES = 256 * 1024;

/**
 * A range of a segment file to send with `sendfile`. It consists of runs: ranges of batches with verified checksums.
 * Between `hold` and `release` it stays readable, even if its segment is deleted or compacted.
 */
export class SegmentRegion implements FileRegion {
  readonly file: FileHandle;
  readonly position: number;
  readonly length: number;
  readonly #source: OpenFile;
  readonly #runs: readonly VerifiedRun[];

  constructor(source: OpenFile, file: FileHandle, runs: readonly VerifiedRun[]) {
    const { end } = runs.at(-1)!;
    this.file = file;
    this.position = runs[0]!.position;
    this.length = end - this.position;
    this.#source = source;
    this.#runs = runs;
    if (file.pages !== undefined) source.lentBytes = Math.max(source.lentBytes, end);
  }

  hold(): void {
    invariant(this.#source.hold() === this.file, 'cannot hold a file region after its file was closed');
  }

  release(): void {
    this.#source.release();
  }

  isSound(skipped: number): boolean {
    const [position, end] = [this.position + skipped, this.position + this.length];
    return this.#source.verified.covers(position, end) && this.file.pages?.has(position, end - position) === true;
  }

  copyBytes(skipped: number): number {
    return this.#nextPiece(skipped).length;
  }

  copy(
    skipped: number,
    memory: (bytes: number) => Buffer,
    done: (error: IoError | null, bytes?: Buffer) => void,
  ): void {
    const { runs, position, length } = this.#nextPiece(skipped);
    const bytes = memory(length).subarray(0, length);
    this.hold();
    this.file.read(bytes, position, (failure, bytesRead) => {
      this.release();
      const error = failure ?? this.#findCorruption(runs, bytes.subarray(0, bytesRead));
      if (error === undefined) return done(null, bytes.subarray(this.position + skipped - position));
      // Make the next fetch use the normal read path, which reports the corruption and starts the repair.
      this.#source.verified.forget(position, position + length);
      done(error);
    });
  }

  #nextPiece(skipped: number): { runs: readonly VerifiedRun[]; position: number; length: number } {
    const left = this.#runs.filter(({ end }) => end > this.position + skipped);
    const { position } = left[0]!;
    const runs = left.filter(({ end }, index) => index === 0 || end - position <= COPY_BYTES);
    return { runs, position, length: runs.at(-1)!.end - position };
  }

  #findCorruption(runs: readonly VerifiedRun[], bytes: Buffer): IoError | undefined {
    const start = runs[0]!.position;
    const corrupt = runs.find((run) => !isIntact(run, bytes.subarray(run.position - start, run.end - start)));
    if (corrupt === undefined) return undefined;
    return { code: 'EBADMSG', message: `${this.#source.path}: a batch at offset ${corrupt.from} or later is corrupt` };
  }
}

function isIntact(run: VerifiedRun, bytes: Buffer): boolean {
  let digest = 0;
  for (let at = 0; at < bytes.length; at += batchBytes(bytes, at)) {
    if (checkBatch(bytes, at, bytes.length) !== undefined) return false;
    digest = updateDigest(digest, bytes, at);
  }
  return bytes.length === run.end - run.position && digest === run.digest;
}
