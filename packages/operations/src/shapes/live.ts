import type { BrokerRow, BrokerStats, ClusterSummary } from './cluster.ts';
import type { Failure } from './failure.ts';
import type { GroupRow } from './groups.ts';
import type { ReassignmentRow } from './reassignments.ts';
import type { TopicRow } from './topics.ts';

/** The row type of each view of `GET live?views=cluster,topics`. Each comment gives the key that identifies a row. */
export interface Views {
  /** `cluster` */
  readonly cluster: ClusterSummary;
  /** The id. */
  readonly brokers: BrokerRow;
  /** The id. */
  readonly figures: BrokerStats;
  /** The name. */
  readonly topics: TopicRow;
  /** The name. */
  readonly groups: GroupRow;
  /** `web-0` */
  readonly reassignments: ReassignmentRow;
}

/**
 * The `data` of a server-sent event. The first event of each view has `first` and all rows, which replace those of an
 * earlier stream.
 */
export interface LiveEvent<Row = unknown> {
  readonly view: string;
  readonly set: readonly Row[];
  readonly gone: readonly string[];
  readonly first?: true;
  /** Why the view cannot be updated. Its rows are kept, and the next event without an error clears this one. */
  readonly error?: Failure;
}
