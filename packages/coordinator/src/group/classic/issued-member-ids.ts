const IDS_MAX = 10_000;
/** The limit on the total length of all pending member ids and their group ids. */
const CHARACTERS_MAX = 4 * 1024 * 1024;

export interface IssuedMemberId {
  readonly groupId: string;
  readonly memberId: string;
}

/**
 * Limits the member ids that a coordinator has issued with MEMBER_ID_REQUIRED but that have not joined yet (KIP-394).
 * At the limit the oldest id is dropped rather than the newest rejected: a client uses its id within one round trip,
 * and after UNKNOWN_MEMBER_ID it requests another.
 */
export class IssuedMemberIds {
  /** Oldest first. Used and expired ids stay until newer ones displace them. */
  readonly #issued: IssuedMemberId[] = [];
  #characters = 0;

  /** Adds an id. Returns the oldest ids that were dropped to make room, which the caller must invalidate. */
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
