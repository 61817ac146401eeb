import { minOf } from '@moldau/core';
import { fail } from '../checks/violation.ts';

/** Checks the assignments and offsets that the members of one group observe. */
export class GroupHistory {
  readonly #oneOwner = { name: 'G1 one owner of a partition in each generation', compared: 0 };
  readonly #staysCommitted = { name: 'G2 committed offsets stay', compared: 0 };
  readonly #staleRejected = { name: 'G3 a former generation commits nothing', compared: 0 };
  readonly #rises = { name: 'G5 generations rise', compared: 0 };
  readonly #group: string;
  /** The owner of each partition in each generation. */
  readonly #owners = new Map<string, string>();
  /** The last generation of each member. */
  readonly #joined = new Map<string, number>();
  /** For each partition, the newest generation in which it was assigned. */
  readonly #givenIn: number[] = [];
  readonly #acknowledged: number[] = [];
  readonly #tried: number[] = [];
  /**
   * Commits with an unknown outcome. Until a later generation commits, they may still arrive and replace newer offsets.
   */
  #lost: { readonly generation: number; readonly partition: number; readonly offset: number }[] = [];

  constructor(group: string) {
    this.#group = group;
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    const checks = [this.#oneOwner, this.#staysCommitted, this.#rises, this.#staleRejected];
    return checks.map(({ name, compared }) => ({ name: `${name} (${this.#group})`, compared }));
  }

  assigned(member: string, generation: number, partitions: readonly number[]): void {
    for (const partition of partitions) {
      const key = `${generation}/${partition}`;
      const owner = this.#owners.get(key) ?? member;
      if (owner !== member)
        fail(this.#oneOwner.name, `${owner} and ${member} both own partition ${partition} in generation ${generation}`);
      this.#owners.set(key, owner);
      this.#givenIn[partition] = Math.max(this.#givenIn[partition] ?? 0, generation);
      this.#oneOwner.compared++;
    }
  }

  /** Records a member's generation, and throws if it has decreased. Even a change of coordinator must not lower it. */
  joined(member: string, generation: number): void {
    const previous = this.#joined.get(member) ?? -1;
    this.#rises.compared++;
    if (generation < previous)
      fail(this.#rises.name, `${member} was in generation ${previous} and then in ${generation}`);
    this.#joined.set(member, generation);
  }

  /** Records an attempted commit. Pass the result to `committed` if the commit succeeds. */
  commits(partition: number, offset: number): { readonly known: number } {
    this.#tried[partition] = Math.max(this.#tried[partition] ?? 0, offset);
    return { known: this.#givenIn[partition] ?? 0 };
  }

  committed(member: string, generation: number, partition: number, offset: number, { known }: { known: number }): void {
    this.#staleRejected.compared++;
    if (generation < known)
      fail(
        this.#staleRejected.name,
        `${member} committed in generation ${generation}, after partition ${partition} was assigned in ${known}`,
      );
    this.#acknowledged[partition] = Math.max(this.#acknowledged[partition] ?? 0, offset);
    this.#lost = this.#lost.filter((lost) => lost.partition !== partition || lost.generation >= generation);
  }

  outcomeUnknown(generation: number, partition: number, offset: number): void {
    this.#lost.push({ generation, partition, offset });
  }

  /** Returns the lowest offset that an OffsetFetch may return. Call it before sending the request. */
  floor(partition: number): number {
    const late = this.#lost.filter((lost) => lost.partition === partition).map(({ offset }) => offset);
    return minOf(late, this.#acknowledged[partition] ?? 0);
  }

  fetched(member: string, partition: number, offset: number, floor: number): void {
    this.#staysCommitted.compared++;
    const highest = this.#tried[partition] ?? 0;
    if (offset < floor || offset > highest)
      fail(
        this.#staysCommitted.name,
        `${member} fetched offset ${offset} for partition ${partition}; expected ${floor} to ${highest}`,
      );
  }
}
