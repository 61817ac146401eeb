import type { ClusterEvent } from './events.ts';

/** Replication of one partition at one moment. */
export interface GlassFrame {
  /** Milliseconds since 1970, by the clock of the node that tells; in a film, since its beginning. */
  readonly time: number;
  /** Null: there is no such partition. */
  readonly agreed: Agreed | null;
  /** Those that hold the partition or vote in the quorum, by id. */
  readonly nodes: readonly NodeFrame[];
}

/** What the metadata log says of the partition. */
export interface Agreed {
  /** -1: none. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly minInSync: number;
}

export interface NodeFrame {
  readonly id: number;
  /**
   * `awaited`: asked a moment ago. `silent`: connected, and says nothing. `gone`: no connection. `older`: its version has no
   * `Broker.Watch`. What a node told last stays while it is silent or gone.
   */
  readonly state: 'heard' | 'awaited' | 'silent' | 'gone' | 'older';
  /** False also for a visitor who may not describe the cluster. */
  readonly votes: boolean;
  readonly replica: ReplicaFrame | null;
  readonly member: MemberFrame | null;
}

/** A replica as it sees itself. */
export interface ReplicaFrame {
  /** `leader`, `follower` or `offline`. */
  readonly role: string;
  readonly leaderEpoch: number;
  /** Oldest first. */
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number }[];
  readonly logStartOffset: number;
  readonly flushedOffset: number;
  readonly writtenOffset: number;
  readonly logEndOffset: number;
  readonly highWatermark: number;
}

/** A voter of the metadata quorum as it sees itself. */
export interface MemberFrame {
  /** `unattached`, `follower`, `prospective`, `candidate`, `leader` or `resigned`. */
  readonly role: string;
  readonly epoch: number;
  /** -1: none, and nobody. */
  readonly leader: number;
  readonly votedFor: number;
  readonly logEndOffset: number;
  readonly highWatermark: number;
}

/** A row of the live view `glass:TOPIC-N`. */
export type GlassRow =
  | { readonly key: 'frame'; readonly frame: GlassFrame }
  | { readonly key: string; readonly event: ClusterEvent };

/** An entry of the timeline. */
export interface Mark {
  readonly time: number;
  /** Done to the cluster, decided by it, or seen of it. */
  readonly source: 'fault' | 'decision' | 'seen';
  readonly text: string;
}
