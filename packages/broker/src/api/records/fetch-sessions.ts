import { type ErrorCode, Errors, type Instant, type Random } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { type AskedPartition, askedPartitions, type PartitionAnswer } from '../asked-partitions.ts';
import { FetchSession } from './fetch-session.ts';

/** One fetch: what to read for it, and what of that to answer. */
export interface FetchRound {
  readonly partitions: readonly AskedPartition[];
  /** Once, with an answer to each of `partitions` in their order. */
  conclude(answers: readonly PartitionAnswer[], now: Instant): FetchConclusion;
}

export interface FetchConclusion {
  readonly errorCode: ErrorCode;
  readonly sessionId: number;
  readonly answers: readonly PartitionAnswer[];
}

/** Epochs of requests that name all they want: with a session from now on, and without one. */
const OPENING = 0;
const SESSIONLESS = -1;
const NO_SESSION = 0;
const ID_MAX = 2 ** 31 - 1;
/** For so long a session is safe: from larger ones after it was opened, from all others after each use. */
const SAFE_MS = 120_000;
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
  begin(request: RequestOf<'fetch'>, usesTopicIds: boolean, now: Instant, principal = ''): FetchRound | ErrorCode {
    const { sessionId, sessionEpoch, forgottenTopicsData } = request;
    const asked = askedPartitions(request.topics);
    const named = this.#sessions.get(sessionId);
    const session = named?.principal === principal ? named : undefined;
    if (sessionEpoch === SESSIONLESS || sessionEpoch === OPENING) {
      if (session !== undefined) this.#sessions.delete(sessionId);
      return sessionEpoch === OPENING ? this.#opening(asked, usesTopicIds, principal) : sessionless(asked);
    }
    if (session === undefined) return Errors.FETCH_SESSION_ID_NOT_FOUND;
    if (session.epoch !== sessionEpoch) return Errors.INVALID_FETCH_SESSION_EPOCH;
    if (session.usesTopicIds !== usesTopicIds) return Errors.FETCH_SESSION_TOPIC_ID_ERROR;
    this.#sessions.delete(sessionId);
    const before = session.size;
    session.change(asked, forgottenTopicsData);
    if (session.size === 0) return sessionless(asked);
    if (session.size > before && !this.#makeRoom(session.size, now)) return Errors.FETCH_SESSION_ID_NOT_FOUND;
    this.#sessions.set(sessionId, session);
    session.advance(now);
    return incremental(session);
  }

  /** The session begins with the answer: until then nobody could use it. */
  #opening(partitions: readonly AskedPartition[], usesTopicIds: boolean, principal: string): FetchRound {
    return {
      partitions,
      conclude: (answers, now) => {
        if (!this.#makeRoom(partitions.length, now)) return { errorCode: Errors.NONE, sessionId: NO_SESSION, answers };
        const session = new FetchSession(this.#freeId(), usesTopicIds, now, principal);
        session.change(partitions, []);
        session.news(answers);
        this.#sessions.set(session.id, session);
        return { errorCode: Errors.NONE, sessionId: session.id, answers };
      },
    };
  }

  /** For a session of so many partitions; false when others have a better right to be here. */
  #makeRoom(partitions: number, now: Instant): boolean {
    while (this.#isFull(partitions)) {
      const weakest = this.#weakest(partitions, now);
      if (weakest === undefined) return false;
      this.#sessions.delete(weakest.id);
    }
    return true;
  }

  #isFull(partitions: number): boolean {
    let all = partitions;
    for (const { size } of this.#sessions.values()) all += size;
    return this.#sessions.size >= this.#slots || all > this.#partitionsMax;
  }

  /** One that nobody has used for long, else the smallest that is no longer young and smaller than the new one. */
  #weakest(partitions: number, now: Instant): FetchSession | undefined {
    let weakest: FetchSession | undefined;
    for (const session of this.#sessions.values()) {
      if (now - session.usedAt > SAFE_MS) return session;
      if (now - session.openedAt > SAFE_MS && session.size < (weakest?.size ?? partitions)) weakest = session;
    }
    return weakest;
  }

  #freeId(): number {
    const id = 1 + this.#random.integer(ID_MAX);
    return this.#sessions.has(id) ? this.#freeId() : id;
  }
}

function sessionless(partitions: readonly AskedPartition[]): FetchRound {
  return { partitions, conclude: (answers) => ({ errorCode: Errors.NONE, sessionId: NO_SESSION, answers }) };
}

function incremental(session: FetchSession): FetchRound {
  const { id: sessionId, epoch } = session;
  return {
    partitions: session.partitions,
    conclude(answers) {
      // While this request waited, the client has sent another one: it cannot mean to read this answer.
      if (session.epoch !== epoch) return { errorCode: Errors.INVALID_FETCH_SESSION_EPOCH, sessionId, answers: [] };
      return { errorCode: Errors.NONE, sessionId, answers: session.news(answers) };
    },
  };
}
