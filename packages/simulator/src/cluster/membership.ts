import type { NodeId, Uuid } from '@moldau/core';
import { type ClusterImage, isBanned } from '@moldau/metadata';
import type { ClusterMember } from './cluster-member.ts';

/** Whether the member's decommission has ended. Its node stays up, but takes no part in the cluster. */
export function isDecommissioned({ id, directoryId }: ClusterMember, image: ClusterImage): boolean {
  return directoryId !== undefined && isBanned(image, id, directoryId);
}

/** The members that must run and catch up once all faults have ended. */
export function currentMembers(members: readonly ClusterMember[], image: ClusterImage): ClusterMember[] {
  return members.filter((member) => member.presence === 'present' && !isDecommissioned(member, image));
}

/** Whether the directory with this key still exists. */
export function holdsKey(
  members: readonly ClusterMember[],
  key: { id: NodeId; directoryId?: Uuid | undefined },
): boolean {
  const { presence, directoryId } = members[key.id - 1]!;
  return presence === 'present' && (key.directoryId === undefined || key.directoryId === directoryId);
}

/**
 * Whether the quorum survives the loss of this member's disk. Every voter set that can still take effect must keep a
 * majority, so all other nodes must run and show theirs. The member's own log may end in a change that they lack, but
 * that change is lost with it.
 */
export function canLoseVote(member: ClusterMember, members: readonly ClusterMember[], image: ClusterImage): boolean {
  const others = currentMembers(members, image).filter((other) => other !== member);
  if (others.length === 0) return false;
  return others.every((other) => {
    if (!other.running?.incarnation.alive) return false;
    return [other.running.node.quorum.voters().voters, image.voters ?? []].every((voters) => {
      const remaining = voters.filter((key) => key.id !== member.id && holdsKey(members, key));
      return voters.length === 0 || remaining.length > voters.length / 2;
    });
  });
}
