/** A record sent to a compacted topic. */
interface Update {
  readonly key: string;
  readonly isDeletion: boolean;
  /** The record's offset, or -1 until it is acknowledged. Until then the record may or may not be in the log. */
  offset: number;
}

export interface KeyedRecord {
  readonly offset: number;
  /** The index that `send` returned for the update, or -1 for a tombstone. */
  readonly number: number;
}

/** The last record of each key that a reader has seen. */
export type LastRead = ReadonlyMap<string, KeyedRecord>;

/**
 * P26 from the client's side: a reader of a compacted topic finds the latest acknowledged value of each key, or a later
 * one.
 */
export class NewestOfEachKey {
  readonly name = 'P26 readers find the newest value of each key';
  compared = 0;
  readonly #updates: Update[] = [];

  /** Records an update that is being sent. Returns its index, which the caller passes to `acknowledge`. */
  send(key: string, isDeletion: boolean): number {
    return this.#updates.push({ key, isDeletion, offset: -1 }) - 1;
  }

  acknowledge(number: number, offset: number): void {
    this.#updates[number]!.offset = offset;
  }

  /**
   * Describes the first violation among the keys that `isMine` selects. `isSlow` means that tombstones may have been
   * removed before the reader reached them.
   */
  check(last: LastRead, isMine: (key: string) => boolean, isSlow: boolean): string | undefined {
    for (const [key, newest] of this.#newest()) {
      if (!isMine(key)) continue;
      this.compared++;
      const mayBeGone = newest.isDeletion || this.#mayBeDeleted(key);
      const found = last.get(key);
      const expectation = `key ${key} was last written at offset ${newest.offset}`;
      if (found === undefined) {
        if (!mayBeGone) return `${expectation}, but is missing`;
      } else if (found.offset < newest.offset) {
        if (!(isSlow && mayBeGone)) return `${expectation}, and read at ${found.offset}`;
      } else if (found.number >= 0 && this.#updates[found.number]?.key !== key)
        return `${expectation}, but has the value of another key`;
    }
    return undefined;
  }

  #newest(): Map<string, Update> {
    const newest = new Map<string, Update>();
    for (const update of this.#updates)
      if (update.offset > (newest.get(update.key)?.offset ?? -1)) newest.set(update.key, update);
    return newest;
  }

  #mayBeDeleted(key: string): boolean {
    return this.#updates.some((update) => update.key === key && update.isDeletion && update.offset < 0);
  }
}
