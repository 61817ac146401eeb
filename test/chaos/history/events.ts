/** A record as a consumer received it. No two sends have the same value. */
export type ReadRecord = readonly [offset: number, value: string];

/** The output of a consume-transform-produce loop names its group and the value of its input record. */
export interface CopyOf {
  readonly group: string;
  readonly value: string;
}

/** After `unknown`, and without any outcome, a transaction may or may not be committed. */
export type TransactionOutcome = 'committed' | 'aborted' | 'unknown';

/**
 * What clients did and saw. The events of one client are in order; those of different clients may be interleaved in any way.
 * Partitions are written `topic-number`. Times are in ms of the machine's monotonic clock. `HistoryClients.java` prints the same.
 */
export type HistoryEvent =
  /** Recorded before the call. Without an `ack` the record may or may not be in the log. */
  | {
      readonly type: 'send';
      readonly client: string;
      readonly partition: string;
      readonly value: string;
      readonly transaction?: string;
      readonly copyOf?: CopyOf;
    }
  /** The offset is -1 when the broker acknowledged a retry without naming it. */
  | { readonly type: 'ack'; readonly value: string; readonly offset: number }
  | { readonly type: 'end'; readonly transaction: string; readonly outcome: TransactionOutcome }
  /** All consumers are `read_committed`. One without a group starts at the beginning. */
  | {
      readonly type: 'poll';
      readonly client: string;
      readonly group?: string;
      readonly partition: string;
      readonly records: readonly ReadRecord[];
    }
  /** The member may continue anywhere in this partition. */
  | { readonly type: 'assign'; readonly client: string; readonly partition: string }
  /** The consumer may receive records again, for example after an abort. It still must not skip any. */
  | { readonly type: 'rewind'; readonly client: string }
  /** `commit`: an acknowledged OffsetCommit. `offsets`: an OffsetFetch of all partitions of the group. */
  | {
      readonly type: 'commit' | 'offsets';
      readonly client: string;
      readonly group: string;
      readonly offsets: Readonly<Record<string, number>>;
      readonly from: number;
      readonly at: number;
    }
  /** The whole partition, read after all faults were repaired and all producers had stopped. */
  | { readonly type: 'log'; readonly partition: string; readonly records: readonly ReadRecord[] }
  /** Faults, errors and the like, for the reader of a failed run. The checker ignores it. */
  | { readonly type: 'note'; readonly text: string };

export type EventOf<Type extends HistoryEvent['type']> = HistoryEvent & { readonly type: Type };
