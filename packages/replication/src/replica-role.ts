import type { LeaderEpoch, NodeId } from '@moldau/core';
import type { Leadership } from './leader/leadership.ts';

/** This broker's role for a partition. Only a Leadership accepts appends. */
export type ReplicaRole =
  | { readonly kind: 'offline'; readonly leaderEpoch: LeaderEpoch }
  | { readonly kind: 'follower'; readonly leaderEpoch: LeaderEpoch; readonly leader: NodeId }
  | Leadership;
