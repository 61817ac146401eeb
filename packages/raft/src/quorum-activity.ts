import type { Clock, Instant, LeaderEpoch, NodeId, Offset } from '@moldau/core';
import type { QuorumState } from './quorum-state.ts';

/** Counters for the metrics of a quorum replica, since its start. */
export class QuorumActivity {
  /** Records appended as the leader. */
  appendedRecords = 0;
  /** Records fetched as a follower. */
  fetchedRecords = 0;
  /** Commit latency is sampled for one append at a time. These are the number of samples and their sum. */
  timedCommits = 0;
  commitMs = 0;
  readonly #state: QuorumState;
  readonly #clock: Clock;
  #timed: { readonly epoch: LeaderEpoch; readonly end: Offset; readonly since: Instant } | undefined;

  constructor(state: QuorumState, clock: Clock) {
    this.#state = state;
    this.#clock = clock;
  }

  /** NO_LEADER if this node has not voted in this epoch. */
  get votedFor(): NodeId {
    return this.#state.vote.votedFor;
  }

  get logEnd(): Offset {
    return this.#state.log.endOffset;
  }

  get isVoter(): boolean {
    return this.#state.isVoter;
  }

  /** Called after the leader has appended records. `first` is the log end offset before the append. */
  appended(first: Offset): void {
    const { epoch } = this.#state;
    this.appendedRecords += this.logEnd - first;
    if (this.#timed?.epoch !== epoch) this.#timed = { epoch, end: this.logEnd, since: this.#clock.now() };
  }

  fetched(first: Offset): void {
    this.fetchedRecords += this.logEnd - first;
  }

  committed(highWatermark: Offset): void {
    const timed = this.#timed;
    if (timed?.epoch !== this.#state.epoch || highWatermark < timed.end) return;
    this.#timed = undefined;
    this.timedCommits++;
    this.commitMs += this.#clock.now() - timed.since;
  }
}
