import type { LogDirectory } from '../directory/log-directory.ts';
import type { OffsetRange } from '../directory/replica-checkpoints.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { BATCHES_LAST, CLEANED, fileName, SEGMENT_KINDS, SWAP } from '../segment/segment-files.ts';

export interface SwapHost {
  /** The delay before the old files are removed, because readers may still have them open. */
  readonly deleteDelayMs: number;
  /** Durably records the range of the swap in the replica's checkpoint. */
  begin(range: OffsetRange): Promise<void>;
  /** Called as soon as reads use the new segment. */
  replaced(range: OffsetRange): void;
  end(): void;
}

/**
 * Replaces segments with their cleaned copy. The range is first recorded in the replica's checkpoint. Renaming the
 * `.log` file to `.swap` commits the swap, and after a crash `finishSwap` completes it. The directory is flushed
 * between steps, because a crash can undo unflushed renames. After a full disk, `run` resumes at the failed step.
 */
export class SegmentSwap {
  readonly #directory: LogDirectory;
  readonly #files: ReplicaFiles;
  readonly #old: readonly LogSegment[];
  readonly #fresh: LogSegment;
  readonly #host: SwapHost;
  #present: ReadonlySet<string> = new Set();
  #remainingSteps: (() => Promise<void>)[] | undefined;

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
    return this.#remainingSteps !== undefined;
  }

  /** Lists the files. This is separate from `run`, so that no I/O lies between the caller's checks and the first step. */
  async prepare(): Promise<void> {
    this.#present = new Set(await this.#directory.files.list(this.#files.path));
  }

  async run(): Promise<void> {
    this.#remainingSteps ??= this.#steps();
    for (let next = this.#remainingSteps[0]; next !== undefined; next = this.#remainingSteps[0]) {
      await next();
      this.#remainingSteps.shift();
    }
  }

  #steps(): (() => Promise<void>)[] {
    const { files, removals } = this.#directory;
    const { path } = this.#files;
    const base = this.#fresh.baseOffset;
    const range = { from: base, upTo: this.#old.at(-1)!.nextOffset };
    const present = this.#present;
    const fresh = BATCHES_LAST.map((kind) => fileName(base, kind)).filter((name) => present.has(name + CLEANED));
    const old = this.#old.flatMap(({ baseOffset }) => SEGMENT_KINDS.map((kind) => fileName(baseOffset, kind)));
    const oldPaths = old.filter((name) => present.has(name)).map((name) => `${path}/${name}`);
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
      ...this.#old.map((segment) => () => this.#files.retireSegment(segment)),
      ...oldPaths.map((name) => rename(name, `${name}.deleted`)),
      flush,
      ...fresh.map((name) => rename(`${path}/${name}${SWAP}`, `${path}/${name}`)),
      flush,
      async () => {
        this.#fresh.file.path = `${path}/${fileName(base, 'log')}`;
        this.#fresh.file.release();
        removals.add(
          oldPaths.map((name) => `${name}.deleted`),
          this.#host.deleteDelayMs,
        );
        this.#host.end();
      },
    ];
  }
}
