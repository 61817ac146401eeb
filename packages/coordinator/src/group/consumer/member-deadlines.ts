import { type Instant, NEVER } from '@moldau/core';

/** The session and revocation deadlines of a group's members. No member needs a timer of its own. */
export class MemberDeadlines {
  readonly #sessions = new Map<string, Instant>();
  readonly #revocations = new Map<string, Instant>();
  #next = NEVER;

  /** No deadline expires before this time. */
  get next(): Instant {
    return this.#next;
  }

  setSessionDeadline(memberId: string, sessionEnd: Instant): void {
    this.#sessions.set(memberId, sessionEnd);
    this.#next = Math.min(this.#next, sessionEnd) as Instant;
  }

  /** Sets the deadline by which the member must revoke partitions. Undefined clears it. */
  setRevocationDeadline(memberId: string, until: Instant | undefined): void {
    if (until === undefined) this.#revocations.delete(memberId);
    else this.#revocations.set(memberId, until);
    this.#next = Math.min(this.#next, until ?? NEVER) as Instant;
  }

  /** Sets the revocation deadline unless one is running, so that repeated heartbeats do not extend it. */
  startRevocation(memberId: string, until: Instant): void {
    if (!this.#revocations.has(memberId)) this.setRevocationDeadline(memberId, until);
  }

  forget(memberId: string): void {
    this.#sessions.delete(memberId);
    this.#revocations.delete(memberId);
  }

  /** The members with an expired deadline, each with the reason for the log. */
  expired(now: Instant): Map<string, string> {
    const expired = new Map<string, string>();
    if (now < this.#next) return expired;
    this.#next = NEVER;
    for (const [deadlines, reason] of [
      [this.#revocations, 'it did not revoke its partitions within the rebalance timeout'],
      [this.#sessions, 'its session timed out'],
    ] as const)
      for (const [memberId, deadline] of deadlines) {
        this.#next = Math.min(this.#next, deadline) as Instant;
        if (deadline <= now) expired.set(memberId, reason);
      }
    return expired;
  }
}
