import type { TransportParts } from '../transport-parts.ts';
import type { MemberSettings } from './group-protocol.ts';
import { Member } from './member.ts';

/** A member without a stream is forgotten after this long. The SDK would join again. */
const DETACHED_MS_MAX = 30 * 60_000;

/** The memberships of a client, by the SDK's group and member id. */
export class Members {
  readonly #parts: TransportParts;
  readonly #members = new Map<string, Member>();

  constructor(parts: TransportParts) {
    this.#parts = parts;
  }

  get(group: string, memberId: string): Member | undefined {
    return this.#members.get(`${memberId} ${group}`);
  }

  /** Replaces any earlier membership. */
  add(memberId: string, settings: MemberSettings): Member {
    const now = this.#parts.ports.clock.now();
    for (const [key, { detachedAt = now }] of this.#members)
      if (now - detachedAt > DETACHED_MS_MAX) this.#members.delete(key);
    const member = new Member(this.#parts, settings);
    this.#members.set(`${memberId} ${settings.groupId}`, member);
    return member;
  }

  delete(group: string, memberId: string): void {
    this.#members.delete(`${memberId} ${group}`);
  }
}
