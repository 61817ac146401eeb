import {
  type DiskSpace,
  type FileHandle,
  type FilePages,
  type FileSystem,
  type IoDone,
  type IoError,
  type Timestamp,
  totalLength,
} from '@moldau/core';
import type { Incarnation } from '../kernel/incarnation.ts';
import { Directory } from './directory-tree.ts';
import { type DiskDevice, type DiskOperation, ioError } from './disk-device.ts';
import { SimulatedFile } from './simulated-file.ts';

/** The capacity that a disk without a limit reports. */
const LARGE_DISK = 2 ** 40;

/** The `FileSystem` port of one process. Each call completes in an event of its own. */
export class SimulatedFileSystem implements FileSystem {
  readonly #disk: DiskDevice;
  readonly #incarnation: Incarnation;

  constructor(disk: DiskDevice, incarnation: Incarnation) {
    this.#disk = disk;
    this.#incarnation = incarnation;
  }

  open(path: string, mode: 'read' | 'write'): Promise<FileHandle> {
    return this.#call(path, () => {
      this.#needDescriptor(path);
      const location = this.#disk.tree.locate(path);
      const found = this.#disk.tree.find(path);
      if (found instanceof SimulatedFile) return new SimulatedFileHandle(this.#disk, this.#incarnation, path, found);
      if (found instanceof Directory) throw ioError('EISDIR', path);
      if (mode === 'read' || location === undefined) throw ioError('ENOENT', path);
      const created = new SimulatedFile();
      this.#disk.tree.change([{ ...location, to: created }]);
      return new SimulatedFileHandle(this.#disk, this.#incarnation, path, created);
    });
  }

