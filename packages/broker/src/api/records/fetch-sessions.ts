import { type ErrorCode, Errors, INT32_MAX, type Instant, type Random } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { FetchSession } from './fetch-session.ts';
import { type FetchedPartition, type RequestedPartition, requestedPartitions } from './requested-partitions.ts';

/** The partitions that one fetch reads, and how their results become the response. */
export interface FetchContext {
  readonly partitions: readonly RequestedPartition[];
  /**
   * Builds the response. Call it once, with one result for each of `partitions`, in order. The result may be undefined
   * if the read has returned the partition's `idleResult` again.
   */
  complete(fetched: readonly (FetchedPartition | undefined)[], now: Instant): FetchOutcome;
}

export interface FetchOutcome {
  readonly errorCode: ErrorCode;
  readonly sessionId: number;
  readonly fetched: readonly FetchedPartition[];
}

/** The session epochs of full fetches: the initial epoch opens a session, and the final epoch uses none. */
const INITIAL_EPOCH = 0;
const FINAL_EPOCH = -1;
const NO_SESSION = 0;
/** A session may be evicted when it has been unused for this long, or by a larger one once it is this old. */
const EVICTION_MS = 120_000;
/** The limit on the partitions of all sessions together. Each takes about 500 bytes of memory. */
const PARTITIONS_MAX = 1_000_000;

/**
 * The fetch session cache of a broker, with at most `slots` sessions (KIP-227). A client that gets no session, or whose
 * session was evicted, falls back to full fetches.
 */
export class FetchSessions {
  readonly #slots: number;
  readonly #partitionsMax: number;
  readonly #random: Random;
  /** The sessions by id, least recently used first. */
  readonly #sessions = new Map<number, FetchSession>();

  /** `partitionsMax` limits the partitions of all sessions together. */
  constructor(slots: number, random: Random, partitionsMax = PARTITIONS_MAX) {
    this.#slots = slots;
    this.#partitionsMax = partitionsMax;
    this.#random = random;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /**
   * Starts a fetch. Returns an error if the request does not match its session; the client must then open a new one.
   * Only the principal that opened a session can use it.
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

  /** Starts a full fetch that opens a session when it completes. The client learns the session id only then. */
  #newSession(partitions: readonly RequestedPartition[], usesTopicIds: boolean, principal: string): FetchContext {
    return {
      partitions,
      complete: (results, now) => {
        const fetched = results as readonly FetchedPartition[]; // Only a session has idle results.
        if (!this.#evictFor(partitions.length, now)) return { errorCode: Errors.NONE, sessionId: NO_SESSION, fetched };
        const session = new FetchSession(this.#freeId(), usesTopicIds, now, principal);
        session.update(partitions, []);
        session.filterChanged(fetched);
        this.#sessions.set(session.id, session);
        return { errorCode: Errors.NONE, sessionId: session.id, fetched };
      },
    };
  }

  /** Evicts sessions until one with this many partitions fits. Returns false if not enough can be evicted. */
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

  /** Returns an idle session, or else the smallest one that is old enough and smaller than the new one. */
  #evictionCandidate(partitions: number, now: Instant): FetchSession | undefined {
    let candidate: FetchSession | undefined;
    for (const session of this.#sessions.values()) {
      if (now - session.usedAt > EVICTION_MS) return session;
      if (now - session.openedAt > EVICTION_MS && session.size < (candidate?.size ?? partitions)) candidate = session;
    }
    return candidate;
  }

  #freeId(): number {
    const id = 1 + this.#random.integer(INT32_MAX);
    return this.#sessions.has(id) ? this.#freeId() : id;
  }
}

function sessionless(partitions: readonly RequestedPartition[]): FetchContext {
  return {
    partitions,
    complete: (fetched) => ({
      errorCode: Errors.NONE,
      sessionId: NO_SESSION,
      fetched: fetched as readonly FetchedPartition[],
    }),
  };
}

function incremental(session: FetchSession): FetchContext {
  const { id: sessionId, epoch } = session;
  return {
    partitions: session.partitions,
    complete(fetched) {
      // The client sent another request in this session while this one waited, so it has abandoned this response.
      if (session.epoch !== epoch) return { errorCode: Errors.INVALID_FETCH_SESSION_EPOCH, sessionId, fetched: [] };
      return { errorCode: Errors.NONE, sessionId, fetched: session.filterChanged(fetched) };
    },
  };
}
