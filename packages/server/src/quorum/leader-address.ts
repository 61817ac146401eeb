import type { NodeId } from '@moldau/core';
import type { QuorumStatus } from '@moldau/raft';

export interface NodeAddress {
  readonly id: NodeId;
  readonly address: string;
}

/**
 * The quorum leader with its peer address, if this node knows both. The configured addresses apply only while the
 * voters are static; afterwards the log and the leader's own messages say where it is (R22).
 */
export function leaderAddress(
  { leader: id, leaderAddress: address, hasVoterRecord }: QuorumStatus,
  configured: readonly NodeAddress[],
): NodeAddress | undefined {
  const fixed = hasVoterRecord ? undefined : configured.find((voter) => voter.id === id);
  return fixed ?? (address === undefined ? undefined : { id, address });
}
