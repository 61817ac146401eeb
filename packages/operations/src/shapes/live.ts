import type { BrokerRow, BrokerStats, ClusterSummary } from './cluster.ts';
import type { Failure } from './failure.ts';
import type { GroupRow } from './groups.ts';
import type { ReassignmentRow } from './reassignments.ts';
import type { TopicRow } from './topics.ts';

/** The row type of each view of `GET live?views=cluster,topics`. `LiveEvent.gone` lists the keys of removed rows. */
export interface Views {
  /** The only row has the key `cluster`. */
  readonly cluster: ClusterSummary;
  /** Rows are keyed by broker id. */
  readonly brokers: BrokerRow;
  /** The brokers' stats. Rows are keyed by broker id. */
  readonly figures: BrokerStats;
  /** Rows are keyed by topic name. */
  readonly topics: TopicRow;
  /** Rows are keyed by group id. */
  readonly groups: GroupRow;
  /** Rows are keyed by topic and partition, such as `web-0`. */
  readonly reassignments: ReassignmentRow;
}

/**
 * The `data` of a server-sent event: `set` has the new and changed rows, and `gone` the keys of the removed ones. A
 * view's first event has `first` and all rows, which replace those of an earlier stream.
 */
export interface LiveEvent<Row = unknown> {
  readonly view: string;
  readonly set: readonly Row[];
  readonly gone: readonly string[];
  readonly first?: true;
  /** The nodes whose rows are missing, in each event for as long as there are any. -1 stands for a missing leader. */
  readonly silent?: readonly number[];
  /** Why the view cannot be updated. Its rows are kept, and the next event without an error clears this one. */
  readonly error?: Failure;
}
