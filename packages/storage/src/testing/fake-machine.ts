// Test support: a fake machine whose disk loses unflushed changes in a crash. The test drives its I/O and its clock.

import {
  type Clock,
  defaultConfiguration,
  type FileHandle,
  type FileSystem,
  FramePool,
  type IoDone,
  type IoError,
  instantAfter,
  type Logger,
  MemoryBudget,
  type Metrics,
  pushAll,
  resolveTopicConfiguration,
  type StateStore,
  StoppedParts,
  silentLogger,
  type Timestamp,
  type TopicConfiguration,
} from '@moldau/core';
import { VirtualTime } from '@moldau/test-kit';
import { LogManager, type LogManagerOptions } from '../directory/log-manager.ts';
import { FakePageCache } from './fake-page-cache.ts';

/** Whether an unflushed change survives a crash, is lost, or survives in part. */
export type Survival = 'kept' | 'lost' | 'torn';

interface Change {
  readonly position: number;
  /** Undefined if the change truncated the file at `position`. */
  readonly bytes: Buffer | undefined;
  done: boolean;
}

class DiskFile {
  durable: Buffer = Buffer.alloc(0);
  live: Buffer = Buffer.alloc(0);
  changes: Change[] = [];
  modifiedAt = 0 as Timestamp;
  readonly pages = new FakePageCache(this);

  change(position: number, bytes: Buffer | undefined): Change {
    const change = { position, bytes, done: false };
    this.changes.push(change);
    this.live = applied(this.live, change);
    return change;
  }

  flush(changes: readonly Change[]): void {
    // A later flush may have completed first and already applied these changes.
    for (const change of this.changes) if (changes.includes(change)) this.durable = applied(this.durable, change);
    this.changes = this.changes.filter((change) => !changes.includes(change));
  }

  crash(survives: () => Survival): void {
    for (const change of this.changes) {
      const survival = survives();
      if (survival === 'lost') continue;
      const { bytes, position } = change;
      const torn = survival === 'torn' && bytes !== undefined;
      const part = torn ? { position, bytes: tear(bytes, position, this.durable), done: true } : change;
      this.durable = applied(this.durable, part);
    }
    this.changes = [];
    this.live = Buffer.from(this.durable);
  }
}

type Entries = Map<string, DiskFile | DiskDirectory>;

class DiskDirectory {
  live: Entries = new Map();
  durable: Entries = new Map();
  /** The changes since the last flush. Each can survive a crash even if earlier ones do not. */
  changes: ((entries: Entries) => void)[] = [];

  change(change: (entries: Entries) => void): void {
    change(this.live);
    this.changes.push(change);
  }

  flush(): void {
    this.durable = new Map(this.live);
    this.changes = [];
  }

  crash(survives: () => Survival): void {
    for (const change of this.changes) if (survives() !== 'lost') change(this.durable);
    this.live = new Map(this.durable);
    this.changes = [];
  }
}

export class FakeMachine {
  /** The number of I/O calls so far, by name. */
  readonly calls: Record<string, number> = {};
  readonly warnings: string[] = [];
  readonly infos: { readonly message: string; readonly fields: object | undefined }[] = [];
  /** Maps the name of an I/O call to the error code with which its next call fails. */
  readonly failures = new Map<string, string>();
  /** Like `failures`, but each call fails until its entry is deleted. */
  readonly lastingFailures = new Map<string, string>();
  /** Every I/O call on a path below one of these directories fails with EIO. */
  readonly brokenDisks = new Set<string>();
  /** New I/O calls with these names do not complete until `release` is called. */
  readonly held = new Set<string>();
  readonly #onHold = new Map<string, (() => void)[]>();
  /** If false, files opened from now on cannot report which of their pages are in the page cache. */
  reportsPages = true;
  freeBytes = Number.POSITIVE_INFINITY;
  /** Whether the removal of a file adds its size to `freeBytes`. Otherwise another program takes that space. */
  reclaimsSpace = false;
  /** Whether `replaceFile` fails as on a full disk. */
  rejectsNewFiles = false;
  /** After this many I/O calls, none completes until the next crash. */
  callsLeft = Number.POSITIVE_INFINITY;
  settings: TopicConfiguration;
  readonly #time = new VirtualTime({ now: 1000, wallAtZero: 1_700_000_000_000 });
  #root = new DiskDirectory();
  #pending: (() => void)[] = [];
  #state = new Map<string, unknown>();
  #transactions: { changes: readonly (readonly [string, unknown])[]; flushed: boolean }[] = [];
  /** The writes that have not completed yet. */
  readonly #writing = new Set<Change>();
  #incarnation = 0;
  readonly #random: () => number;

