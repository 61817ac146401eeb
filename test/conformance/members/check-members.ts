import type { MemberEvent } from './group-member.ts';

/** A period in which one member owned a partition. */
interface Ownership {
  readonly member: number;
  readonly from: number;
  until: number;
  /** The members with a live session that still owned the partition when this period began. */
  readonly otherOwners: readonly Ownership[];
  /** The member processed the offsets from `first` up to, but not including, `next`. */
  first: number | undefined;
  next: number;
}

export interface MemberReport {
  /** Empty if the group kept its guarantees. */
  readonly faults: readonly string[];
  readonly handled: number;
  readonly repeated: number;
  /** How often a partition was reassigned while a member with an expired session still owned it. */
  readonly takenFromSilent: number;
}

/**
 * Checks that each record was processed, that no partition had two owners with live sessions at once, and that only a
 * new owner repeated records. `ends` contains the log end offset of each partition.
 */
export function checkMembers(events: readonly MemberEvent[], ends: readonly number[]): MemberReport {
  const faults: string[] = [];
  const ownerships = ends.map((): Ownership[] => []);
  const current = (partition: number, member: number) =>
    ownerships[partition]!.findLast(
      (ownership) => ownership.member === member && ownership.until === Number.POSITIVE_INFINITY,
    );
  const end = (partition: number, { member, at }: MemberEvent) => {
    const ownership = current(partition, member);
    if (ownership !== undefined) ownership.until = at;
  };
  const silent = new Set<number>();
  let takenFromSilent = 0;
  const begin = (partition: number, { member, at }: MemberEvent) => {
    const owners = ownerships[partition]!.filter(({ until }) => until > at);
    const otherOwners = owners.filter((owner) => !silent.has(owner.member));
    takenFromSilent += owners.length - otherOwners.length;
    ownerships[partition]!.push({
      member,
      from: at,
      until: Number.POSITIVE_INFINITY,
      otherOwners,
      first: undefined,
      next: 0,
    });
  };
  for (const event of events.toSorted((a, b) => a.at - b.at)) {
    const { member } = event;
    if (event.type === 'gone') {
      for (const partition of ownerships.keys()) end(partition, event);
    } else if (event.type === 'silent') {
      silent.add(member);
    } else if (event.type === 'heard') {
      silent.delete(member);
    } else if (event.type === 'read') {
      const { partition, first, last } = event;
      const ownership = current(partition, member);
      if (ownership === undefined) {
        faults.push(`member ${member} read partition ${partition} without owning it`);
        continue;
      }
      if (ownership.first !== undefined && ownership.next !== first)
        faults.push(`member ${member} went from ${ownership.next} to ${first} in partition ${partition}`);
      ownership.first ??= first;
      ownership.next = last + 1;
    } else if (event.type === 'revoked') {
      for (const partition of event.partitions) end(partition, event);
    } else if (event.type === 'assigned') {
      for (const partition of event.partitions) if (current(partition, member) === undefined) begin(partition, event);
    }
  }
  let [handled, repeated] = [0, 0];
  for (const [partition, owners] of ownerships.entries()) {
    for (const { member, from, otherOwners } of owners)
      for (const other of otherOwners.filter(({ until }) => until > from))
        faults.push(
          `partition ${partition} had members ${other.member} and ${member} at once, ${other.until - from} ms`,
        );
    let next = 0;
    for (const { first, next: after } of owners) {
      if (first === undefined) continue;
      if (first > next) faults.push(`no member processed ${next} to ${first - 1} of partition ${partition}`);
      repeated += Math.max(0, Math.min(next, after) - first);
      next = Math.max(next, after);
    }
    if (next < ends[partition]!) faults.push(`no member processed the end of partition ${partition}, from ${next} on`);
    handled += next;
  }
  return { faults, handled, repeated, takenFromSilent };
}
