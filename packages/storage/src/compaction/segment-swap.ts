import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import type { OffsetRange } from '../directory/replica-rows.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { BATCHES_LAST, CLEANED, fileName, SEGMENT_KINDS, SWAP } from '../segment/segment-files.ts';

export interface SwapHost {
  /** Readers may still hold the old files. */
  readonly deleteDelayMs: number;
  /** Makes the row durable that names the range. */
  begin(range: OffsetRange): Promise<void>;
  /** From here on reads find the new segment. */
  replaced(range: OffsetRange): void;
  end(): void;
}

/**
 * Puts a cleaned segment in the place of those that it was made from. The row names the range first. When the batches are
 * called `.swap`, the new files count, and a start after a crash goes on from there (`finishSwap`). The directory is flushed
 * between the steps, for a crash may undo any renames since. After a full disk `run` is called again and goes on.
 */
export class SegmentSwap {
  readonly #directory: LogDirectory;
  readonly #files: ReplicaFiles;
  readonly #old: readonly LogSegment[];
  readonly #fresh: LogSegment;
  readonly #host: SwapHost;
  #left: (() => Promise<void>)[] | undefined;

  constructor(
    directory: LogDirectory,
    files: ReplicaFiles,
    segments: { readonly old: readonly LogSegment[]; readonly fresh: LogSegment },
    host: SwapHost,
  ) {
    this.#directory = directory;
    this.#files = files;
    this.#old = segments.old;
    this.#fresh = segments.fresh;
    this.#host = host;
  }

  get hasBegun(): boolean {
    return this.#left !== undefined;
  }

  async run(): Promise<void> {
    this.#left ??= await this.#steps();
    for (let next = this.#left[0]; next !== undefined; next = this.#left[0]) {
      await next();
      this.#left.shift();
    }
  }

  async #steps(): Promise<(() => Promise<void>)[]> {
    const { files, removals } = this.#directory;
    const { path } = this.#files;
    const base = this.#fresh.baseOffset;
    const range = { from: base, upTo: this.#old.at(-1)!.nextOffset };
    const present = new Set(await files.list(path));
    const fresh = BATCHES_LAST.map((kind) => fileName(base, kind)).filter((name) => present.has(name + CLEANED));
    const old = this.#old.flatMap(({ baseOffset }) => SEGMENT_KINDS.map((kind) => fileName(baseOffset, kind)));
    const gone = old.filter((name) => present.has(name)).map((name) => `${path}/${name}`);
    const rename = (from: string, to: string) => () => files.rename(from, to);
    const flush = () => files.syncDirectory(path);
    return [
      () => this.#host.begin(range),
      ...fresh.map((name) => rename(`${path}/${name}${CLEANED}`, `${path}/${name}${SWAP}`)),
      flush,
      async () => {
        this.#files.replaceSegments(this.#old, this.#fresh);
        this.#host.replaced(range);
      },
      ...this.#old.map((segment) => () => this.#files.leave(segment)),
      ...gone.map((name) => rename(name, `${name}.deleted`)),
      flush,
      ...fresh.map((name) => rename(`${path}/${name}${SWAP}`, `${path}/${name}`)),
      flush,
      async () => {
        this.#fresh.file.path = `${path}/${fileName(base, 'log')}`;
        this.#fresh.file.release();
        removals.add(
          gone.map((name) => `${name}.deleted`),
          this.#host.deleteDelayMs,
        );
        this.#host.end();
      },
    ];
  }
}