  constructor(topic: Partial<TopicConfiguration> = {}, seed = 1) {
    this.settings = { ...resolveTopicConfiguration(defaultConfiguration(), new Map()), ...topic };
    let state = seed;
    this.#random = () => {
      state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
      return state / 2 ** 32;
    };
  }

  readonly random = (bound: number): number => Math.floor(this.#random() * bound);

  async open(options: Partial<LogManagerOptions> = {}): Promise<LogManager> {
    return await this.run(LogManager.open({ ...this.ports(), ...options }));
  }

  /** The register of the process that was opened last. */
  stoppedParts!: StoppedParts;

  ports(): LogManagerOptions {
    this.stoppedParts = new StoppedParts({
      clock: this.clock,
      timers: this.#time,
      logger: silentLogger,
      metrics: this.#metrics,
    });
    return {
      path: '/data',
      files: this.#files(),
      state: this.#store(),
      frames: new FramePool({ clock: this.clock, timers: this.#time, metrics: this.#metrics }),
      memory: new MemoryBudget({ clock: this.clock, timers: this.#time, metrics: this.#metrics }),
      clock: this.clock,
      timers: this.#time,
      logger: this.#logger,
      metrics: this.#metrics,
      stoppedParts: this.stoppedParts,
      pause: () => Promise.resolve(),
      random: { bytes: (length) => Buffer.alloc(length, this.#incarnation + 1) },
      settings: this.settings,
    };
  }

  readonly clock: Clock = {
    now: () => this.#time.now(),
    wall: () => this.#time.wall(),
  };

  /** Completes all pending I/O and returns the result of `work`. */
  async run<Result>(work?: Promise<Result>): Promise<Result> {
    let outcome: { value: Result } | { error: unknown } | undefined;
    work?.then(
      (value) => {
        outcome = { value };
      },
      (error) => {
        outcome = { error };
      },
    );
    await this.steps(Number.POSITIVE_INFINITY);
    // The work may be in a long chain of promises between two I/O calls.
    for (let i = 0; i < 1000 && work !== undefined && outcome === undefined; i++)
      await this.steps(Number.POSITIVE_INFINITY);
    if (outcome !== undefined && 'error' in outcome) throw outcome.error;
    if (work !== undefined && outcome === undefined)
      throw new Error('no I/O is pending, but the work has not finished');
    return (outcome as { value: Result } | undefined)?.value as Result;
  }

  /** Completes at most `count` pending I/O calls, in random order. */
  async steps(count: number): Promise<void> {
    await quiet();
    for (let i = 0; i < count && this.#pending.length > 0 && this.callsLeft > 0; i++) {
      this.callsLeft--;
      this.#pending.splice(this.random(this.#pending.length), 1)[0]!();
      await quiet();
    }
  }

  get timers(): number {
    return this.#time.pending;
  }

  release(call: string): void {
    pushAll(this.#pending, this.#onHold.get(call)?.splice(0) ?? []);
  }

  /** Advances the clock and fires the timers that become due. */
  async advance(ms: number): Promise<void> {
    const end = instantAfter(this.#time.now(), ms);
    do await this.run();
    while (this.#time.step(end));
  }

  /** Simulates a crash of the process. Its unflushed changes stay in the page cache, where `crash` can lose them. */
  killProcess(): void {
    this.#incarnation++;
    this.callsLeft = Number.POSITIVE_INFINITY;
    this.#pending = [];
    this.#onHold.clear();
    this.#time.cancelAll();
    for (const change of this.#writing) change.done = true;
    this.#writing.clear();
  }

  /** Simulates a power failure. `survives` decides for each unflushed change and each state store transaction. */
  crash(survives: () => Survival): void {
    this.killProcess();
    const flushed = this.#transactions.findLastIndex((transaction) => transaction.flushed) + 1;
    while (this.#transactions.length > flushed && survives() !== 'kept') this.#transactions.pop();
    this.#state = new Map();
    for (const { changes } of this.#transactions) this.#apply(changes);
    const crash = (directory: DiskDirectory) => {
      directory.crash(survives);
      for (const node of directory.live.values()) {
        if (node instanceof DiskFile) node.crash(survives);
        else crash(node);
      }
    };
    crash(this.#root);
  }

  /** The contents of a file. Modify the buffer to simulate corruption. */
  file(path: string): Buffer {
    return this.#file(path).live;
  }

  pages(path: string): FakePageCache {
    return this.#file(path).pages;
  }

  #file(path: string): DiskFile {
    const node = this.#find(path);
    if (!(node instanceof DiskFile)) throw new Error(`no file ${path}`);
    return node;
  }

  replace(path: string, contents: Buffer | undefined): void {
    const { directory, name } = this.#locate(path);
    const file = new DiskFile();
    directory.change((entries) => {
      if (contents === undefined) entries.delete(name);
      else entries.set(name, file);
    });
    if (contents !== undefined) file.live = file.durable = contents;
  }

  /** Simulates the loss of the state store. The files remain. */
  forget(): void {
    this.#state.clear();
    this.#transactions = [];
  }

  names(path: string): string[] {
    const node = this.#find(path);
    return node instanceof DiskDirectory ? [...node.live.keys()].sort() : [];
  }

  #find(path: string): DiskFile | DiskDirectory | undefined {
    let node: DiskFile | DiskDirectory | undefined = this.#root;
    for (const name of path.split('/').slice(1)) node = node instanceof DiskDirectory ? node.live.get(name) : undefined;
    return node;
  }

  #locate(path: string): { directory: DiskDirectory; name: string } {
    const cut = path.lastIndexOf('/');
    const directory = cut === 0 ? this.#root : this.#find(path.slice(0, cut));
    if (!(directory instanceof DiskDirectory)) throw { code: 'ENOENT', message: path } satisfies IoError;
    return { directory, name: path.slice(cut + 1) };
  }

  /** Queues the completion of an I/O call. A crash discards it. */
  #later(call: string, path: string, callback: (error: IoError | null) => void): void {
    this.calls[call] = (this.calls[call] ?? 0) + 1;
    const isBroken = this.brokenDisks.has(path.split('/', 2).join('/'));
    const code = this.failures.get(call) ?? this.lastingFailures.get(call) ?? (isBroken ? 'EIO' : undefined);
    this.failures.delete(call);
    const complete = () => callback(code === undefined ? null : { code, message: `${call} failed` });
    if (this.held.has(call)) this.#onHold.set(call, [...(this.#onHold.get(call) ?? []), complete]);
    else this.#pending.push(complete);
  }

  #promise<Result>(call: string, path: string, work: () => Result): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#later(call, path, (error) => {
        if (error) return reject(error);
        try {
          resolve(work());
        } catch (reason) {
          reject(reason);
        }
      });
    });
  }

  #files(): FileSystem {
    return {
      open: (path, mode) =>
        this.#promise('open', path, () => {
          const { directory, name } = this.#locate(path);
          let file = directory.live.get(name);
          if (file === undefined && mode === 'read') throw { code: 'ENOENT', message: path } satisfies IoError;
          if (!(file instanceof DiskFile)) {
            const created = new DiskFile();
            directory.change((entries) => entries.set(name, created));
            file = created;
          }
          return this.#handle(path, file);
        }),
      list: (path) => this.#promise('list', path, () => (this.#find(path) ? this.names(path) : undefined)),
      makeDirectory: (path) =>
        this.#promise('makeDirectory', path, () => {
          let node = this.#root;
          for (const name of path.split('/').slice(1)) {
            if (!node.live.has(name)) {
              node.live.set(name, new DiskDirectory());
              node.flush();
            }
            node.durable.set(name, node.live.get(name)!);
            node = node.live.get(name) as DiskDirectory;
          }
        }),
      rename: (from, to) => this.#promise('rename', from, () => this.#rename(from, to)),
      remove: (path) =>
        this.#promise('remove', path, () => {
          const removed = this.#find(path);
          if (removed === undefined) return;
          if (this.reclaimsSpace && removed instanceof DiskFile) this.freeBytes += removed.live.length;
          const { directory, name } = this.#locate(path);
          directory.change((entries) => entries.delete(name));
        }),
      syncDirectory: (path) => this.#promise('syncDirectory', path, () => (this.#find(path) as DiskDirectory).flush()),
      readFile: (path) =>
        this.#promise('readFile', path, () => {
          const file = this.#find(path);
          return file instanceof DiskFile ? Buffer.from(file.live) : undefined;
        }),
      replaceFile: (path, contents, syncsLater) =>
        this.#promise('replaceFile', path, () => {
          if (this.rejectsNewFiles) throw { code: 'ENOSPC', message: path } satisfies IoError;
          this.replace(path, Buffer.from(contents));
          if (!syncsLater) this.#locate(path).directory.flush();
        }),
      space: (path, done) =>
        this.#later('space', path, (error) => done(error, { total: 1e9, usable: Math.min(1e9, this.freeBytes) })),
    };
  }

  #rename(from: string, to: string): void {
    if (from.split('/')[1] !== to.split('/')[1]) throw { code: 'EXDEV', message: from } satisfies IoError;
    const [source, target] = [this.#locate(from), this.#locate(to)];
    const node = source.directory.live.get(source.name);
    if (node === undefined) throw { code: 'ENOENT', message: from } satisfies IoError;
    source.directory.change((entries) => {
      if (entries.get(source.name) !== node) return; // A crash has undone the change that created the source.
      entries.delete(source.name);
      if (source.directory === target.directory) entries.set(target.name, node);
    });
    if (source.directory !== target.directory) target.directory.change((entries) => entries.set(target.name, node));
  }

  #handle(path: string, file: DiskFile): FileHandle {
    const incarnation = this.#incarnation;
    const alive = () => {
      if (incarnation !== this.#incarnation) throw new Error(`${path} was opened before the last crash`);
    };
    return {
      path,
      pages: this.reportsPages ? file.pages : undefined,
      writev: (buffers, position, done) => {
        alive();
        file.pages.bringIn(position, 1, 0);
        const whole = Buffer.concat(buffers);
        const room = Math.min(whole.length, this.freeBytes);
        this.freeBytes -= room;
        const change = file.change(position, whole.subarray(0, room));
        file.modifiedAt = this.clock.wall();
        this.#writing.add(change);
        this.#later('writev', path, (error) => {
          this.#writing.delete(change);
          change.done = true;
          done(error ?? (room < whole.length ? { code: 'ENOSPC', message: 'ENOSPC: no space left on device' } : null));
        });
      },
      read: (into, position, done) => {
        alive();
        file.pages.bringIn(position, into.length);
        this.#later('read', path, (error) =>
          done(error, position < file.live.length ? file.live.copy(into, 0, position) : 0),
        );
      },
      fdatasync: (done) => {
        alive();
        const changes = file.changes.filter((change) => change.done);
        this.#later('fdatasync', path, (error) => {
          if (error === null) file.flush(changes);
          done(error);
        });
      },
      size: () => this.#promise('size', path, () => file.live.length),
      modifiedAt: () => this.#promise('size', path, () => file.modifiedAt),
      truncate: (size) =>
        this.#promise('truncate', path, () => {
          file.change(size, undefined).done = true;
        }),
      close: () => this.#promise('close', path, () => undefined),
    };
  }

  #store(): StateStore {
    return {
      get: (key) => this.#state.get(key),
      entries: (prefix) =>
        [...this.#state].filter(([key]) => key.startsWith(prefix)).sort(([a], [b]) => (a < b ? -1 : 1)),
      write: (changes, flushed?: IoDone) => {
        this.#apply(changes);
        const transaction = { changes, flushed: false };
        this.#transactions.push(transaction);
        if (flushed === undefined) return;
        this.#later('stateFlush', '', (error) => {
          if (error === null) transaction.flushed = true;
          flushed(error);
        });
      },
      close: () => Promise.resolve(),
    };
  }

  #apply(changes: readonly (readonly [string, unknown])[]): void {
    for (const [key, value] of changes) {
      if (value === undefined) this.#state.delete(key);
      else this.#state.set(key, value);
    }
  }

  readonly #logger: Logger = {
    debug: () => {},
    info: (message, fields) => void this.infos.push({ message, fields }),
    warn: (message) => void this.warnings.push(message),
    error: (message) => void this.warnings.push(message),
    child: () => this.#logger,
  };

  readonly #metrics: Metrics = { count: () => {}, gauge: () => () => {}, duration: () => {} };
}

/** Waits for pending promise callbacks to run. */
async function quiet(): Promise<void> {
  for (let i = 0; i < 60; i++) await undefined;
}

function applied(contents: Buffer, { position, bytes }: Change): Buffer {
  if (bytes === undefined) {
    return position <= contents.length
      ? Buffer.from(contents.subarray(0, position))
      : Buffer.concat([contents, Buffer.alloc(position - contents.length)]);
  }
  const grown = Buffer.alloc(Math.max(contents.length, position + bytes.length));
  contents.copy(grown);
  bytes.copy(grown, position);
  return grown;
}

/** Simulates a torn write: every other sector keeps its previous contents. */
function tear(bytes: Buffer, position: number, before: Buffer): Buffer {
  const torn = Buffer.from(bytes);
  for (let at = 0; at < torn.length; at++)
    if (Math.floor((position + at) / 512) % 2 === 0) torn[at] = before[position + at] ?? 0;
  return torn;
}
