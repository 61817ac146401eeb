import { Errors, type Logger, NO_LEADER, type NodeId, type Uuid } from '@moldau/core';
import type { RaftRequest, RaftResponse } from '../messages.ts';
import type { QuorumState } from '../quorum-state.ts';
import { historyMismatch, sentQuorumId } from './quorum-id.ts';

/** A node with this cluster id whose metadata log has another history (R24). */
export interface ForeignNode {
  /** NO_LEADER for a seed whose id is unknown. */
  readonly id: NodeId;
  readonly address: string | undefined;
  /** Undefined if that node has none. */
  readonly quorumId: Uuid | undefined;
}

/** The senders choose the ids, so the number of nodes that are remembered needs a limit. */
const REMEMBERED_MAX = 100;

/** Remembers the nodes whose messages belong to another cluster or history, and logs each of them once. */
export class ForeignNodes {
  readonly #quorum: QuorumState;
  readonly #logger: Logger;
  readonly #ofOtherClusters = new Set<string>();
  readonly #ofOtherHistories = new Map<string, ForeignNode>();

  constructor(quorum: QuorumState, logger: Logger) {
    this.#quorum = quorum;
    this.#logger = logger;
  }

  /** The nodes whose last message belonged to another history. */
  get all(): ForeignNode[] {
    return [...this.#ofOtherHistories.values()];
  }

  noteRequest(request: RaftRequest): void {
    const { membership, clusterId } = this.#quorum.settings;
    if (membership === undefined || request.clusterId !== clusterId) return;
    if (request.type === 'vote') this.#compare(request.candidateId, request.candidateAddress, request.quorumId);
    else if (request.type === 'fetch') this.#compare(request.replicaId, request.replicaAddress, request.quorumId);
    else if (request.type === 'beginQuorumEpoch')
      this.#compare(request.leaderId, request.leaderAddress, request.quorumId);
  }

  noteResponse(from: NodeId, address: string | undefined, { error, quorumId }: RaftResponse): void {
    // A node of another cluster does not send its quorum id.
    if (error !== Errors.INCONSISTENT_CLUSTER_ID || quorumId) {
      this.#compare(from, address, quorumId);
      return;
    }
    const name = nameOf(from, address);
    if (this.#ofOtherClusters.has(name) || this.#ofOtherClusters.size >= REMEMBERED_MAX) return;
    this.#ofOtherClusters.add(name);
    const hint =
      'to put both nodes in one cluster, set the same cluster.id on both and empty the data directory of the newer one';
    this.#logger.warn(`${name} belongs to another cluster; ${hint}`);
  }

  #compare(id: NodeId, address: string | undefined, field: string | undefined): void {
    const known = this.#ofOtherHistories;
    if (historyMismatch(this.#quorum, field) !== Errors.INCONSISTENT_CLUSTER_ID) {
      if (known.size === 0) return;
      known.delete(nameOf(id, address));
      known.delete(nameOf(NO_LEADER, address));
      return;
    }
    const name = nameOf(id, address);
    const quorumId = sentQuorumId(field);
    const before = known.get(name);
    if (before === undefined && known.size >= REMEMBERED_MAX) return;
    known.set(name, { id, address: address || before?.address, quorumId });
    if (before !== undefined && before.quorumId === quorumId) return;
    const own = this.#quorum.settings.membership?.quorumId();
    this.#logger.warn(
      `${name} has another history of this cluster's metadata (quorum id ${quorumId ?? 'none'}, here ${own ?? 'none'}), ` +
        'so the two nodes reject each other; empty the data directories of the nodes with the unwanted history, ' +
        "and run 'moldau quorum recover' if the others have no majority",
    );
  }
}

function nameOf(id: NodeId, address: string | undefined): string {
  return id === NO_LEADER ? `the node at ${address}` : `node ${id}`;
}
