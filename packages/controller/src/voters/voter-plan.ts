import type { Member } from './quorum-members.ts';

/** The wanted number of voters. */
export interface QuorumSize {
  /** The effective `controller.quorum.size`. */
  readonly size: number;
  /** The number of founders. If it is even, the quorum may keep that many voters. */
  readonly firstVoters: number;
}

export type VoterStep =
  | { readonly type: 'add' | 'remove'; readonly member: Member; readonly reason: string }
  | { readonly type: 'wait'; readonly reason: string };

/**
 * Chooses the next change of the voter set, or returns undefined if the set is as wanted. A live voter is replaced by
 * an addition and then a removal, and a dead one in the opposite order, so that no step lowers the number of failures
 * that the quorum tolerates. Raft checks each step again (R17, R21).
 */
export function nextVoterStep(members: readonly Member[], wanted: QuorumSize): VoterStep | undefined {
  const voters = members.filter(({ isVoter }) => isVoter);
  const staying = voters.filter(({ exclusion }) => exclusion === undefined);
  const leaving = voters.filter(({ exclusion }) => exclusion !== undefined);
  const eligible = members.filter(isEligibleStandby);
  // A voter set holds each id once, so a node with a new directory waits until its old key is removed.
  const standbys = eligible.filter((standby) => !voters.some(({ id }) => id === standby.id));
  const ready = standbys.filter(isReady);
  const targetWith = (more: readonly Member[]) => targetSize(staying, new Set(more.map(({ id }) => id)).size, wanted);

  const gone = leaving.find(({ isFetching }) => !isFetching);
  if (gone !== undefined) return { type: 'remove', member: gone, reason: gone.exclusion! };
  const requested = ready.find(({ isRequested }) => isRequested);
  if (requested !== undefined && staying.length < wanted.size)
    return { type: 'add', member: requested, reason: 'AddRaftVoter named it' };
  if (staying.length < targetWith(ready))
    return { type: 'add', member: bestStandby(ready, staying), reason: `${targetWith(ready)} voters are wanted` };

  // Additions come first, so that one standby justifies the removal of only one lost voter.
  const hasSuccessor = ({ id }: Member) => eligible.some((standby) => standby.id === id && isReady(standby));
  const lost = staying.filter(({ isLost }) => isLost);
  const replaced = lost.find(hasSuccessor) ?? (ready.length > 0 ? lost[0] : undefined);
  if (replaced !== undefined) return { type: 'remove', member: replaced, reason: 'it is lost, and a standby is ready' };

  const coming = standbys.filter((standby) => standby.isFetching || (!standby.isLost && isDecommission(leaving)));
  const areNeeded = staying.length < targetWith(coming);
  const awaited = coming.find((standby) => !isReady(standby) && (standby.isRequested || areNeeded));
  if (awaited !== undefined && staying.length < wanted.size) return { type: 'wait', reason: notReadyReason(awaited) };
  if (leaving.length > 0) return removeLeaving(voters, leaving);
  if (staying.length > targetSize(staying, wanted.size, wanted))
    return { type: 'remove', member: surplusVoter(staying), reason: `controller.quorum.size is ${wanted.size}` };
  return undefined;
}

function isEligibleStandby({ isVoter, exclusion, announcement, isRequested, joinsAutomatically }: Member): boolean {
  return !isVoter && exclusion === undefined && announcement !== undefined && (isRequested || joinsAutomatically);
}

/** Whether a standby may be promoted now (R21). */
function isReady({ isCaughtUp, isReachable, isInMaintenance }: Member): boolean {
  return isCaughtUp && isReachable && !isInMaintenance;
}

/** A decommission can wait for a standby that is restarting. The caller of RemoveRaftVoter cannot. */
function isDecommission(leaving: readonly Member[]): boolean {
  return leaving.some(({ exclusion }) => exclusion === 'it is decommissioned');
}

function notReadyReason({ id, isFetching, isCaughtUp, isInMaintenance, announcement }: Member): string {
  if (isInMaintenance) return `standby ${id} is in maintenance`;
  if (!isFetching) return `standby ${id} does not fetch the metadata log; start it, or decommission it`;
  if (!isCaughtUp) return `standby ${id} has not caught up with the metadata log`;
  return `standby ${id} has not responded at ${announcement?.address}; check its advertised peer address`;
}

/**
 * An even number of voters tolerates no more failures than the odd number below it, so the quorum has one only if an
 * operator chose it, with a static list or with AddRaftVoter.
 */
function targetSize(staying: readonly Member[], standbys: number, { size, firstVoters }: QuorumSize): number {
  const count = Math.min(size, staying.length + standbys);
  const isChosen = count === firstVoters || (count === size && staying.some(({ isRequested }) => isRequested));
  return count % 2 === 1 || isChosen ? count : Math.max(0, count - 1);
}

function removeLeaving(voters: readonly Member[], leaving: readonly Member[]): VoterStep {
  const member = leaving.find(({ isLeader }) => !isLeader) ?? leaving[0]!;
  if (voters.length > 1) return { type: 'remove', member, reason: member.exclusion! };
  const reason = `node ${member.id} stays although ${member.exclusion}, because it is the last voter; start another node with the controller role`;
  return { type: 'wait', reason };
}

function bestStandby(ready: readonly Member[], voters: readonly Member[]): Member {
  return lowest(ready, (standby) => [inSameRack(standby, voters), standby.id]);
}

function surplusVoter(voters: readonly Member[]): Member {
  return lowest(voters, (voter) => [
    Number(voter.isFetching),
    Number(!voter.isInMaintenance),
    Number(voter.isRequested),
    -inSameRack(voter, voters),
    Number(voter.isLeader),
    -voter.id,
  ]);
}

function inSameRack({ id, rack }: Member, voters: readonly Member[]): number {
  return voters.filter((voter) => voter.id !== id && rack !== undefined && voter.rack === rack).length;
}

/** The member with the lowest rank. Ranks are compared element by element. */
function lowest(members: readonly Member[], rank: (member: Member) => readonly number[]): Member {
  const compare = (a: readonly number[], b: readonly number[]) => a.map((value, i) => value - b[i]!).find(Boolean) ?? 0;
  return members.toSorted((a, b) => compare(rank(a), rank(b)))[0]!;
}
