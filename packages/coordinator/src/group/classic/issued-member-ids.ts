const IDS_MAX = 10_000;
/** The total length of all pending member ids and their group ids. */
const CHARACTERS_MAX = 4 * 1024 * 1024;

export interface IssuedMemberId {
  readonly groupId: string;
  readonly memberId: string;
}

/**
 * Bounds the pending member ids of a shard (KIP-394). The oldest id is dropped rather than the newest rejected: a client uses its
 * id within one round trip, and after UNKNOWN_MEMBER_ID it requests another.
 */
export class IssuedMemberIds {
  /** Oldest first. Used and expired ids stay until newer ones displace them. */
  readonly #issued: IssuedMemberId[] = [];
  #characters = 0;

  /** Returns the ids that are no longer valid. */
  add(id: IssuedMemberId): IssuedMemberId[] {
    this.#issued.push(id);
    this.#characters += charactersOf(id);
    const displaced: IssuedMemberId[] = [];
    while (this.#issued.length > IDS_MAX || this.#characters > CHARACTERS_MAX) {
      const oldest = this.#issued.shift()!;
      this.#characters -= charactersOf(oldest);
      displaced.push(oldest);
    }
    return displaced;
  }
}

function charactersOf({ groupId, memberId }: IssuedMemberId): number {
  return groupId.length + memberId.length;
}
