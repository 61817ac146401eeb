import type { FileSystem } from '@moldau/core';
import type { ReplicaRow } from './replica-rows.ts';

export type Replica = Pick<ReplicaRow, 'topicId' | 'topicName' | 'partition'>;

/** Of a file, on any system we know. */
export const NAME_BYTES_MAX = 255;

/**
 * Where replicas have their files: in `topic-partition`, as in Kafka. Some file systems take `Web-0` and `web-0` for one name.
 * There the second topic to write has its id in the name of its directory.
 */
export class ReplicaDirectories {
  readonly #files: FileSystem;
  readonly #path: string;
  /** Names with the id of their topic that are in use. */
  readonly #namesById = new Set<string>();
  /** Directories that are being made, by `sharedName`. */
  readonly #making = new Map<string, Promise<unknown>>();
  /** Directories on their way out, by `sharedName`: a new topic may have an old name. */
  readonly leaving = new Map<string, Promise<void>>();

  constructor(files: FileSystem, path: string) {
    this.#files = files;
    this.#path = path;
  }

  pathOf(replica: Replica): string {
    const byId = this.#namesById.size > 0 && this.#namesById.has(nameById(replica));
    return `${this.#path}/${byId ? nameById(replica) : nameOf(replica)}`;
  }

  /** Finds the directories of these replicas among the names there are; answers all other names. */
  recognise(replicas: readonly Replica[], names: readonly string[]): string[] {
    const present = new Set(names);
    for (const replica of replicas) {
      if (present.delete(nameById(replica))) this.#namesById.add(nameById(replica));
      else present.delete(nameOf(replica));
    }
    return [...present];
  }

  /** Whether another topic has its files where this replica should have them. */
  async isTaken(replica: Replica): Promise<boolean> {
    return (await this.#isOwn(replica)) === false;
  }

  /** Undefined: there is no directory, or an empty one. */
  async #isOwn(replica: Replica): Promise<boolean | undefined> {
    const owner = await this.#files.readFile(`${this.pathOf(replica)}/partition.metadata`);
    return owner?.equals(metadataOf(replica));
  }

  /** Makes the directory, which says whose it is. Answers whether an earlier process had made it already. */
  async make(replica: Replica): Promise<boolean> {
    const name = sharedName(replica);
    const before = this.#making.get(name);
    const made = (async () => {
      await before?.catch(() => {});
      const isOwn = await this.#isOwn(replica);
      if (isOwn === false) this.#namesById.add(nameById(replica));
      const path = this.pathOf(replica);
      await this.#files.makeDirectory(path);
      await this.#files.replaceFile(`${path}/partition.metadata`, metadataOf(replica));
      return isOwn === true;
    })();
    this.#making.set(name, made);
    return await made.finally(() => {
      if (this.#making.get(name) === made) this.#making.delete(name);
    });
  }
}

/** What two replicas have in common that may meet in one directory. */
export function sharedName(replica: Replica): string {
  return nameOf(replica).toLowerCase();
}

function nameOf({ topicName, partition }: Replica): string {
  return `${topicName}-${partition}`;
}

function nameById({ topicId, topicName, partition }: Replica): string {
  const end = `.${topicId}-${partition}`;
  return topicName.slice(0, NAME_BYTES_MAX - end.length) + end;
}

function metadataOf({ topicId }: Replica): Buffer {
  return Buffer.from(`version: 0\ntopic_id: ${topicId}\n`);
}
