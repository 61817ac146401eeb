import { type BrokerEpoch, type Instant, instantAfter, type NodeId, type Offset } from '@moldau/core';

interface Session {
  readonly epoch: BrokerEpoch;
  /** The broker's current heartbeat stream, if it has one. */
  stream: number | undefined;
  deadline: Instant;
  /** The end offset of the metadata that the broker has applied. */
  applied: Offset;
  /** The metadata offset that every other broker must have applied before this one may shut down. */
  shutdownOffset: Offset | undefined;
  lastHeartbeatAt: Instant;
  /** How long the broker has sent heartbeats without responding to a ping on its peer port. */
  unreachableMs: number;
  /** Whether the broker's last heartbeat has reported a stalled disk. */
  hasStall: boolean;
  /** The list settings in the broker's file. They are unknown until its first heartbeat. */
  staticLists?: ReadonlyMap<string, string>;
}

/** Once one broker has sent a heartbeat to a new controller, the others have this long to send theirs. */
const FIRST_HEARTBEAT_MS = 1_000;
/**
 * A broker whose stream broke, or that is among the last to find a new controller, is probably dead. It has this long
 * to open a new stream.
 */
const NEW_STREAM_MS = 300;
/**
 * The largest share of the session timeout that one gap between heartbeats adds to a broker's unreachable time. A
 * longer gap may mean that the controller itself was stalled.
 */
const MAX_GAP_FRACTION = 1 / 3;

/**
 * Tracks which brokers are alive. This is soft state: it is not in the metadata log, and each new active controller
 * rebuilds it.
 */
export class BrokerSessions {
  readonly #sessions = new Map<NodeId, Session>();
  readonly #timeoutMs: number;
  /** Brokers inherited from the previous controller that have not yet sent a heartbeat to this one. */
  readonly #awaited = new Set<NodeId>();
  #inherited = 0;

  constructor(sessionTimeoutMs: number) {
    this.#timeoutMs = sessionTimeoutMs;
  }

