/** The progress of one mirror topic, summed over its partitions. A number is null while it is unknown for any of them. */
export interface MirrorTopicRow {
  readonly name: string;
  readonly sourceName: string;
  /** `mirroring`, `paused` or `promoted`. */
  readonly state: string;
  readonly partitions: number;
  readonly lagRecords: number | null;
  /** That of the partition that is furthest behind. */
  readonly lagMs: number | null;
  /** The offsets that the source has beyond the point of promotion. */
  readonly lateRecords: number;
  /** The distinct faults of its partitions. */
  readonly faults: readonly string[];
  /** Explains the first fault, or else the first failure to fetch. It is empty if there is neither. */
  readonly message: string;
}

export interface MirrorRow {
  readonly name: string;
  readonly source: readonly string[];
  readonly sourceClusterId: string;
  readonly securityProtocol: string;
  readonly topics: readonly MirrorTopicRow[];
  readonly problems: readonly string[];
  /** Names each topic that is still copied although the patterns no longer select it. */
  readonly notes: readonly string[];
}

export interface MirrorList {
  readonly mirrors: readonly MirrorRow[];
}
