import { NO_LEADER, type NodeId } from '@moldau/core';
import type { PartitionChange, PartitionRegistration } from '@moldau/metadata';
import type { Assignment } from './reassignment.ts';

/** How a leader is chosen. `regular` keeps a leader that can go on. */
export type Election =
  /** From the ISR, then from eligible replicas free of doubt, in assignment order. */
  | { readonly kind: 'regular' }
  /** Back to the first replica, if it is in sync. */
  | { readonly kind: 'preferred' }
  /** To anybody in sync but this one, whose disk hangs; it goes on when there is nobody. */
  | { readonly kind: 'relief'; readonly of: NodeId }
  /** All seat holders are in doubt and this one has the longest flushed log (P14). */
  | { readonly kind: 'longest-log'; readonly leader: NodeId }
  /** Any replica that is available, at the price of acknowledged records. */
  | { readonly kind: 'unclean' };

/** What shall change, beyond what follows from who is available. */
export interface PartitionWish {
  /** As the leader proposes. */
  readonly isr?: readonly NodeId[];
  /** Other replicas. Who is not among them has no seat. */
  readonly assignment?: Assignment;
  /** Its copy is gone: no seat left. */
  readonly lost?: NodeId;
  /** Came back from an unclean stop: keeps its seat, in doubt. */
  readonly doubtful?: NodeId;
  readonly election?: Election;
  /** An uncleanly elected leader has settled. */
  readonly recovered?: boolean;
  /** An orderly stop: its seat holders come back, so nothing is given up now. */
  readonly planned?: boolean;
}

export interface PartitionRules {
  /** Effective min.insync.replicas. */
  readonly minIsr: number;
  /** Unfenced and not shutting down, as it will be after this decision. */
  available(id: NodeId): boolean;
}

/**
 * The hardest decision, in one pure function: how a partition's ISR, eligible replicas and leader change when brokers
 * come, go or propose. Undefined when nothing changes.
 *
 * A seat holder is a member of ISR or ELR: it has every record below the HighWatermark, unless it is in doubt. Seats
 * outside the ISR exist only while the ISR is below its minimum, for only then the HighWatermark stands still (KIP-966).
 */
export function partitionChange(
  partition: PartitionRegistration,
  wish: PartitionWish,
  rules: PartitionRules,
): PartitionChange | undefined {
  const { replicas, adding, removing } = wish.assignment ?? partition;
  const isReplica = (id: NodeId) => replicas.includes(id);
  const proposed = (wish.isr ?? partition.isr).filter((id) => isReplica(id) && rules.available(id));
  const seats = union(partition.isr, partition.elr).filter((id) => isReplica(id) && id !== wish.lost);
  const doubts = wish.doubtful === undefined ? partition.inDoubt : union(partition.inDoubt, [wish.doubtful]);
  const sure = seats.filter((id) => !doubts.includes(id));
  const election = wish.election ?? { kind: 'regular' };
  const { leader, isr, unclean } = elect(
    { ...partition, replicas },
    { inSync: proposed, sure, seats },
    election,
    rules,
  );

  const waits = isr.length < rules.minIsr && !unclean;
  const elr = waits ? seats.filter((id) => !isr.includes(id)) : [];
  const lost = wish.lost !== undefined && union(partition.isr, partition.elr).includes(wish.lost) ? [wish.lost] : [];
  const gone = union(partition.lastKnownElr, lost).filter(
    (id) => isReplica(id) && !isr.includes(id) && !elr.includes(id),
  );
  const settled = wish.recovered ? 'recovered' : partition.leaderRecoveryState;
  const change = difference(partition, {
    replicas,
    adding,
    removing,
    isr,
    elr,
    lastKnownElr: waits ? gone : [],
    inDoubt: elr.filter((id) => doubts.includes(id)),
    leader,
    leaderRecoveryState: unclean ? 'recovering' : settled,
  });
  // A leader forgets what it knew of its followers with its epoch: a replica that comes back later comes back empty.
  return partition.replicas.every(isReplica) ? change : { ...change, leader };
}

interface Elected {
  readonly leader: NodeId;
  readonly isr: readonly NodeId[];
  readonly unclean?: boolean;
}

interface Candidates {
  readonly inSync: readonly NodeId[];
  /** Seat holders free of doubt. */
  readonly sure: readonly NodeId[];
  readonly seats: readonly NodeId[];
}

function elect(
  { leader, replicas, lastKnownElr }: PartitionRegistration,
  { inSync: isr, sure, seats }: Candidates,
  election: Election,
  rules: PartitionRules,
): Elected {
  const inSync = replicas.filter((id) => isr.includes(id));
  if (inSync.length > 0) return { leader: leaderInSync(leader, replicas, inSync, election), isr };
  const ready = replicas.filter(rules.available);
  const eligible = ready.find((id) => sure.includes(id));
  if (eligible !== undefined) return { leader: eligible, isr: [eligible] };
  if (election.kind === 'longest-log') return { leader: election.leader, isr: [election.leader] };
  if (election.kind !== 'unclean' || ready.length === 0) return { leader: NO_LEADER, isr: [] };
  const least = ready.find((id) => seats.includes(id)) ?? ready.find((id) => !lastKnownElr.includes(id)) ?? ready[0]!;
  return { leader: least, isr: [least], unclean: true };
}

function leaderInSync(
  leader: NodeId,
  replicas: readonly NodeId[],
  inSync: readonly NodeId[],
  election: Election,
): NodeId {
  const preferred = replicas[0]!;
  if (election.kind === 'preferred' && inSync.includes(preferred)) return preferred;
  if (election.kind === 'relief' && leader === election.of) return inSync.find((id) => id !== leader) ?? leader;
  return inSync.includes(leader) ? leader : inSync[0]!;
}

/** Only what differs: naming the leader begins a leader epoch, so an unchanged one must not be named. */
function difference(partition: PartitionRegistration, wanted: Required<PartitionChange>): PartitionChange | undefined {
  let change: PartitionChange | undefined;
  for (const name of changeable) {
    const [value, present] = [wanted[name], partition[name]];
    const same = typeof value === 'object' ? isSame(name, value, present as readonly NodeId[]) : value === present;
    if (!same) change = { ...change, [name]: value };
  }
  return change;
}

const changeable = [
  'replicas',
  'adding',
  'removing',
  'isr',
  'elr',
  'lastKnownElr',
  'inDoubt',
  'leader',
  'leaderRecoveryState',
] as const satisfies readonly (keyof PartitionChange)[];

/** Order matters in an assignment only: the first replica is preferred. */
function isSame(name: keyof PartitionChange, a: readonly NodeId[], b: readonly NodeId[]): boolean {
  if (a === b) return true;
  if (a.length !== b.length) return false;
  return name === 'replicas' ? a.every((id, i) => id === b[i]) : a.every((id) => b.includes(id));
}

function union(a: readonly NodeId[], b: readonly NodeId[]): NodeId[] {
  return [...new Set([...a, ...b])];
}
