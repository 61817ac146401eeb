import type { SeededRandom } from '../kernel/seeded-random.ts';
import { SimulatedFile } from './simulated-file.ts';

export class Directory {
  readonly entries = new Map<string, SimulatedFile | Directory>();
}

type Entry = SimulatedFile | Directory | undefined;

interface Slot {
  readonly directory: Directory;
  readonly name: string;
  readonly before: Entry;
}

/** The directory entries of a disk. A change is sure to survive a power loss only after its directory was flushed. */
export class DirectoryTree {
  readonly root = new Directory();
  /** The unflushed changes, oldest first. Each lists all entries that it touched. */
  #unflushed: Slot[][] = [];

  find(path: string): Entry {
    let entry: Entry = this.root;
    for (const name of namesOf(path)) {
      if (!(entry instanceof Directory)) return undefined;
      entry = entry.entries.get(name);
    }
    return entry;
  }

  /** Returns the parent directory and the last name of `path`, or undefined if that directory does not exist. */
  locate(path: string): { directory: Directory; name: string } | undefined {
    const names = namesOf(path);
    const name = names.pop();
    const directory = this.find(names.join('/'));
    return name !== undefined && directory instanceof Directory ? { directory, name } : undefined;
  }

  /** Sets or removes several entries atomically. */
  change(slots: readonly { directory: Directory; name: string; to: Entry }[]): void {
    this.#unflushed.push(
      slots.map(({ directory, name }) => ({ directory, name, before: directory.entries.get(name) })),
    );
    for (const { directory, name, to } of slots) put(directory, name, to);
  }

  /** Makes the changes in this directory durable, along with the earlier changes that they depend on. */
  flush(directory: Directory): void {
    const durable = new Set([directory]);
    const kept: Slot[][] = [];
    for (const slots of this.#unflushed.reverse()) {
      if (slots.some((slot) => durable.has(slot.directory))) for (const slot of slots) durable.add(slot.directory);
      else kept.push(slots);
    }
    this.#unflushed = kept.reverse();
  }

  /** Undoes a random suffix of the unflushed changes, then applies the power loss to each file. */
  losePower(random: SeededRandom): void {
    const kept = random.integer(this.#unflushed.length + 1);
    for (const slots of this.#unflushed.splice(kept).reverse())
      for (const { directory, name, before } of [...slots].reverse()) put(directory, name, before);
    this.#unflushed = [];
    for (const [, file] of this.files()) if (!file.flushed) file.losePower(random);
  }

  /** Removes a file or directory at once, without an undo record, to simulate corruption. */
  lose(path: string): void {
    const location = this.locate(path);
    if (location !== undefined) put(location.directory, location.name, undefined);
  }

  /** Empties a directory at once, as a new disk at its path would. */
  empty(path: string): void {
    const directory = this.find(path);
    if (directory instanceof Directory) directory.entries.clear();
  }

  /** Adds durable copies of the entries of another disk's directory. */
  copy(from: Directory, to: Directory = this.root): void {
    for (const [name, entry] of from.entries) {
      const copy = entry instanceof Directory ? new Directory() : entry.copy();
      to.entries.set(name, copy);
      if (entry instanceof Directory) this.copy(entry, copy as Directory);
    }
  }

  /** Empties the disk. */
  clear(): void {
    this.root.entries.clear();
    this.#unflushed = [];
  }

  /** The total size of all files. */
  bytes(directory: Directory = this.root): number {
    let bytes = 0;
    for (const entry of directory.entries.values())
      bytes += entry instanceof SimulatedFile ? entry.size : this.bytes(entry);
    return bytes;
  }

  /** All files with their paths, sorted by name within each directory. */
  *files(directory: Directory = this.root, prefix = ''): Generator<[path: string, file: SimulatedFile]> {
    for (const name of [...directory.entries.keys()].sort()) {
      const entry = directory.entries.get(name);
      if (entry instanceof SimulatedFile) yield [`${prefix}/${name}`, entry];
      else if (entry !== undefined) yield* this.files(entry, `${prefix}/${name}`);
    }
  }
}

function put(directory: Directory, name: string, entry: Entry): void {
  if (entry === undefined) directory.entries.delete(name);
  else directory.entries.set(name, entry);
}

function namesOf(path: string): string[] {
  return path.split('/').filter((name) => name !== '');
}
