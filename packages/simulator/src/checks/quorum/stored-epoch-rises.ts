import type { NodeId, Uuid } from '@moldau/core';
import type { Voter } from '@moldau/raft';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** R3: the epoch on a node's disk is never lower than at its previous start, or than an epoch in which it voted. */
export class StoredEpochRises implements QuorumCheck {
  readonly name = 'R3 the stored epoch never decreases';
  compared = 0;
  /** For each node, the lowest epoch that its disk may have. */
  readonly #epochs = new Map<NodeId, number>();
  readonly #directories = new Map<NodeId, Uuid>();

  started({ id, directoryId }: QuorumMember, storedEpoch: number): string | undefined {
    this.compared++;
    if ((this.#directories.get(id) ?? directoryId) !== directoryId) this.replaced(id);
    this.#directories.set(id, directoryId);
    const required = this.#epochs.get(id) ?? -1;
    this.#epochs.set(id, Math.max(required, storedEpoch));
    return storedEpoch >= required ? undefined : `node ${id} starts in epoch ${storedEpoch} after epoch ${required}`;
  }

  replaced(id: NodeId): undefined {
    this.#epochs.delete(id);
  }

  voted({ id: voter, directoryId }: Voter, epoch: number): undefined {
    if (directoryId !== undefined && directoryId !== this.#directories.get(voter)) return; // a vote of a former disk
    this.#epochs.set(voter, Math.max(this.#epochs.get(voter) ?? -1, epoch));
  }
}
