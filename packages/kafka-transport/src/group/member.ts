import { Errors } from '@moldau/core';
import type { BrokerCalls } from '../broker-calls.ts';
import { StreamFailure } from '../local-stream.ts';
import type { TransportParts } from '../transport-parts.ts';
import { ClassicProtocol } from './classic-protocol.ts';
import { ConsumerProtocol } from './consumer-protocol.ts';
import type { Assignment, GroupProtocol, HeartbeatResult, MemberSettings } from './group-protocol.ts';

/**
 * With these errors a coordinator rejects the join of the consumer protocol if that is disabled, or if the group has
 * classic members and cannot be upgraded.
 */
const classicOnlyErrors: readonly number[] = [Errors.UNSUPPORTED_VERSION, Errors.GROUP_ID_NOT_FOUND];

/**
 * One membership at Kafka's coordinator. It outlives the SDK's streams, and has a member id of its own.
 *
 * A commit whose connection broke may arrive at any later time, and Kafka accepts it while the membership lasts. It
 * could lower the offset that a transaction has committed since, and the output would be written twice. So such a
 * member commits in no transaction. It is fenced instead, and the SDK joins again as a new member (KT8). It is also
 * fenced when the SDK rejoins, because the commit could take effect after the SDK has resumed below it (G10).
 */
export class Member {
  readonly settings: MemberSettings;
  /** When its last stream closed, or undefined while it has one. */
  detachedAt: number | undefined;
  /** Set by the current stream. */
  onFenced: (() => void) | undefined;
  readonly #parts: TransportParts;
  readonly #commits = new Set<Promise<unknown>>();
  #protocol: GroupProtocol;
  #hasUnknownCommit = false;
  #isFenced = false;
  #hasLeft = false;

  constructor(parts: TransportParts, settings: MemberSettings) {
    this.settings = settings;
    this.#parts = parts;
    this.#protocol = settings.subscription.classic?.isRequired
      ? new ClassicProtocol(parts, settings)
      : new ConsumerProtocol(parts, settings);
  }

  get isFenced(): boolean {
    return this.#isFenced;
  }

  /** Undefined while the member cannot commit. */
  get committerId(): string | undefined {
    return this.#isFenced ? undefined : this.#protocol.committerId;
  }

  /** Only the consumer protocol validates the member that fetches offsets. */
  get idForOffsetFetch(): string {
    return this.#protocol instanceof ConsumerProtocol ? this.#protocol.committerId : '';
  }

  /** Returns undefined if the member must not commit in a transaction. */
  async idForTransaction(): Promise<string | undefined> {
    await this.fenceAfterUnknownCommit();
    return this.committerId;
  }

  /** Waits for the commits in flight, and fences the member if any commit has ended without a response. */
  async fenceAfterUnknownCommit(): Promise<void> {
    await Promise.all(this.#commits);
    if (!this.#hasUnknownCommit || this.#isFenced) return;
    this.#isFenced = true;
    this.onFenced?.();
  }

  /** Must be called for each commit outside a transaction, also while it still waits for its connection. */
  trackCommit(commit: Promise<unknown>): void {
    const settled = commit
      .catch((error) => {
        // After a failed setup nothing was sent.
        if (!(error instanceof StreamFailure)) this.#hasUnknownCommit = true;
      })
      .finally(() => this.#commits.delete(settled));
    this.#commits.add(settled);
  }

  async heartbeat(broker: BrokerCalls, memberEpoch: number, held: Assignment): Promise<HeartbeatResult> {
    let result = await this.#protocol.heartbeat(broker, memberEpoch, held);
    const isRejected = memberEpoch === 0 && classicOnlyErrors.includes(result.error ?? Errors.NONE);
    if (isRejected && this.#protocol instanceof ConsumerProtocol && !this.#hasLeft) {
      this.#protocol = new ClassicProtocol(this.#parts, this.settings);
      result = await this.#protocol.heartbeat(broker, memberEpoch, held);
    }
    return this.#isFenced ? { error: Errors.UNKNOWN_MEMBER_ID } : result;
  }

  /** Whether its connection waits for the other members, so that a further request would wait too. */
  get isBlocked(): boolean {
    return this.#protocol instanceof ClassicProtocol && this.#protocol.isJoining;
  }

  leave(broker: BrokerCalls): Promise<number> {
    this.#hasLeft = true;
    return this.#protocol.leave(broker);
  }
}
