import { minOf } from '@moldau/core';
import { ViolationError } from '../checks/violation.ts';

/** A group as its members see it; judges what they are told. */
export class GroupHistory {
  readonly #oneOwner = { name: 'G1 one owner of a partition in each generation', compared: 0 };
  readonly #staysCommitted = { name: 'G2 committed offsets stay', compared: 0 };
  readonly #staleRefused = { name: 'G3 a former generation commits nothing', compared: 0 };
  readonly #rises = { name: 'G5 generations rise', compared: 0 };
  readonly #group: string;
  /** Owner of each partition, by generation. */
  readonly #owners = new Map<string, string>();
  /** The last generation of each member. */
  readonly #joined = new Map<string, number>();
  /** The newest generation in which any member was given the partition. */
  readonly #givenIn: number[] = [];
  readonly #acknowledged: number[] = [];
  readonly #tried: number[] = [];
  /** Commits without an answer: until another generation commits, they may yet arrive and replace later ones. */
  #lost: { readonly generation: number; readonly partition: number; readonly offset: number }[] = [];

  constructor(group: string) {
    this.#group = group;
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    const checks = [this.#oneOwner, this.#staysCommitted, this.#rises, this.#staleRefused];
    return checks.map(({ name, compared }) => ({ name: `${name} (${this.#group})`, compared }));
  }

  assigned(member: string, generation: number, partitions: readonly number[]): void {
    for (const partition of partitions) {
      const place = `${generation}/${partition}`;
      const owner = this.#owners.get(place) ?? member;
      if (owner !== member)
        fail(this.#oneOwner.name, `${owner} and ${member} have partition ${partition} in ${generation}`);
      this.#owners.set(place, owner);
      this.#givenIn[partition] = Math.max(this.#givenIn[partition] ?? 0, generation);
      this.#oneOwner.compared++;
    }
  }

  /** A group goes on counting, whoever coordinates it. */
  joined(member: string, generation: number): void {
    const former = this.#joined.get(member) ?? -1;
    this.#rises.compared++;
    if (generation < former) fail(this.#rises.name, `${member} was in ${former} and then in ${generation}`);
    this.#joined.set(member, generation);
  }

  /** What was known when the offset was sent; hand it back with the answer. */
  commits(partition: number, offset: number): { readonly known: number } {
    this.#tried[partition] = Math.max(this.#tried[partition] ?? 0, offset);
    return { known: this.#givenIn[partition] ?? 0 };
  }

  committed(member: string, generation: number, partition: number, offset: number, { known }: { known: number }): void {
    this.#staleRefused.compared++;
    if (generation < known)
      fail(this.#staleRefused.name, `${member} committed in ${generation}, when ${partition} had an owner in ${known}`);
    this.#acknowledged[partition] = Math.max(this.#acknowledged[partition] ?? 0, offset);
    this.#lost = this.#lost.filter((lost) => lost.partition !== partition || lost.generation >= generation);
  }

  unanswered(generation: number, partition: number, offset: number): void {
    this.#lost.push({ generation, partition, offset });
  }

  /** Ask before an offset is fetched: the answer must not be below. */
  floor(partition: number): number {
    const late = this.#lost.filter((lost) => lost.partition === partition).map(({ offset }) => offset);
    return minOf(late, this.#acknowledged[partition] ?? 0);
  }

  fetched(member: string, partition: number, offset: number, floor: number): void {
    this.#staysCommitted.compared++;
    const most = this.#tried[partition] ?? 0;
    if (offset < floor || offset > most)
      fail(
        this.#staysCommitted.name,
        `${member} was told ${offset} for partition ${partition}, where ${floor} to ${most} may be`,
      );
  }
}

function fail(check: string, what: string): never {
  throw new ViolationError({ check, what });
}
