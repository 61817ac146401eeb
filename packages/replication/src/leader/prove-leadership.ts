import type { LeaderEpoch, NodeId } from '@moldau/core';
import type { Partition } from '../partition.ts';

/** A follower's fetch session on this broker. */
export interface FollowerStream {
  /**
   * Calls `done` with true when the follower acknowledges a response sent after this call, or false if the stream ends.
   */
  probe(done: (isAlive: boolean) => void): void;
  follows(partition: Partition, leaderEpoch: LeaderEpoch): boolean;
}

/**
 * Confirms through the followers that this broker still leads. A new leader would come from the maximal ISR, and would
 * stop following before it leads. So there is none if every member still follows this broker after this call began. The
 * proof fails if the ISR is below `min.insync.replicas`, because other replicas are then eligible too.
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
  const onProbed = () => {
    waitedFor--;
    if (waitedFor === 0) decide();
  };
  for (const id of others) {
    const stream = streams.get(id);
    if (stream === undefined) onProbed();
    else stream.probe(onProbed);
  }
}
