import { NO_LEADER, type NodeId } from '@moldau/core';
import type { PartitionChange, PartitionRegistration } from '@moldau/metadata';
import { type Assignment, isReassigning } from './reassignment.ts';

/** How a leader is chosen. `regular` keeps the current leader while it is in sync and available. */
export type Election =
  /** Elects from the ISR, then from ELR members that did not shut down uncleanly, in assignment order. */
  | { readonly kind: 'regular' }
  /** Moves leadership from this broker, whose disk is stalled, to another ISR member if there is one. */
  | { readonly kind: 'relief'; readonly of: NodeId }
  /** Elects this replica: all ELR members are in doubt, and it has the longest flushed log (P14). */
  | { readonly kind: 'longest-log'; readonly leader: NodeId }
  /** Moves leadership to this replica if it is in sync. */
  | { readonly kind: 'handover'; readonly to: NodeId }
  /**
   * Elects an available replica outside the ISR: `longest`, if the log ends are known. Acknowledged records may be lost.
   */
  | { readonly kind: 'unclean'; readonly longest?: NodeId };

/** The requested changes to a partition, besides those that follow from broker availability. */
export interface PartitionUpdate {
  /** The ISR that the leader proposes. */
  readonly isr?: readonly NodeId[];
  /** A new assignment. Brokers outside it leave the ISR and ELR. */
  readonly assignment?: Assignment;
  readonly pinned?: boolean;
  /** This broker has lost its replica and is no longer eligible. */
  readonly lost?: NodeId;
  /** This broker restarted after an unclean shutdown. It stays eligible but is marked in doubt. */
  readonly doubtful?: NodeId;
  /** The log directory of this broker's replica has failed. The replica stays eligible, in doubt, but cannot lead. */
  readonly offline?: NodeId;
  /** This broker's replica is no longer offline: its disk has returned, or the broker may create it again. */
  readonly online?: NodeId;
  readonly election?: Election;
  /** The leader has finished recovering from an unclean election. */
  readonly recovered?: boolean;
  /**
   * The cause is a controlled shutdown. The replica is expected back, so no `longest-log` or `unclean` election is
   * held.
   */
  readonly planned?: boolean;
  /** This broker leaves the ISR, even if it is a leader that has not handed over yet. */
  readonly withdrawn?: NodeId;
}

export interface PartitionRules {
  /** The effective `min.insync.replicas`. */
  readonly minIsr: number;
  /** Whether the broker will be unfenced and not shutting down after this decision. */
  available(id: NodeId): boolean;
  /** Whether the broker is elected only if no other replica can be. By default, none is. */
  readonly avoidsLeadership?: (id: NodeId) => boolean;
}

/**
 * Computes a partition's new ISR, eligible leader replicas (ELR) and leader after a broker change or an ISR proposal.
 * Returns undefined when nothing changes.
 *
 * Every member of the ISR or ELR has all records below the high watermark, unless it is in doubt (it shut down
 * uncleanly). The ELR is non-empty only while the ISR is below its minimum, because only then is the high watermark
 * unable to advance (KIP-966).
 */
export function partitionChange(
  partition: PartitionRegistration,
  update: PartitionUpdate,
  brokerRules: PartitionRules,
): PartitionChange | undefined {
  const assignment = update.assignment ?? partition;
  const { replicas, adding, removing, moveReason = 'none' } = assignment;
  const isReplica = (id: NodeId) => replicas.includes(id);
  const offline = offlineAfter(partition, update);
  const rules = { ...brokerRules, available: withoutOffline({ offline }, brokerRules.available) };
  const proposed = (update.isr ?? partition.isr).filter((id) => isReplica(id) && rules.available(id));
  const members = union(partition.isr, partition.elr).filter((id) => isReplica(id) && id !== update.lost);
  const doubtful = update.doubtful ?? update.offline;
  const inDoubtIds = doubtful === undefined ? partition.inDoubt : union(partition.inDoubt, [doubtful]);
  const trusted = members.filter((id) => !inDoubtIds.includes(id));
  const election = update.election ?? { kind: 'regular' };
  const { leader, isr, unclean } = elect(
    { ...partition, replicas, adding },
    { inSync: proposed, trusted, members },
    election,
    rules,
  );

  const keepsElr = isr.length < rules.minIsr && !unclean;
  const elr = keepsElr ? members.filter((id) => !isr.includes(id)) : [];
  const lost =
    update.lost !== undefined && union(partition.isr, partition.elr).includes(update.lost) ? [update.lost] : [];
  const gone = union(partition.lastKnownElr, lost).filter(
    (id) => isReplica(id) && !isr.includes(id) && !elr.includes(id),
  );
  const recoveryState = update.recovered ? 'recovered' : partition.leaderRecoveryState;
  const change = difference(partition, {
    replicas,
    adding,
    removing,
    pinned: update.pinned ?? partition.pinned,
    moveReason: isReassigning(assignment) ? moveReason : 'none',
    isr,
    elr,
    lastKnownElr: keepsElr ? gone : [],
    inDoubt: elr.filter((id) => inDoubtIds.includes(id)),
    offline,
    leader,
    leaderRecoveryState: unclean ? 'recovering' : recoveryState,
  });
  // Removing a replica bumps the leader epoch, so that the leader forgets that follower's progress. If the replica is
  // added again later, it starts empty. So may a replica that was offline.
  const isBack = update.online !== undefined && partition.offline.includes(update.online);
  return partition.replicas.every(isReplica) && !isBack ? change : { ...change, leader };
}

