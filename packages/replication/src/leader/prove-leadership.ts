import type { LeaderEpoch, NodeId } from '@moldau/core';
import type { Partition } from '../partition.ts';

/** The stream on which a follower copies from this broker. */
export interface FollowerStream {
  /** `heard` comes when the follower has taken in something sent after this call; with false when the stream ends before. */
  ask(heard: (isThere: boolean) => void): void;
  follows(partition: Partition, leaderEpoch: LeaderEpoch): boolean;
}

/**
 * Whether this broker still leads. Another leader comes out of the replicas that may be in sync, and stops following
 * before it leads: so all of them have to follow after the question was asked. Below the minimum of in-sync replicas
 * others may be elected, so nothing proves it.
 */
export function proveLeadership(
  partition: Partition,
  self: NodeId,
  streams: ReadonlyMap<NodeId, FollowerStream>,
  done: (leads: boolean) => void,
): void {
  const { role } = partition;
  if (role.kind !== 'leader') return done(false);
  const others = role.isr.maximalIsr.filter((id) => id !== self);
  let waitedFor = others.length;
  const decide = () => {
    const isAgreed = others.every((id) => streams.get(id)?.follows(partition, role.leaderEpoch));
    done(isAgreed && partition.role === role && role.isr.isr.length >= partition.minInsyncReplicas);
  };
  if (waitedFor === 0) return decide();
  const heard = () => {
    waitedFor--;
    if (waitedFor === 0) decide();
  };
  for (const id of others) {
    const stream = streams.get(id);
    if (stream === undefined) heard();
    else stream.ask(heard);
  }
}
