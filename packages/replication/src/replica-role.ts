import type { LeaderEpoch, NodeId } from '@moldau/core';
import type { Leadership } from './leader/leadership.ts';

/** What this broker is to a partition. Only a Leadership accepts appends and serves reads. */
export type ReplicaRole =
  | { readonly kind: 'offline'; readonly leaderEpoch: LeaderEpoch }
  | { readonly kind: 'follower'; readonly leaderEpoch: LeaderEpoch; readonly leader: NodeId }
  | Leadership;
