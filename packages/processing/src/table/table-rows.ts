// Records have an order only within a partition. So a table cannot choose between the records of a key in two, which
// added partitions cause. To detect that, a row keeps its partition, and so does a deleted key for a while.
import type { ConsumerRecord } from '@moldau/client';
import { partitionOfKey, usageError } from '@moldau/client/internal';
import { type Binary, toBinary } from '../state/binary.ts';
import type { LocalState } from '../state/local-state.ts';
import type { Entry } from '../state/state-file.ts';
import type { Store } from '../state/store.ts';
import { storeValue } from '../state/stored-value.ts';

export const COPY_ROWS =
  'stop its producers, and copy the last record of each key to a new topic; see "Added partitions" in docs/processing/tables.md';

/** The store of recently deleted keys. No topic has this name. */
const DELETED = ':deleted';
/** Covers the time that a table needs to notice a new partition. */
const DELETED_KEPT_MS = 60_000;
/** As many as one poll can add. */
const FORGOTTEN_MAX = 2000;

/** Turns the records of a table's topic into entries. */
export class TableRows {
  readonly #rows: Store;
  readonly #deleted: Store;
  readonly #partitions: number;
  readonly #wall: () => number;
  /** The highest partition with a key that the default partitioner sends to another. */
  #highestMisplaced = -1;
  hasConflict = false;

  constructor(state: LocalState, topic: string, partitions: number, wall: () => number) {
    this.#rows = state.store(topic);
    this.#deleted = state.store(DELETED);
    this.#partitions = partitions;
    this.#wall = wall;
  }

  /** Whether the keys so far were written to fewer partitions. Only another partitioner misplaces one in the last. */
  get seemsGrown(): boolean {
    return this.#highestMisplaced >= 0 && this.#highestMisplaced < this.#partitions - 1;
  }

  /** Throws INVALID_CONFIG if the record's key is known from another partition. */
  readonly entryOf = (record: ConsumerRecord): Entry | null => {
    const { partition } = record;
    if (this.#partitions > 1) this.#checkPartition(record);
    const prefix = partition === 0 ? '' : String(partition);
    if (record.value !== null) return { value: (prefix + storeValue(record)) as Binary, timerAt: undefined };
    this.#deleted.restore(toBinary(record.key!), { value: prefix as Binary, timerAt: Math.floor(this.#wall()) });
    return null;
  };

  /** The table has every record from before `completeAt`, so any further record is newer than these tombstones. */
  forgetDeleted(completeAt: number): void {
    const before = completeAt - DELETED_KEPT_MS;
    for (let count = 0; count < FORGOTTEN_MAX && this.#deleted.timersFrom < before; count++) {
      const first = this.#deleted.firstTimer();
      if (first !== undefined && first.at < before) this.#deleted.restore(first.key, null);
    }
  }

  #checkPartition({ topic, partition, offset, key }: ConsumerRecord): void {
    if (partition > this.#highestMisplaced && partitionOfKey(key!, this.#partitions) !== partition)
      this.#highestMisplaced = partition;
    const binary = toBinary(key!);
    const known = this.#rows.get(binary) ?? this.#deleted.get(binary);
    const other = known === undefined ? partition : Number(prefixOf(known));
    if (other === partition) return;
    this.hasConflict = true;
    const what = `the key at offset ${offset} of ${topic}-${partition} also occurs in ${topic}-${other}, so its latest value is unknown`;
    throw usageError(
      'INVALID_CONFIG',
      what,
      `the topic has gained partitions or has several partitioners; ${COPY_ROWS}`,
    );
  }
}

/** Returns the entry as `storeValue` has made it. */
export function withoutPartition(entry: Entry): Entry {
  const { length } = prefixOf(entry);
  return length === 0 ? entry : { value: entry.value.slice(length) as Binary, timerAt: undefined };
}

/** The number of the entry's partition. It is empty for partition 0. */
function prefixOf({ value }: Entry): string {
  return /^\d*/.exec(value)![0];
}