  /**
   * Starts a session for an unfenced broker when this controller activates. The broker gets the full session timeout,
   * because brokers notice a failover late when the previous controller is stalled.
   */
  expect(id: NodeId, epoch: BrokerEpoch, now: Instant): void {
    const deadline = instantAfter(now, this.#timeoutMs);
    this.#sessions.set(id, newSession(epoch, undefined, deadline, now));
    this.#awaited.add(id);
    this.#inherited++;
  }

  heartbeat(id: NodeId, epoch: BrokerEpoch, stream: number, applied: Offset, now: Instant): void {
    if (this.#awaited.delete(id)) this.#shortenAwaitedSessions(now);
    const deadline = instantAfter(now, this.#timeoutMs);
    const session = this.#sessions.get(id);
    if (session?.epoch !== epoch) {
      this.#sessions.set(id, { ...newSession(epoch, stream, deadline, now), applied });
      return;
    }
    if (session.stream !== undefined)
      session.unreachableMs += Math.min(now - session.lastHeartbeatAt, this.#timeoutMs * MAX_GAP_FRACTION);
    session.lastHeartbeatAt = now;
    session.stream = stream;
    session.deadline = deadline;
    session.applied = Math.max(session.applied, applied) as Offset;
  }

  /** Records that the broker process with this epoch responded to a ping on its peer (replication) port. */
  reached(id: NodeId, epoch: BrokerEpoch): void {
    const session = this.#sessions.get(id);
    if (session?.epoch === epoch) session.unreachableMs = 0;
  }

  /**
   * Whether the broker sends heartbeats but its peer port is unreachable, so that followers cannot fetch from it.
   * Returns false when half of the brokers or more seem unreachable: then either the controller is at fault, or fencing
   * them would leave too few.
   */
  isUnreachable(id: NodeId): boolean {
    if ((this.#sessions.get(id)?.unreachableMs ?? 0) < this.#timeoutMs) return false;
    let unreached = 0;
    for (const { unreachableMs } of this.#sessions.values()) if (unreachableMs >= this.#timeoutMs / 2) unreached++;
    return unreached * 2 < this.#sessions.size;
  }

  /** Records whether a broker has a stalled disk. Returns true if it is the only one that has. */
  recordStall(id: NodeId, hasStall: boolean): boolean {
    this.#sessions.get(id)!.hasStall = hasStall;
    return hasStall && this.#sessions.entries().every(([other, session]) => other === id || !session.hasStall);
  }

  recordStaticLists(id: NodeId, lists: ReadonlyMap<string, string>): void {
    this.#sessions.get(id)!.staticLists = lists;
  }

  /** The list settings in the file of each broker with a session, or undefined if it has not sent a heartbeat yet. */
  staticLists(): Map<NodeId, ReadonlyMap<string, string> | undefined> {
    return new Map(this.#sessions.entries().map(([id, session]) => [id, session.staticLists]));
  }

  /** Called when a heartbeat stream breaks. Its broker has `NEW_STREAM_MS` to open a new one, unless it already has. */
  streamBroke(stream: number, now: Instant): void {
    for (const session of this.#sessions.values()) {
      if (session.stream !== stream) continue;
      session.stream = undefined;
      session.deadline = Math.min(session.deadline, now + NEW_STREAM_MS) as Instant;
    }
  }

  /**
   * Whether this incarnation may be running. It stays true while the broker reconnects, as after a controller failover.
   */
  isConnected(id: NodeId, epoch: BrokerEpoch, now: Instant): boolean {
    const session = this.#sessions.get(id);
    return session?.epoch === epoch && session.deadline > now;
  }

  /** Whether this incarnation has an open heartbeat stream. The end of a process closes it, unless its machine fails. */
  hasStream(id: NodeId, epoch: BrokerEpoch, now: Instant): boolean {
    return this.isConnected(id, epoch, now) && this.#sessions.get(id)!.stream !== undefined;
  }

  /**
   * Records how far the broker has applied the metadata log. Its metadata fetch reports this before its next heartbeat.
   */
  recordApplied(id: NodeId, offset: Offset): void {
    const session = this.#sessions.get(id);
    if (session !== undefined) session.applied = Math.max(session.applied, offset) as Offset;
  }

  appliedBy(id: NodeId): Offset {
    return this.#sessions.get(id)?.applied ?? (0 as Offset);
  }

  /**
   * The metadata offset that the other brokers must reach before this one may shut down. It is the `endOffset` of the
   * session's first call.
   */
  shutdownOffset(id: NodeId, endOffset: Offset): Offset {
    const session = this.#sessions.get(id);
    if (session === undefined) return endOffset;
    session.shutdownOffset ??= endOffset;
    return session.shutdownOffset;
  }

  end(id: NodeId): void {
    this.#sessions.delete(id);
    this.#awaited.delete(id);
  }

  /** Ends one expired session and returns its broker. */
  takeExpired(now: Instant): NodeId | undefined {
    for (const [id, { deadline }] of this.#sessions) {
      if (deadline > now) continue;
      this.end(id);
      return id;
    }
    return undefined;
  }

  /**
   * Shortens the sessions of brokers that have not found this controller yet. Once most have, the rest are more likely
   * dead than slow: one of them is often the previous controller.
   */
  #shortenAwaitedSessions(now: Instant): void {
    const graceMs = this.#awaited.size * 2 < this.#inherited ? NEW_STREAM_MS : FIRST_HEARTBEAT_MS;
    for (const id of this.#awaited) {
      const session = this.#sessions.get(id);
      if (session !== undefined) session.deadline = Math.min(session.deadline, now + graceMs) as Instant;
    }
  }

  nextDeadline(): Instant | undefined {
    let next: Instant | undefined;
    for (const { deadline } of this.#sessions.values()) if (next === undefined || deadline < next) next = deadline;
    return next;
  }
}

function newSession(epoch: BrokerEpoch, stream: number | undefined, deadline: Instant, now: Instant): Session {
  return {
    epoch,
    stream,
    deadline,
    applied: 0 as Offset,
    shutdownOffset: undefined,
    lastHeartbeatAt: now,
    unreachableMs: 0,
    hasStall: false,
  };
}
