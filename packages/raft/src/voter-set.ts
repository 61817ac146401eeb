import type { NodeId, Uuid } from '@moldau/core';

/** A voter in the quorum. With a directory id, only the node that still has that directory may vote (KIP-853). */
export interface Voter {
  readonly id: NodeId;
  readonly directoryId?: Uuid | undefined;
}

/** The nodes whose votes and offsets count. It is immutable: a changed quorum is a new set. */
export class VoterSet {
  /** The voters' node ids in ascending order. */
  readonly ids: readonly NodeId[];
  readonly #directories: ReadonlyMap<NodeId, Uuid | undefined>;

  constructor(voters: readonly Voter[]) {
    this.#directories = new Map(voters.map(({ id, directoryId }) => [id, directoryId]));
    this.ids = [...this.#directories.keys()].sort((a, b) => a - b);
  }

  /** Any two groups of this many voters overlap. */
  get majority(): number {
    return Math.floor(this.ids.length / 2) + 1;
  }

  /**
   * The size of a group that shares at least two voters with every majority (or all voters, if there are too few). Such
   * a group has every committed record even if one voter has lost its disk.
   */
  get cautiousMajority(): number {
    return Math.min(this.ids.length, this.ids.length - this.majority + 2);
  }

  /** Whether the node with this id and directory is a voter. */
  has(id: NodeId, directoryId: Uuid): boolean {
    if (!this.#directories.has(id)) return false;
    const expected = this.#directories.get(id);
    return expected === undefined || expected === directoryId;
  }

  /** The voter's index in id order, which staggers the first elections. */
  rank(id: NodeId): number {
    return this.ids.indexOf(id);
  }

  except(id: NodeId): NodeId[] {
    return this.ids.filter((voter) => voter !== id);
  }
}
