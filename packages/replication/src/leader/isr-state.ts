import type { BrokerEpoch, NodeId, PartitionEpoch } from '@moldau/core';

/**
 * In-sync replicas as a leader knows them (KIP-497). Only the controller changes the committed `isr`; while a proposal is
 * open the leader must be right whether or not it was accepted.
 */
export type IsrState = CommittedIsr | PendingExpand | PendingShrink;

interface KnownIsr {
  /** As the controller last told. Decides whether there are enough replicas to accept and acknowledge. */
  readonly isr: readonly NodeId[];
  /** Everyone who may be a member by now. The HighWatermark waits for all of them. */
  readonly maximalIsr: readonly NodeId[];
  /** Version of the partition that `isr` belongs to and that a proposal is made on. */
  readonly partitionEpoch: PartitionEpoch;
}

export interface CommittedIsr extends KnownIsr {
  readonly kind: 'committed';
}

interface PendingIsr extends KnownIsr {
  /** Attempts sent whose answer is not known: each of them may still be accepted. */
  readonly unanswered: number;
  /** Given up, but a lost attempt is about: the committed ISR is proposed until that one is known to be dead. */
  readonly withdrawn: boolean;
}

/** Members are to be added; they count as members already. */
export interface PendingExpand extends PendingIsr {
  readonly kind: 'pending-expand';
  readonly added: readonly IsrMember[];
}

/** Members are to be removed; they count until the controller agrees. */
export interface PendingShrink extends PendingIsr {
  readonly kind: 'pending-shrink';
  readonly removed: readonly NodeId[];
}

export interface IsrMember {
  readonly brokerId: NodeId;
  /** The incarnation that is meant. Another one may have lost what this one had. */
  readonly brokerEpoch: BrokerEpoch;
}

export function committedIsr(isr: readonly NodeId[], partitionEpoch: PartitionEpoch): CommittedIsr {
  return { kind: 'committed', isr, maximalIsr: isr, partitionEpoch };
}

/** `added` may be empty: the same members are proposed to say something else, as that a recovery is over (KIP-704). */
export function expandIsr({ isr, partitionEpoch }: CommittedIsr, added: readonly IsrMember[]): PendingExpand {
  const maximalIsr = [...isr, ...added.map(({ brokerId }) => brokerId)];
  return { kind: 'pending-expand', isr, maximalIsr, partitionEpoch, added, unanswered: 0, withdrawn: false };
}

export function shrinkIsr({ isr, partitionEpoch }: CommittedIsr, removed: readonly NodeId[]): PendingShrink {
  return { kind: 'pending-shrink', isr, maximalIsr: isr, partitionEpoch, removed, unanswered: 0, withdrawn: false };
}

/**
 * What to ask the controller for. Additions go with the incarnation they were judged by, however often they are proposed;
 * for the members there are `epochOf` tells the registered one, the only one that the controller keeps in an ISR.
 */
export function proposedIsr(state: PendingExpand | PendingShrink, epochOf: (id: NodeId) => BrokerEpoch): IsrMember[] {
  const { isr, withdrawn } = state;
  const kept = withdrawn || state.kind === 'pending-expand' ? isr : isr.filter((id) => !state.removed.includes(id));
  const members = kept.map((brokerId) => ({ brokerId, brokerEpoch: epochOf(brokerId) }));
  return withdrawn || state.kind === 'pending-shrink' ? members : [...members, ...state.added];
}

/** A proposal is on its way. If its answer never comes it stays counted. */
export function attempted<State extends PendingExpand | PendingShrink>(state: State): State {
  return { ...state, unanswered: state.unanswered + 1 };
}

/**
 * One attempt was refused for good. If it was the only one, nothing came of the proposal. Another one, unanswered, may
 * have been accepted or may yet be: additions stay in the maximal ISR, and the committed ISR is proposed again, which
 * either raises the partition epoch and so kills the lost attempt, or fails because that attempt won (P10).
 */
export function refused(state: PendingExpand | PendingShrink): IsrState {
  if (state.unanswered <= 1) return committedIsr(state.isr, state.partitionEpoch);
  return { ...state, unanswered: state.unanswered - 1, withdrawn: true };
}

/** The controller's word, from an answer or an image. An older one changes nothing. */
export function learned(state: IsrState, isr: readonly NodeId[], partitionEpoch: PartitionEpoch): IsrState {
  return partitionEpoch > state.partitionEpoch ? committedIsr(isr, partitionEpoch) : state;
}
