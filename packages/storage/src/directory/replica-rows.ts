import type { IoError, Offset, StateStore, TopicId } from '@moldau/core';

/** What compaction did to a log. A row without them is of a log that was never cleaned, or of an older version. */
export interface CleanedPart {
  /** Records may be missing below: this log was cleaned, or the one that it was copied from. */
  readonly gapsBelow: Offset;
  /** Where the next cleaning begins. */
  readonly cleanedTo: Offset;
  /** End of the last deletion, a tombstone or a transaction marker, that was taken out of the log. */
  readonly goneTo: Offset;
}

export const NEVER_CLEANED: CleanedPart = { gapsBelow: 0 as Offset, cleanedTo: 0 as Offset, goneTo: 0 as Offset };

/**
 * What the state store knows of a hosted replica; the row is the replica's existence (S12). It is safe when stale by any
 * number of transactions: the recovery point rises only after the flush it speaks of and falls before a truncation.
 */
export interface ReplicaRow extends Partial<CleanedPart> {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  /** It has a directory; should that be missing, the replica is lost, not empty. */
  readonly materialised: boolean;
  readonly recoveryPoint: Offset;
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
  /** Of the first transaction: segments behind have an index of aborted ones. Undefined: there was none, or an older version ran. */
  readonly transactionsFrom?: Offset;
  /** Whatever its files hold is on the way out; the log is empty and begins at `logStartOffset`. */
  readonly resetting?: boolean;
  /** Its directory is on the way out. */
  readonly deleting?: boolean;
  /** A cleaned segment takes the place of those that begin in this range: see SegmentSwap. */
  readonly swap?: OffsetRange;
}

export interface OffsetRange {
  readonly from: Offset;
  readonly upTo: Offset;
}

const PREFIX = 'replica/';

export class ReplicaRows {
  readonly #state: StateStore;

  constructor(state: StateStore) {
    this.#state = state;
  }

  all(): ReplicaRow[] {
    return [...this.#state.entries(PREFIX)].map(([, row]) => row as ReplicaRow);
  }

  /** One transaction for all of them. */
  write(rows: readonly ReplicaRow[]): void {
    if (rows.length > 0) this.#state.write(rows.map((row) => [keyOf(row), row]));
  }

  /** Resolves when the row is durable. */
  flush(row: ReplicaRow): Promise<void> {
    return flushed(this.#state, [[keyOf(row), row]]);
  }

  remove(row: ReplicaRow): Promise<void> {
    return flushed(this.#state, [[keyOf(row), undefined]]);
  }
}

/** Writes and resolves when it is durable. */
export function flushed(state: StateStore, changes: readonly (readonly [string, unknown])[]): Promise<void> {
  return new Promise((resolve, reject) => {
    state.write(changes, (error: IoError | null) => (error ? reject(error) : resolve()));
  });
}

function keyOf(row: Pick<ReplicaRow, 'topicId' | 'partition'>): string {
  return `${PREFIX}${row.topicId}/${row.partition}`;
}

export function cleanedPartOf({ gapsBelow, cleanedTo, goneTo }: ReplicaRow): CleanedPart {
  return {
    ...NEVER_CLEANED,
    ...(gapsBelow && { gapsBelow }),
    ...(cleanedTo && { cleanedTo }),
    ...(goneTo && { goneTo }),
  };
}
