import type { BrokerEpoch, Instant, NodeId, Offset } from '@moldau/core';

interface Session {
  readonly epoch: BrokerEpoch;
  /** The heartbeat stream it speaks on, if any. */
  stream: number | undefined;
  deadline: Instant;
  /** End of the metadata that the broker has applied. */
  applied: Offset;
  /** Metadata every other broker must have applied before this one may stop. */
  mayStopAt: Offset | undefined;
  beatAt: Instant;
  /** For how long it has been beating without being reached itself. */
  unreachedMs: number;
}

/** Once one broker has connected to a new controller, the others have this time to do so. */
const FIRST_BEAT_MS = 1_000;
/** A broken stream is a hint of death, and so is being the last to connect; a new stream within this time proves it wrong. */
const NEW_STREAM_MS = 300;
/** No silence between two beats counts for more of a broker's patience: maybe it was this controller that stood still. */
const LONGEST_GAP = 1 / 3;

/** Soft state: who lives, as far as this controller has heard. Never in the log; starts afresh with each activation. */
export class BrokerSessions {
  readonly #sessions = new Map<NodeId, Session>();
  readonly #timeoutMs: number;
  /** Of a former controller, and not yet heard by this one. */
  readonly #awaited = new Set<NodeId>();
  #inherited = 0;

  constructor(sessionTimeoutMs: number) {
    this.#timeoutMs = sessionTimeoutMs;
  }

  /**
   * An unfenced broker that a new controller inherits. It has a whole session to connect, for none may know of the change yet:
   * brokers find out late when the former controller stands still.
   */
  expect(id: NodeId, epoch: BrokerEpoch, now: Instant): void {
    const deadline = (now + this.#timeoutMs) as Instant;
    this.#sessions.set(id, newSession(epoch, undefined, deadline, now));
    this.#awaited.add(id);
    this.#inherited++;
  }

  beat(id: NodeId, epoch: BrokerEpoch, stream: number, applied: Offset, now: Instant): void {
    if (this.#awaited.delete(id)) this.#hurryTheLast(now);
    const deadline = (now + this.#timeoutMs) as Instant;
    const session = this.#sessions.get(id);
    if (session?.epoch !== epoch) {
      this.#sessions.set(id, { ...newSession(epoch, stream, deadline, now), applied });
      return;
    }
    if (session.stream !== undefined)
      session.unreachedMs += Math.min(now - session.beatAt, this.#timeoutMs * LONGEST_GAP);
    session.beatAt = now;
    session.stream = stream;
    session.deadline = deadline;
    session.applied = Math.max(session.applied, applied) as Offset;
  }

  /** That incarnation has answered where other nodes speak to it. */
  reached(id: NodeId, epoch: BrokerEpoch): void {
    const session = this.#sessions.get(id);
    if (session?.epoch === epoch) session.unreachedMs = 0;
  }

  /**
   * Whether a broker that beats is as good as silent, since nobody can fetch from it. When half of the brokers or more seem
   * out of reach, it is this controller that reaches nobody, or too few would be left: then none of them is.
   */
  isUnreachable(id: NodeId): boolean {
    if ((this.#sessions.get(id)?.unreachedMs ?? 0) < this.#timeoutMs) return false;
    let unreached = 0;
    for (const { unreachedMs } of this.#sessions.values()) if (unreachedMs >= this.#timeoutMs / 2) unreached++;
    return unreached * 2 < this.#sessions.size;
  }

  /** The break of any but the newest stream says nothing. */
  streamBroke(stream: number, now: Instant): void {
    for (const session of this.#sessions.values()) {
      if (session.stream !== stream) continue;
      session.stream = undefined;
      session.deadline = Math.min(session.deadline, now + NEW_STREAM_MS) as Instant;
    }
  }

  /**
   * Whether that incarnation may be running: also in the moment in which it connects anew, as after a change of controller.
   */
  isConnected(id: NodeId, epoch: BrokerEpoch, now: Instant): boolean {
    const session = this.#sessions.get(id);
    return session?.epoch === epoch && session.deadline > now;
  }

  /** What the broker reports by fetching metadata, sooner than its next beat. */
  hasApplied(id: NodeId, offset: Offset): void {
    const session = this.#sessions.get(id);
    if (session !== undefined) session.applied = Math.max(session.applied, offset) as Offset;
  }

  appliedBy(id: NodeId): Offset {
    return this.#sessions.get(id)?.applied ?? (0 as Offset);
  }

  /** The metadata that others must know of before the broker may stop: noted once, at the first time it is asked for. */
  mayStopAt(id: NodeId, endOffset: Offset): Offset {
    const session = this.#sessions.get(id);
    if (session === undefined) return endOffset;
    session.mayStopAt ??= endOffset;
    return session.mayStopAt;
  }

  end(id: NodeId): void {
    this.#sessions.delete(id);
    this.#awaited.delete(id);
  }

  /** A broker whose time is over; its session ends with the call. */
  takeExpired(now: Instant): NodeId | undefined {
    for (const [id, { deadline }] of this.#sessions) {
      if (deadline > now) continue;
      this.end(id);
      return id;
    }
    return undefined;
  }

  /** Once most brokers have found this controller, the others are more likely dead than slow: often one led before. */
  #hurryTheLast(now: Instant): void {
    const patienceMs = this.#awaited.size * 2 < this.#inherited ? NEW_STREAM_MS : FIRST_BEAT_MS;
    for (const id of this.#awaited) {
      const session = this.#sessions.get(id);
      if (session !== undefined) session.deadline = Math.min(session.deadline, now + patienceMs) as Instant;
    }
  }

  nextDeadline(): Instant | undefined {
    let next: Instant | undefined;
    for (const { deadline } of this.#sessions.values()) if (next === undefined || deadline < next) next = deadline;
    return next;
  }
}

function newSession(epoch: BrokerEpoch, stream: number | undefined, deadline: Instant, now: Instant): Session {
  return { epoch, stream, deadline, applied: 0 as Offset, mayStopAt: undefined, beatAt: now, unreachedMs: 0 };
}
