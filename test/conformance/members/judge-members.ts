import type { MemberEvent } from './group-member.ts';

/** One member's time with a partition. */
interface Tenure {
  readonly member: number;
  readonly from: number;
  until: number;
  /** Those that had the partition when this one began, and had not lost their session. */
  readonly rivals: readonly Tenure[];
  /** What it has read. */
  first: number | undefined;
  next: number;
}

export interface Verdict {
  /** Empty when the group kept its promises. */
  readonly faults: readonly string[];
  readonly handled: number;
  readonly repeated: number;
  /** How often a partition went on to a new generation while a member that had lost its session still had it. */
  readonly takenFromSilent: number;
}

/**
 * Whether each record was handled, no partition had two owners with a session at a time, and nothing was repeated but by
 * another owner. `ends`: where each partition's log ends.
 */
export function judgeMembers(events: readonly MemberEvent[], ends: readonly number[]): Verdict {
  const faults: string[] = [];
  const tenures = ends.map((): Tenure[] => []);
  const current = (partition: number, member: number) =>
    tenures[partition]!.findLast((tenure) => tenure.member === member && tenure.until === Number.POSITIVE_INFINITY);
  const end = (partition: number, { member, at }: MemberEvent) => {
    const tenure = current(partition, member);
    if (tenure !== undefined) tenure.until = at;
  };
  const silent = new Set<number>();
  let takenFromSilent = 0;
  const begin = (partition: number, { member, at }: MemberEvent) => {
    const owners = tenures[partition]!.filter(({ until }) => until > at);
    const rivals = owners.filter((owner) => !silent.has(owner.member));
    takenFromSilent += owners.length - rivals.length;
    tenures[partition]!.push({ member, from: at, until: Number.POSITIVE_INFINITY, rivals, first: undefined, next: 0 });
  };
  for (const event of events.toSorted((a, b) => a.at - b.at)) {
    const { member } = event;
    if (event.type === 'gone') {
      for (const partition of tenures.keys()) end(partition, event);
    } else if (event.type === 'silent') {
      silent.add(member);
    } else if (event.type === 'heard') {
      silent.delete(member);
    } else if (event.type === 'read') {
      const { partition, first, last } = event;
      const tenure = current(partition, member);
      if (tenure === undefined) {
        faults.push(`member ${member} read partition ${partition} without having it`);
        continue;
      }
      if (tenure.first !== undefined && tenure.next !== first)
        faults.push(`member ${member} went from ${tenure.next} to ${first} in partition ${partition}`);
      tenure.first ??= first;
      tenure.next = last + 1;
    } else if (event.type === 'revoked') {
      for (const partition of event.partitions) end(partition, event);
    } else if (event.type === 'assigned') {
      for (const partition of event.partitions) if (current(partition, member) === undefined) begin(partition, event);
    }
  }
  let [handled, repeated] = [0, 0];
  for (const [partition, owners] of tenures.entries()) {
    for (const { member, from, rivals } of owners)
      for (const rival of rivals.filter(({ until }) => until > from))
        faults.push(
          `partition ${partition} had members ${rival.member} and ${member} at once, ${rival.until - from} ms`,
        );
    let next = 0;
    for (const { first, next: after } of owners) {
      if (first === undefined) continue;
      if (first > next) faults.push(`nobody handled ${next} to ${first - 1} of partition ${partition}`);
      repeated += Math.max(0, Math.min(next, after) - first);
      next = Math.max(next, after);
    }
    if (next < ends[partition]!) faults.push(`nobody handled the end of partition ${partition}, from ${next} on`);
    handled += next;
  }
  return { faults, handled, repeated, takenFromSilent };
}
