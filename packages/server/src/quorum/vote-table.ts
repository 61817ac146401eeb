import type { IoDone, StateStore } from '@moldau/core';
import type { QuorumVote, VoteStore } from '@moldau/raft';

const KEY = 'quorum/vote';

/** Stores the vote as one row of the node's StateStore (R2). */
export class VoteTable implements VoteStore {
  readonly #state: StateStore;

  constructor(state: StateStore) {
    this.#state = state;
  }

  read(): QuorumVote | undefined {
    return this.#state.get(KEY) as QuorumVote | undefined;
  }

  write(vote: QuorumVote, flushed: IoDone): void {
    this.#state.write([[KEY, vote]], flushed);
  }
}
