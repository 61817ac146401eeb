import { Errors, type Instant } from '@moldau/core';
import type { RaftRequest, RaftResponse } from '../messages.ts';
import type { QuorumPorts } from '../quorum-ports.ts';
import type { QuorumState } from '../quorum-state.ts';
import { senderOf } from './duplicate-process.ts';

/** Events that follow each other within TIMEOUTS_BETWEEN fetch timeouts. */
interface Series {
  readonly since: Instant;
  readonly last: Instant;
}

/** Fetches and announcements each come twice per timeout, and an announcement counts only after a fetch. */
const TIMEOUTS_BETWEEN = 2;
/** After a restart the rejections end within one fetch timeout. These many timeouts prove a second process. */
const TIMEOUTS_TO_WARN = 2;
const TIMEOUTS_TO_HALT = 3;
/** The senders choose their names, so the number that is remembered needs a limit. */
const REMEMBERED_MAX = 100;

/** Acts on lasting rejections of a duplicate process: the rejecting node logs it, and the duplicate halts (R37). */
export class DuplicateWatch {
  readonly #quorum: QuorumState;
  readonly #ports: Pick<QuorumPorts, 'clock' | 'logger' | 'halt' | 'haltAsDuplicate'>;
  readonly #others = new Map<string, Series>();
  #rejected: Series | undefined;
  #accepted: Series | undefined;
  /** A process that has been a member for a while is the original, even if a copy has displaced it. */
  #isEstablished = false;

  constructor(quorum: QuorumState, ports: Pick<QuorumPorts, 'clock' | 'logger' | 'halt' | 'haltAsDuplicate'>) {
    this.#quorum = quorum;
    this.#ports = ports;
  }

  /** Whether this process has ever completed a fetch, as follower or as leader. */
  get hasBeenAccepted(): boolean {
    return this.#accepted !== undefined;
  }

  /** Called for each successful fetch from or by this node. */
  noteFetch(): void {
    this.#rejected = undefined;
    this.#accepted = this.#extended(this.#accepted);
    this.#isEstablished ||= this.#lasts(this.#accepted, TIMEOUTS_TO_HALT);
  }

  /** Called for each request that this node rejects as a duplicate's. */
  noteRequest(request: RaftRequest): void {
    const { id, address } = senderOf(request);
    const name = `node ${id}, with the address ${address}`;
    if (!this.#others.has(name) && this.#others.size >= REMEMBERED_MAX) this.#others.clear();
    const before = this.#others.get(name);
    const after = this.#extended(before);
    this.#others.set(name, after);
    if (this.#lasts(after, TIMEOUTS_TO_WARN) && !this.#lasts(before, TIMEOUTS_TO_WARN))
      this.#ports.logger.warn(
        `a second process with a copy of the directory runs as ${name}; it is rejected, so stop it`,
      );
  }

  /** A duplicate halts, because it would take the original's place, with older data, at that one's next restart. */
  noteResponse({ type, error }: RaftResponse): void {
    if (type === 'fetch' && error === Errors.NONE) this.noteFetch();
    // The only voter never fetches. If the observers follow another process, it halts even if it is the original, because
    // it would go on as a second cluster.
    const isDeserted = type === 'beginQuorumEpoch' && this.#quorum.isOnlyVoter;
    const counts = isDeserted || (type === 'fetch' && !this.#isEstablished);
    if (!counts || error !== Errors.DUPLICATE_VOTER) return;
    this.#rejected = this.#extended(this.#rejected);
    if (!this.#lasts(this.#rejected, TIMEOUTS_TO_HALT)) return;
    const { halt, haltAsDuplicate = halt } = this.#ports;
    // The later process need not be the copy: a copy may have started while its original was down.
    haltAsDuplicate(
      `another process runs as node ${this.#quorum.settings.nodeId}, and the other nodes have accepted it; one directory is a copy of the other, so find out which has the newer records before you empty one`,
    );
  }

  #extended(series: Series | undefined): Series {
    const now = this.#ports.clock.now();
    const gapMs = TIMEOUTS_BETWEEN * this.#quorum.settings.fetchTimeoutMs;
    const continues = series !== undefined && now - series.last <= gapMs;
    return { since: continues ? series.since : now, last: now };
  }

  #lasts(series: Series | undefined, timeouts: number): boolean {
    return series !== undefined && series.last - series.since >= timeouts * this.#quorum.settings.fetchTimeoutMs;
  }
}
