import type { NodeId } from '@moldau/core';
import type { messages } from '@moldau/rpc';

export type Discovered = messages.peer.DiscoverResponse;

/** `older` is a version without Discover, and `pending` means that the first call has not ended yet. */
export type SeedState = Discovered | 'pending' | 'silent' | 'older';

/** An address that an empty node queries, with the result of the latest call. */
export interface Seed {
  readonly address: string;
  /** The id that `controller.quorum.voters` gives for this address. */
  readonly id?: NodeId | undefined;
  /** `founder`: on the founder list. `learned`: a member of a cluster has named it as a voter. */
  readonly kind: 'founder' | 'seed' | 'learned';
  readonly state: SeedState;
}

export interface RespondingSeed extends Seed {
  readonly state: Discovered;
}

/** All that an empty node knows when it decides whether to found a cluster, join one, or wait. */
export interface FoundingView {
  /** What this node responds to Discover. */
  readonly own: Discovered;
  /** The ids in `controller.quorum.voters`. Empty if the node has only seeds. */
  readonly staticVoters: readonly NodeId[];
  /** Whether this node is on the founder list. */
  readonly isFounder: boolean;
  /** Whether `own.clusterId` is the setting `cluster.id`, as opposed to an id derived from the voter list. */
  readonly isClusterIdGiven: boolean;
  /** Whether `controller.quorum.founding` is `majority`. */
  readonly acceptsMajority: boolean;
  /** Whether `controller.quorum.founding` is `never`. */
  readonly isFoundingForbidden: boolean;
  /** Whether a majority of the founders has been responding for long enough to go on without the others. */
  readonly hasWaited: boolean;
  /** The other nodes. */
  readonly seeds: readonly Seed[];
}

export type FoundingStep =
  /** `hasMajority` is set if only more time is needed before the responding founders hold an election. */
  | { readonly kind: 'wait'; readonly reason: string; readonly hasMajority?: boolean }
  | { readonly kind: 'reject'; readonly what: string; readonly hint: string }
  /** Found a cluster at level 1 with this node as its only voter. Brokers stay fenced until `voters` nodes vote. */
  | { readonly kind: 'found'; readonly voters: number; readonly clusterId: string }
  /** Draw the quorum id for an election among the static voters, at level 0. The other founders then join. */
  | { readonly kind: 'elect'; readonly silent: readonly Seed[] }
  /** Start as older versions do, because a founder cannot do otherwise. */
  | { readonly kind: 'static' }
  /** `isStatic`: the cluster is at level 0, and has the voters that this node lists. */
  | { readonly kind: 'join'; readonly member: RespondingSeed; readonly isStatic: boolean };

export function responding(seeds: readonly Seed[]): RespondingSeed[] {
  return seeds.filter((seed): seed is RespondingSeed => typeof seed.state === 'object');
}

/** Names nodes for a message: `node 2 at two:9093, three:9093`. */
export function nameSeeds(seeds: readonly Seed[]): string {
  const name = ({ address, state, id: listed }: Seed) => {
    const id = listed ?? (typeof state === 'object' ? state.nodeId : -1);
    return id < 0 ? address : `node ${id} at ${address}`;
  };
  return seeds.map(name).join(', ');
}

/** Whether this node or another one knows that a cluster with records exists or has existed. */
export function knowsOfCluster({ own, seeds }: FoundingView): boolean {
  return own.hasSeenCluster || responding(seeds).some(({ state }) => state.hasSeenCluster);
}
