import { type ErrorCode, Errors, type Instant, type Random } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { FetchSession } from './fetch-session.ts';
import { type FetchedPartition, type RequestedPartition, requestedPartitions } from './requested-partitions.ts';

/** One fetch: what to read for it, and what of that to answer. */
export interface FetchContext {
  readonly partitions: readonly RequestedPartition[];
  /** Once, with an answer to each of `partitions` in their order. */
  complete(fetched: readonly FetchedPartition[], now: Instant): FetchOutcome;
}

export interface FetchOutcome {
  readonly errorCode: ErrorCode;
  readonly sessionId: number;
  readonly fetched: readonly FetchedPartition[];
}

/** Epochs of requests that name all they want: with a session from now on, and without one. */
const INITIAL_EPOCH = 0;
const FINAL_EPOCH = -1;
const NO_SESSION = 0;
const ID_MAX = 2 ** 31 - 1;
/** For so long a session is safe: from larger ones after it was opened, from all others after each use. */
const EVICTION_MS = 120_000;
/** Each takes some 300 bytes, and a request may name 20,000. */
const PARTITIONS_MAX = 1_000_000;

/**
 * The fetch sessions of a broker, at most `slots` (KIP-227). Who finds no place is given none and goes on asking for all its
 * partitions each time; so does who returns to a session that has made way.
 */
export class FetchSessions {
  readonly #slots: number;
  readonly #partitionsMax: number;
  readonly #random: Random;
  /** Those unused for longest come first. */
  readonly #sessions = new Map<number, FetchSession>();

  /** `partitionsMax`: of all sessions together. */
  constructor(slots: number, random: Random, partitionsMax = PARTITIONS_MAX) {
    this.#slots = slots;
    this.#partitionsMax = partitionsMax;
    this.#random = random;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /**
   * An error when the request belongs to a session that is not as the client believes; then it has to open another.
   * A session is there only for the principal that opened it.
   */
  begin(request: RequestOf<'fetch'>, usesTopicIds: boolean, now: Instant, principal = ''): FetchContext | ErrorCode {
    const { sessionId, sessionEpoch, forgottenTopicsData } = request;
    const requested = requestedPartitions(request.topics);
    const named = this.#sessions.get(sessionId);
    const session = named?.principal === principal ? named : undefined;
    if (sessionEpoch === FINAL_EPOCH || sessionEpoch === INITIAL_EPOCH) {
      if (session !== undefined) this.#sessions.delete(sessionId);
      return sessionEpoch === INITIAL_EPOCH
        ? this.#newSession(requested, usesTopicIds, principal)
        : sessionless(requested);
    }
    if (session === undefined) return Errors.FETCH_SESSION_ID_NOT_FOUND;
    if (session.epoch !== sessionEpoch) return Errors.INVALID_FETCH_SESSION_EPOCH;
    if (session.usesTopicIds !== usesTopicIds) return Errors.FETCH_SESSION_TOPIC_ID_ERROR;
    this.#sessions.delete(sessionId);
    const before = session.size;
    session.update(requested, forgottenTopicsData);
    if (session.size === 0) return sessionless(requested);
    if (session.size > before && !this.#evictFor(session.size, now)) return Errors.FETCH_SESSION_ID_NOT_FOUND;
    this.#sessions.set(sessionId, session);
    session.advance(now);
    return incremental(session);
  }

  /** The session begins with the answer: until then nobody could use it. */
  #newSession(partitions: readonly RequestedPartition[], usesTopicIds: boolean, principal: string): FetchContext {
    return {
      partitions,
      complete: (fetched, now) => {
        if (!this.#evictFor(partitions.length, now)) return { errorCode: Errors.NONE, sessionId: NO_SESSION, fetched };
        const session = new FetchSession(this.#freeId(), usesTopicIds, now, principal);
        session.update(partitions, []);
        session.filterChanged(fetched);
        this.#sessions.set(session.id, session);
        return { errorCode: Errors.NONE, sessionId: session.id, fetched };
      },
    };
  }

  /** For a session of so many partitions; false when others have a better right to be here. */
  #evictFor(partitions: number, now: Instant): boolean {
    while (this.#isFull(partitions)) {
      const candidate = this.#evictionCandidate(partitions, now);
      if (candidate === undefined) return false;
      this.#sessions.delete(candidate.id);
    }
    return true;
  }

  #isFull(partitions: number): boolean {
    let all = partitions;
    for (const { size } of this.#sessions.values()) all += size;
    return this.#sessions.size >= this.#slots || all > this.#partitionsMax;
  }

  /** One that nobody has used for long, else the smallest that is no longer young and smaller than the new one. */
  #evictionCandidate(partitions: number, now: Instant): FetchSession | undefined {
    let candidate: FetchSession | undefined;
    for (const session of this.#sessions.values()) {
      if (now - session.usedAt > EVICTION_MS) return session;
      if (now - session.openedAt > EVICTION_MS && session.size < (candidate?.size ?? partitions)) candidate = session;
    }
    return candidate;
  }

  #freeId(): number {
    const id = 1 + this.#random.integer(ID_MAX);
    return this.#sessions.has(id) ? this.#freeId() : id;
  }
}

function sessionless(partitions: readonly RequestedPartition[]): FetchContext {
  return { partitions, complete: (fetched) => ({ errorCode: Errors.NONE, sessionId: NO_SESSION, fetched }) };
}

function incremental(session: FetchSession): FetchContext {
  const { id: sessionId, epoch } = session;
  return {
    partitions: session.partitions,
    complete(fetched) {
      // While this request waited, the client has sent another one: it cannot mean to read this answer.
      if (session.epoch !== epoch) return { errorCode: Errors.INVALID_FETCH_SESSION_EPOCH, sessionId, fetched: [] };
      return { errorCode: Errors.NONE, sessionId, fetched: session.filterChanged(fetched) };
    },
  };
}
