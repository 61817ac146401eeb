import { isDeepStrictEqual } from 'node:util';
import type { QuorumReplica, VoterKey } from '@moldau/raft';
import type { NodeAnnouncement } from './quorum-view.ts';

/** The latest announcement of each replica that the quorum leader knows, and of the leader itself. */
export class NodeAnnouncements {
  readonly #replica: Pick<QuorumReplica, 'status'>;
  readonly #own: NodeAnnouncement | undefined;
  #byKey = new Map<string, NodeAnnouncement>();

  constructor(replica: Pick<QuorumReplica, 'status'>, own: NodeAnnouncement | undefined) {
    this.#replica = replica;
    this.#own = own;
  }

  of(key: VoterKey): NodeAnnouncement | undefined {
    return this.#own !== undefined && textOf(key) === textOf(this.#own) ? this.#own : this.#byKey.get(textOf(key));
  }

  /**
   * Call it after Raft has handled the fetch, so that a node of another cluster is ignored. Returns whether the
   * announcement is new.
   */
  add(announcement: NodeAnnouncement): boolean {
    const key = textOf(announcement);
    if (isDeepStrictEqual(this.#byKey.get(key), announcement)) return false;
    const { voters, observers } = this.#replica.status();
    const known = new Set([...voters, ...observers].map(textOf));
    this.#byKey = new Map([...this.#byKey.set(key, announcement)].filter(([one]) => known.has(one)));
    return known.has(key);
  }

  clear(): void {
    this.#byKey.clear();
  }
}

function textOf({ id, directoryId }: VoterKey): string {
  return `${id}/${directoryId}`;
}
