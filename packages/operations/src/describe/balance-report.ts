import type { BalancerDescription, BalancerMove, EndedBalancerMove, RunningBalancerMove } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { brokerList, reasonOf, waitSentence } from '@moldau/placement';
import type { BalanceReport } from '../shapes/balance.ts';
import { formatByteSize } from '../text/byte-size.ts';
import { formatDuration } from '../text/duration.ts';

/** Adds the sentences that `moldau balance`, `moldau doctor` and the console print. */
export function balanceReport(description: BalancerDescription): BalanceReport {
  const { mode, bytesLeft, blockedPartitions, pinnedPartitions } = description;
  return {
    mode,
    summary: summaryOf(description),
    bytesLeft,
    blockedPartitions,
    pinnedPartitions,
    moves: description.moves.map((move) => ({ ...move, sentence: moveSentence(move) })),
    waits: description.waits.map((wait) => ({ ...wait, sentence: waitSentence(wait, formatDuration) })),
    endedMoves: description.endedMoves.map((move) => ({ ...move, sentence: endedSentence(move) })),
  };
}

function summaryOf({ mode, isPlanned, moves, waits, bytesLeft }: BalancerDescription): string {
  if (mode === 'inactive')
    return 'the balancer is inactive: in a new cluster it starts once all founders have run; to start it in an upgraded cluster, run: moldau configs alter broker --set balancer.mode=heal';
  if (!isPlanned) return `balancer.mode=${mode}: the controller is making its first plan`;
  if (moves.length + waits.length === 0) return `balancer.mode=${mode}: nothing to move`;
  const waiting = waits.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
  return `balancer.mode=${mode}: ${moves.length} moving, ${waiting} waiting, ${formatByteSize(bytesLeft)} to copy`;
}

function moveSentence(move: RunningBalancerMove): string {
  const left = move.bytesLeft < 0 ? '' : `; ${formatByteSize(move.bytesLeft)} to copy`;
  const reason = move.isReasonPast
    ? `${reasonOf(move.reason, move.removing, 'was')} when the move began`
    : reasonOf(move.reason, move.removing);
  return `${partitionName(move)} ${move.removing.length > 0 ? 'moves' : 'is copied'} ${routeOf(move)}: ${reason}${left}`;
}

function endedSentence(move: EndedBalancerMove): string {
  const verb = move.removing.length > 0 ? 'moved' : 'was copied';
  const ago = `${formatDuration(move.endedMsAgo)} ago`;
  const reason = reasonOf(move.reason, move.removing, 'was');
  return move.isComplete
    ? `${partitionName(move)} ${verb} ${routeOf(move)} ${ago}: ${reason}`
    : `the move of ${partitionName(move)} ${routeOf(move)} was canceled or replaced ${ago}`;
}

function routeOf({ adding, removing }: BalancerMove): string {
  const from = removing.length > 0 ? [`from ${brokerList(removing)}`] : [];
  return [...from, ...(adding.length > 0 ? [`to ${brokerList(adding)}`] : [])].join(' ');
}