  list(directory: string): Promise<string[] | undefined> {
    return this.#call(directory, () => {
      this.#needDescriptor(directory);
      const found = this.#disk.tree.find(directory);
      return found instanceof Directory ? [...found.entries.keys()].sort() : undefined;
    });
  }

  makeDirectory(path: string): Promise<void> {
    return this.#call(path, () => {
      let directory = this.#disk.tree.root;
      for (const name of path.split('/').filter((part) => part !== '')) {
        let next = directory.entries.get(name);
        if (next instanceof SimulatedFile) throw ioError('ENOTDIR', path);
        if (next === undefined) {
          next = new Directory();
          this.#disk.tree.change([{ directory, name, to: next }]);
        }
        this.#disk.tree.flush(directory);
        directory = next;
      }
    });
  }

  rename(from: string, to: string): Promise<void> {
    return this.#call(from, () => {
      const source = this.#disk.tree.locate(from);
      const target = this.#disk.tree.locate(to);
      const entry = this.#disk.tree.find(from);
      if (entry === undefined || source === undefined || target === undefined) throw ioError('ENOENT', `${from} ${to}`);
      this.#disk.tree.change([
        { ...source, to: undefined },
        { ...target, to: entry },
      ]);
    });
  }

  remove(path: string): Promise<void> {
    return this.#call(path, () => {
      const location = this.#disk.tree.locate(path);
      if (location?.directory.entries.has(location.name)) this.#disk.tree.change([{ ...location, to: undefined }]);
    });
  }

  syncDirectory(path: string): Promise<void> {
    return this.#call(path, () => {
      this.#needDescriptor(path);
      const found = this.#disk.tree.find(path);
      if (!(found instanceof Directory)) throw ioError('ENOENT', path);
      this.#disk.tree.flush(found);
    });
  }

  readFile(path: string): Promise<Buffer | undefined> {
    return this.#call(
      path,
      () => {
        this.#needDescriptor(path);
        const found = this.#disk.tree.find(path);
        return found instanceof SimulatedFile ? found.contents() : undefined;
      },
      'read',
    );
  }

  replaceFile(path: string, contents: Uint8Array, syncsLater = false): Promise<void> {
    return this.#call(
      path,
      () => {
        this.#needDescriptor(path);
        const location = this.#disk.tree.locate(path);
        if (location === undefined) throw ioError('ENOENT', path);
        const file = new SimulatedFile();
        file.write([contents], 0);
        file.flush(file.changes);
        this.#disk.tree.change([{ ...location, to: file }]);
        if (!syncsLater) this.#disk.tree.flush(location.directory);
      },
      'fdatasync',
    );
  }

  space(path: string, done: (error: IoError | null, space?: DiskSpace) => void): void {
    const total = Math.min(this.#disk.capacity, LARGE_DISK);
    const respond = (error: IoError | null) =>
      error === null ? done(null, { total, usable: Math.max(0, total - this.#disk.used) }) : done(error);
    this.#disk.submit(this.#incarnation, 'metadata', path, () => null, respond);
  }

  #needDescriptor(path: string): void {
    if (this.#disk.lacksDescriptors) throw ioError('EMFILE', path);
  }

  /** Runs an atomic operation. If the process dies before its event, chance decides whether it takes effect. */
  #call<Result>(path: string, act: () => Result, kind: DiskOperation = 'metadata'): Promise<Result> {
    return new Promise((resolve, reject) => {
      let result: Result;
      const perform = (share: number): IoError | null => {
        if (share < 1) return null;
        try {
          result = act();
          return null;
        } catch (error) {
          return error as IoError;
        }
      };
      this.#disk.submit(this.#incarnation, kind, path, perform, (error) =>
        error === null ? resolve(result) : reject(error),
      );
    });
  }
}

class SimulatedFileHandle implements FileHandle {
  readonly path: string;
  readonly pages: FilePages | undefined;
  readonly #disk: DiskDevice;
  readonly #incarnation: Incarnation;
  readonly #file: SimulatedFile;

  constructor(disk: DiskDevice, incarnation: Incarnation, path: string, file: SimulatedFile) {
    this.#disk = disk;
    this.#incarnation = incarnation;
    this.path = path;
    this.#file = file;
    this.pages = disk.reportsPageCache
      ? { has: (position, length) => file.isCached(position, length), read: (into, at) => file.read(into, at) }
      : undefined;
  }

  writev(buffers: readonly Uint8Array[], position: number, done: IoDone): void {
    const list = [...buffers];
    const length = totalLength(list);
    const perform = (share: number): IoError | null => {
      const growth = Math.max(0, position + length - this.#file.size);
      const excess = this.#disk.excess(growth);
      this.#file.write(list, position, Math.floor((length - excess) * share));
      this.#file.modifiedAt = this.#disk.wall.read();
      return excess > 0 ? ioError('ENOSPC', `write ${this.path}`) : null;
    };
    this.#disk.submit(this.#incarnation, 'write', this.path, perform, done, length);
  }

  read(into: Uint8Array, position: number, done: (error: IoError | null, bytesRead: number) => void): void {
    this.#file.bringIn(position, into.length);
    let bytesRead = 0;
    const perform = (share: number): IoError | null => {
      if (share === 1) bytesRead = this.#file.read(into, position);
      return null;
    };
    const bytes = Math.max(0, Math.min(into.length, this.#file.size - position));
    this.#disk.submit(this.#incarnation, 'read', this.path, perform, (error) => done(error, bytesRead), bytes);
  }

  fdatasync(done: IoDone): void {
    const covered = this.#file.changes;
    const perform = (share: number, failed: boolean): IoError | null => {
      if (failed) this.#file.doom(covered);
      else if (share === 1) this.#file.flush(covered);
      return null;
    };
    this.#disk.submit(this.#incarnation, 'fdatasync', this.path, perform, done);
  }

  size(): Promise<number> {
    return this.#promise(() => this.#file.size);
  }

  modifiedAt(): Promise<Timestamp> {
    return this.#promise(() => this.#file.modifiedAt);
  }

  truncate(size: number): Promise<void> {
    return this.#promise(() => this.#file.truncate(size));
  }

  close(): Promise<void> {
    return this.#promise(() => undefined);
  }

  #promise<Result>(act: () => Result): Promise<Result> {
    return new Promise((resolve, reject) => {
      let result: Result;
      const perform = (share: number): IoError | null => {
        if (share === 1) result = act();
        return null;
      };
      const done = (error: IoError | null) => (error === null ? resolve(result) : reject(error));
      this.#disk.submit(this.#incarnation, 'metadata', this.path, perform, done);
    });
  }
}
