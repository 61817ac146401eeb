import type { Clock, FileHandle, FileSystem, Instant, IoError } from '@moldau/core';

/** These errors come from the device or its file system, whichever call reports them. */
const DEVICE_ERRORS = new Set(['EIO', 'ENODEV', 'ENXIO', 'EROFS', 'ESTALE', 'EUCLEAN']);

/** The calls that several limits may run beyond the first of each, which every limit can always start. */
export interface SharedCalls {
  available: number;
}

/** Runs a limited number of calls at once, in the order of their arrival. */
export class CallLimit {
  readonly #callsMax: number;
  readonly #clock: Clock;
  readonly #onDeviceError: (error: IoError) => void;
  readonly #shared: SharedCalls;
  readonly #waiting = new Set<() => void>();
  /** When each running call began, oldest first. Undefined for a call that may take long on a healthy disk. */
  readonly #running = new Map<() => void, Instant | undefined>();

  constructor(
    callsMax: number,
    clock: Clock,
    onDeviceError: (error: IoError) => void,
    shared: SharedCalls = { available: callsMax },
  ) {
    this.#shared = shared;
    this.#callsMax = callsMax;
    this.#clock = clock;
    this.#onDeviceError = onDeviceError;
  }

  /** When the oldest running call began that a healthy disk completes quickly. */
  get busySince(): Instant | undefined {
    return this.#running.values().find((since) => since !== undefined);
  }

  call<Results extends unknown[]>(
    start: (done: (error: IoError | null, ...results: Results) => void) => void,
    done: (error: IoError | null, ...results: Results) => void,
    mayTakeLong = false,
  ): void {
    const run = () => {
      if (this.#running.size > 0) this.#shared.available--;
      this.#running.set(run, mayTakeLong ? undefined : this.#clock.now());
      start((error, ...results) => {
        this.#running.delete(run);
        if (this.#running.size > 0) this.#shared.available++;
        this.#startWaiting();
        if (error !== null && DEVICE_ERRORS.has(error.code)) this.#onDeviceError(error);
        done(error, ...results);
      });
    };
    if (this.#waiting.size === 0 && this.#hasRoom) run();
    else this.#waiting.add(run);
  }

  get #hasRoom(): boolean {
    const { size } = this.#running;
    return size === 0 || (size < this.#callsMax && this.#shared.available > 0);
  }

  #startWaiting(): void {
    for (const next of this.#waiting) {
      if (!this.#hasRoom) return;
      this.#waiting.delete(next);
      next();
    }
  }

  promise<Result>(start: () => Promise<Result>, mayTakeLong = false): Promise<Result> {
    return new Promise((resolve, reject) =>
      this.call<[Result?]>(
        (done) => void start().then((result) => done(null, result), done),
        (error, result) => (error === null ? resolve(result as Result) : reject(error)),
        mayTakeLong,
      ),
    );
  }
}

/**
 * The file system as one log directory uses it. A call on a hanging disk occupies an I/O thread, so only a few
 * run at once, and the other directories keep the remaining threads (O14). No write runs on the event loop.
 */
export function limitedFiles(files: FileSystem, limit: CallLimit): FileSystem {
  return {
    open: async (path, mode) => limitedHandle(await limit.promise(() => files.open(path, mode)), limit),
    list: (path) => limit.promise(() => files.list(path)),
    makeDirectory: (path) => limit.promise(() => files.makeDirectory(path)),
    rename: (from, to) => limit.promise(() => files.rename(from, to)),
    remove: (path) => limit.promise(() => files.remove(path), true),
    syncDirectory: (path) => limit.promise(() => files.syncDirectory(path)),
    readFile: (path) => limit.promise(() => files.readFile(path)),
    replaceFile: (...args) => limit.promise(() => files.replaceFile(...args)),
    space: (path, done) => limit.call((ended) => files.space(path, ended), done),
  };
}

function limitedHandle(file: FileHandle, limit: CallLimit): FileHandle {
  return {
    path: file.path,
    get pages() {
      return file.pages;
    },
    writev: (buffers, position, done) => limit.call((ended) => file.writev(buffers, position, ended, true), done),
    read: (into, position, done) => limit.call((ended) => file.read(into, position, ended), done),
    fdatasync: (done) => limit.call((ended) => file.fdatasync(ended), done),
    size: () => limit.promise(() => file.size()),
    modifiedAt: () => limit.promise(() => file.modifiedAt()),
    truncate: (size) => limit.promise(() => file.truncate(size)),
    close: () => limit.promise(() => file.close()),
  };
}
