import type { ClassicMember } from './classic-member.ts';

/** The members of a classic group by id, with the totals that a JoinGroup needs, so that it does not scan all members. */
export class ClassicMembers extends Map<string, ClassicMember> {
  readonly #byInstanceId = new Map<string, ClassicMember>();
  /** How many members support each protocol. */
  readonly #supporters = new Map<string, number>();
  /** How many members have each rebalance timeout. */
  readonly #timeouts = new Map<number, number>();
  /**
   * Caches the longest rebalance timeout. Undefined means that it must be computed again, because its member has left.
   */
  #longestTimeoutMs: number | undefined = 0;
  #joined = 0;

  constructor(members: Iterable<ClassicMember> = []) {
    super();
    for (const member of members) this.set(member.memberId, member);
  }

  /** How many members have joined the rebalance in progress. */
  get joined(): number {
    return this.#joined;
  }

  get longestRebalanceTimeoutMs(): number {
    this.#longestTimeoutMs ??= this.#timeouts.keys().reduce((longest, ms) => Math.max(longest, ms), 0);
    return this.#longestTimeoutMs;
  }

  withInstanceId(instanceId: string): ClassicMember | undefined {
    return this.#byInstanceId.get(instanceId);
  }

  /** Whether all members other than `except` support the protocol. */
  allSupport(protocol: string, except: ClassicMember | undefined): boolean {
    const lacking = this.size - (this.#supporters.get(protocol) ?? 0);
    return lacking === (except === undefined || except.protocols.some(({ name }) => name === protocol) ? 0 : 1);
  }

  override set(memberId: string, member: ClassicMember): this {
    this.#count(member, 1);
    this.#forget(memberId);
    if (member.groupInstanceId !== null) this.#byInstanceId.set(member.groupInstanceId, member);
    if (this.#longestTimeoutMs !== undefined)
      this.#longestTimeoutMs = Math.max(this.#longestTimeoutMs, member.rebalanceTimeout);
    return super.set(memberId, member);
  }

  override delete(memberId: string): boolean {
    this.#forget(memberId);
    return super.delete(memberId);
  }

  #forget(memberId: string): void {
    const member = this.get(memberId);
    if (member === undefined) return;
    this.#count(member, -1);
    const { groupInstanceId, rebalanceTimeout } = member;
    if (groupInstanceId !== null && this.#byInstanceId.get(groupInstanceId) === member)
      this.#byInstanceId.delete(groupInstanceId);
    if (rebalanceTimeout === this.#longestTimeoutMs && !this.#timeouts.has(rebalanceTimeout))
      this.#longestTimeoutMs = undefined;
  }

  #count({ hasJoined, protocols, rebalanceTimeout }: ClassicMember, change: 1 | -1): void {
    if (hasJoined) this.#joined += change;
    addTo(this.#timeouts, rebalanceTimeout, change);
    for (const name of new Set(protocols.map(({ name }) => name))) addTo(this.#supporters, name, change);
  }
}

function addTo<Key>(counts: Map<Key, number>, key: Key, change: number): void {
  const count = (counts.get(key) ?? 0) + change;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