function offlineAfter(partition: PartitionRegistration, update: PartitionUpdate): readonly NodeId[] {
  const offline = update.offline === undefined ? partition.offline : union(partition.offline, [update.offline]);
  const { replicas } = update.assignment ?? partition;
  return offline.length === 0 ? offline : offline.filter((id) => id !== update.online && replicas.includes(id));
}

/** Narrows the availability of brokers to that of their replicas of one partition (O11). */
export function withoutOffline(
  { offline }: Pick<PartitionRegistration, 'offline'>,
  available: PartitionRules['available'],
): PartitionRules['available'] {
  return offline.length === 0 ? available : (id) => available(id) && !offline.includes(id);
}

interface Elected {
  readonly leader: NodeId;
  readonly isr: readonly NodeId[];
  readonly unclean?: boolean;
}

interface Candidates {
  readonly inSync: readonly NodeId[];
  /** The ISR and ELR members that are not in doubt. */
  readonly trusted: readonly NodeId[];
  readonly members: readonly NodeId[];
}

function elect(
  { leader, replicas, adding, lastKnownElr }: PartitionRegistration,
  { inSync: isr, trusted, members }: Candidates,
  election: Election,
  rules: PartitionRules,
): Elected {
  const ranked = inElectionOrder(replicas, rules);
  const inSync = ranked.filter((id) => isr.includes(id));
  if (inSync.length > 0) return { leader: leaderInSync(leader, inSync, election), isr };
  const ready = ranked.filter(rules.available);
  const eligible = ready.find((id) => trusted.includes(id));
  if (eligible !== undefined) return { leader: eligible, isr: [eligible] };
  if (election.kind === 'longest-log') return { leader: election.leader, isr: [election.leader] };
  if (election.kind !== 'unclean' || ready.length === 0) return { leader: NO_LEADER, isr: [] };
  // A replica that a reassignment is adding may be empty, and it precedes the original ones in the assignment.
  const intact = ready.filter((id) => !lastKnownElr.includes(id));
  const fallback =
    election.longest ??
    ready.find((id) => members.includes(id)) ??
    intact.find((id) => !adding.includes(id)) ??
    intact[0] ??
    ready[0]!;
  return { leader: fallback, isr: [fallback], unclean: true };
}

export function inElectionOrder(
  replicas: readonly NodeId[],
  { avoidsLeadership }: Pick<PartitionRules, 'avoidsLeadership'>,
): readonly NodeId[] {
  if (avoidsLeadership === undefined || !replicas.some(avoidsLeadership)) return replicas;
  return [...replicas.filter((id) => !avoidsLeadership(id)), ...replicas.filter(avoidsLeadership)];
}

function leaderInSync(leader: NodeId, inSync: readonly NodeId[], election: Election): NodeId {
  if (election.kind === 'handover' && inSync.includes(election.to)) return election.to;
  if (election.kind === 'relief' && leader === election.of) return inSync.find((id) => id !== leader) ?? leader;
  return inSync.includes(leader) ? leader : inSync[0]!;
}

/**
 * Returns only the fields that differ. An unchanged leader is omitted, because naming it would bump the leader epoch.
 */
function difference(
  partition: PartitionRegistration,
  wanted: Required<Omit<PartitionChange, 'mirror'>>,
): PartitionChange | undefined {
  let change: PartitionChange | undefined;
  for (const name of changeable) {
    const [value, current] = [wanted[name], partition[name]];
    const same = typeof value === 'object' ? isSame(name, value, current as readonly NodeId[]) : value === current;
    if (!same) change = { ...change, [name]: value };
  }
  return change;
}

const changeable = [
  'replicas',
  'adding',
  'removing',
  'pinned',
  'moveReason',
  'isr',
  'elr',
  'lastKnownElr',
  'inDoubt',
  'offline',
  'leader',
  'leaderRecoveryState',
] as const satisfies readonly (keyof PartitionChange)[];

/** Order matters only in `replicas`, whose first entry is the preferred leader. */
function isSame(name: keyof PartitionChange, a: readonly NodeId[], b: readonly NodeId[]): boolean {
  if (a === b) return true;
  if (a.length !== b.length) return false;
  return name === 'replicas' ? a.every((id, i) => id === b[i]) : a.every((id) => b.includes(id));
}

function union(a: readonly NodeId[], b: readonly NodeId[]): NodeId[] {
  return [...new Set([...a, ...b])];
}
