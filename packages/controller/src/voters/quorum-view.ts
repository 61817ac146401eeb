import type { NodeId } from '@moldau/core';
import type { ControllerRegistration } from '@moldau/metadata';
import type { QuorumReplica, VoterChange, VoterKey } from '@moldau/raft';

/** What a node says about itself in each metadata fetch. */
export interface NodeAnnouncement extends ControllerRegistration {
  /** Whether `process.roles` names the controller role. A voter without it waits for its removal. */
  readonly isController: boolean;
}

/** The metadata quorum as its leader sees it. */
export interface QuorumView extends Pick<QuorumReplica, 'status' | 'checkVoterChange'> {
  /** Undefined until that node has fetched from this leader. */
  announcementOf(key: VoterKey): NodeAnnouncement | undefined;
  /** Draws the id for a history that has none. */
  newQuorumId(): string;
}

/** A change of the voter set, which the active controller appends between two other decisions (R23). */
export interface VoterChangeEntry {
  readonly type: 'VoterChange';
  readonly change: VoterChange;
  /** The nodes in maintenance, which do not count toward the majority that the new set needs (R21). */
  readonly unavailable: readonly NodeId[];
}

/** How the node that writes the first metadata records came to do so. */
export type Founding =
  /** It founded the cluster alone, and brokers wait until the quorum has this many voters. */
  | { readonly voters: number }
  /** A majority of the static voters elected it, so the cluster starts without `operations.version`. */
  | 'static';
