import { Errors, INT32_MAX } from '@moldau/core';
import { type ShareError, type ShareManager, type ShareSession, shareError } from '@moldau/share';
import type { RequestContext } from '../../requests/api-handler.ts';

export const OPEN_EPOCH = 0;
export const CLOSE_EPOCH = -1;

export interface SessionRequest {
  readonly groupId: string | null;
  readonly memberId: string | null;
  readonly shareSessionEpoch: number;
}

interface Tracked {
  nextEpoch: number;
  /** The number of requests so far, by which a request detects that it has been overtaken. */
  requests: number;
  readonly stopWatching: () => void;
}

export interface SessionTurn {
  readonly session: ShareSession;
  /** False once the session has ended or received a later request. */
  isCurrent(): boolean;
  /** Ends the session and releases the member's locks. */
  close(): void;
}

/** Ties share sessions to the epochs and connections of the Kafka protocol (KIP-932). */
export class ShareSessionEpochs {
  readonly #shares: ShareManager;
  readonly #tracked = new WeakMap<ShareSession, Tracked>();

  constructor(shares: ShareManager) {
    this.#shares = shares;
  }

  /** Opens or replaces the member's session. It ends with this connection, and with no other. */
  open(request: SessionRequest, context: RequestContext): SessionTurn | ShareError {
    const { groupId, memberId } = idsOf(request);
    const previous = this.#shares.findSession(groupId, memberId);
    const { connection } = context.requester;
    const session = this.#shares.openSession({ groupId, memberId, connection, reclaimsLocks: false });
    if ('errorCode' in session) return session;
    if (previous !== undefined) this.#tracked.get(previous)?.stopWatching();
    const stopWatching = context.whenDisconnected(() => session.close('disconnected'));
    const tracked = { nextEpoch: OPEN_EPOCH + 1, requests: 0, stopWatching };
    this.#tracked.set(session, tracked);
    return turnOf(session, tracked);
  }

  /** Finds the session of any other request. A connection handles requests concurrently, so this ends a waiting fetch. */
  continue(request: SessionRequest, { requester }: RequestContext): SessionTurn | ShareError {
    const { groupId, memberId } = idsOf(request);
    const { shareSessionEpoch: epoch } = request;
    const invalid = this.#shares.checkMember({ groupId, memberId });
    if (invalid !== undefined) return invalid;
    if (epoch === OPEN_EPOCH)
      return shareError(Errors.INVALID_SHARE_SESSION_EPOCH, 'only a ShareFetch opens a session');
    const session = this.#shares.findSession(groupId, memberId);
    const tracked = session && this.#tracked.get(session);
    if (session === undefined || tracked === undefined || requester.connection < session.member.connection)
      return shareError(Errors.SHARE_SESSION_NOT_FOUND);
    if (epoch !== CLOSE_EPOCH && epoch !== tracked.nextEpoch)
      return shareError(Errors.INVALID_SHARE_SESSION_EPOCH, `the next epoch is ${tracked.nextEpoch}, not ${epoch}`);
    tracked.nextEpoch = (tracked.nextEpoch % INT32_MAX) + 1;
    const turn = turnOf(session, tracked);
    session.completeFetch();
    return turn;
  }
}

function idsOf({ groupId, memberId }: SessionRequest) {
  return { groupId: groupId ?? '', memberId: memberId ?? '' };
}

function turnOf(session: ShareSession, tracked: Tracked): SessionTurn {
  const number = ++tracked.requests;
  return {
    session,
    isCurrent: () => session.isOpen && tracked.requests === number,
    close() {
      tracked.stopWatching();
      session.close('closed');
    },
  };
}
