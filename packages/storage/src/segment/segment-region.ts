import { type FileHandle, type FileRegion, type IoError, invariant } from '@moldau/core';
import { batchBytes, checkBatch } from '@moldau/records';
import type { OpenFile } from './open-files.ts';
import { type SoundRun, sealed } from './sound-runs.ts';

/** The most that `copy` reads at once, unless a single run is larger. */
const COPY_BYTES = 256 * 1024;

/** Consecutive verified runs of an open file. While held, it stays readable if its segment is deleted or compacted. */
export class SegmentRegion implements FileRegion {
  readonly file: FileHandle;
  readonly position: number;
  readonly length: number;
  readonly #source: OpenFile;
  readonly #runs: readonly SoundRun[];

  constructor(source: OpenFile, file: FileHandle, runs: readonly SoundRun[]) {
    const { end } = runs.at(-1)!;
    this.file = file;
    this.position = runs[0]!.position;
    this.length = end - this.position;
    this.#source = source;
    this.#runs = runs;
    if (file.pages !== undefined) source.lentBytes = Math.max(source.lentBytes, end);
  }

  hold(): void {
    invariant(this.#source.hold() === this.file, 'a region is held before its file is closed');
  }

  release(): void {
    this.#source.release();
  }

  isSound(skipped: number): boolean {
    const [position, end] = [this.position + skipped, this.position + this.length];
    return this.#source.sound.covers(position, end) && this.file.pages?.has(position, end - position) === true;
  }

  copy(
    skipped: number,
    memory: (bytes: number) => Buffer,
    done: (error: IoError | null, bytes?: Buffer) => void,
  ): void {
    const left = this.#runs.filter(({ end }) => end > this.position + skipped);
    const { position } = left[0]!;
    const runs = left.filter(({ end }, index) => index === 0 || end - position <= COPY_BYTES);
    const length = runs.at(-1)!.end - position;
    const bytes = memory(length).subarray(0, length);
    this.hold();
    this.file.read(bytes, position, (failure, bytesRead) => {
      this.release();
      const error = failure ?? this.#damage(runs, bytes.subarray(0, bytesRead));
      if (error === undefined) return done(null, bytes.subarray(this.position + skipped - position));
      // Make the next fetch use the normal read path, which reports the corruption and starts the repair.
      this.#source.sound.forget(position, position + length);
      done(error);
    });
  }

  #damage(runs: readonly SoundRun[], bytes: Buffer): IoError | undefined {
    const start = runs[0]!.position;
    const damaged = runs.find((run) => !isIntact(run, bytes.subarray(run.position - start, run.end - start)));
    if (damaged === undefined) return undefined;
    return { code: 'EBADMSG', message: `${this.#source.path}: a batch at offset ${damaged.from} or later is damaged` };
  }
}

function isIntact(run: SoundRun, bytes: Buffer): boolean {
  let seal = 0;
  for (let at = 0; at < bytes.length; at += batchBytes(bytes, at)) {
    if (checkBatch(bytes, at, bytes.length) !== undefined) return false;
    seal = sealed(seal, bytes, at);
  }
  return bytes.length === run.end - run.position && seal === run.seal;
}
