import type { NodeId } from '@moldau/core';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R3: the epoch on a node's disk is never lower than at its previous start, or than an epoch in which it voted. */
export class StoredEpochRises implements QuorumCheck {
  readonly name = 'R3 the stored epoch never decreases';
  compared = 0;
  /** For each node, the lowest epoch that its disk may have. */
  readonly #epochs = new Map<NodeId, number>();

  started({ id }: QuorumMember, storedEpoch: number): string | undefined {
    this.compared++;
    const required = this.#epochs.get(id) ?? -1;
    this.#epochs.set(id, Math.max(required, storedEpoch));
    return storedEpoch >= required ? undefined : `node ${id} starts in epoch ${storedEpoch} after epoch ${required}`;
  }

  replaced(id: NodeId): undefined {
    this.#epochs.delete(id);
  }

  voted(voter: NodeId, epoch: number): undefined {
    this.#epochs.set(voter, Math.max(this.#epochs.get(voter) ?? -1, epoch));
  }
}
