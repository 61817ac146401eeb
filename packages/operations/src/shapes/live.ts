import type { BrokerRow, BrokerStats, ClusterSummary } from './cluster.ts';
import type { Failure } from './failure.ts';
import type { GroupRow } from './groups.ts';
import type { ReassignmentRow } from './moves.ts';
import type { TopicRow } from './topics.ts';

/** The rows of each view of `GET live?views=cluster,topics`, and after each the text of its key. */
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

/** The `data` of a message of the stream. The first of each view has all rows and `first`: forget what an earlier stream told. */
export interface LiveEvent<Row = unknown> {
  readonly view: string;
  readonly set: readonly Row[];
  readonly gone: readonly string[];
  readonly first?: true;
  /** The view has no news for this reason; its rows stand. The next event without one ends that. */
  readonly error?: Failure;
}
