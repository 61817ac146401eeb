import type { BrokerEpoch, NodeId, PartitionEpoch } from '@moldau/core';

/**
 * The ISR as the leader knows it (KIP-497). Only the controller changes the committed `isr`. While a proposal is
 * pending, the leader must be correct whether or not it was accepted.
 */
export type IsrState = CommittedIsr | Pending;
type Pending = PendingExpand | PendingShrink | PendingHandover;

interface KnownIsr {
  /** The ISR that the controller has committed. It is compared with `min.insync.replicas`. */
  readonly isr: readonly NodeId[];
  /** Every replica that may be in the ISR by now. The high watermark waits for all of them. */
  readonly maximalIsr: readonly NodeId[];
  /** The partition epoch of `isr`, on which proposals are based. */
  readonly partitionEpoch: PartitionEpoch;
}

export interface CommittedIsr extends KnownIsr {
  readonly kind: 'committed';
}

interface PendingIsr extends KnownIsr {
  /** The number of attempts without a response. The controller may still accept any of them. */
  readonly unconfirmed: number;
  /**
   * An attempt was rejected while an earlier one got no response. The unchanged ISR is now proposed instead, which
   * bumps the partition epoch, so that the earlier attempt can no longer succeed.
   */
  readonly withdrawn: boolean;
}

/** A pending expansion. The new replicas are already in the maximal ISR. */
export interface PendingExpand extends PendingIsr {
  readonly kind: 'pending-expand';
  readonly added: readonly IsrMember[];
}

/** A pending shrink. The replicas stay in the maximal ISR until the controller accepts it. */
export interface PendingShrink extends PendingIsr {
  readonly kind: 'pending-shrink';
  readonly removed: readonly NodeId[];
}

/** A pending leader change, which keeps the ISR (P29). */
export interface PendingHandover extends PendingIsr {
  readonly kind: 'pending-handover';
  readonly successor: IsrMember;
}

export interface IsrMember {
  readonly brokerId: NodeId;
  /** The broker epoch in which the replica was in sync. After a restart the broker may have lost records. */
  readonly brokerEpoch: BrokerEpoch;
}

export function committedIsr(isr: readonly NodeId[], partitionEpoch: PartitionEpoch): CommittedIsr {
  return { kind: 'committed', isr, maximalIsr: isr, partitionEpoch };
}

/** Starts an expansion. `added` is empty when the leader only reports that its recovery is complete (KIP-704). */
export function expandIsr({ isr, partitionEpoch }: CommittedIsr, added: readonly IsrMember[]): PendingExpand {
  const maximalIsr = [...isr, ...added.map(({ brokerId }) => brokerId)];
  return { kind: 'pending-expand', isr, maximalIsr, partitionEpoch, added, unconfirmed: 0, withdrawn: false };
}

export function shrinkIsr({ isr, partitionEpoch }: CommittedIsr, removed: readonly NodeId[]): PendingShrink {
  return { kind: 'pending-shrink', isr, maximalIsr: isr, partitionEpoch, removed, unconfirmed: 0, withdrawn: false };
}

export function handOver({ isr, partitionEpoch }: CommittedIsr, successor: IsrMember): PendingHandover {
  return {
    kind: 'pending-handover',
    isr,
    maximalIsr: isr,
    partitionEpoch,
    successor,
    unconfirmed: 0,
    withdrawn: false,
  };
}

/**
 * The ISR to send to the controller. An added replica keeps the broker epoch in which it caught up, even on retries.
 * Existing members get their registered epoch from `epochOf`, because the controller removes a broker from the ISR when
 * it registers again.
 */
export function proposedIsr(state: Pending, epochOf: (id: NodeId) => BrokerEpoch): IsrMember[] {
  const { isr, withdrawn } = state;
  const kept = withdrawn || state.kind !== 'pending-shrink' ? isr : isr.filter((id) => !state.removed.includes(id));
  const members = kept.map((brokerId) => ({ brokerId, brokerEpoch: epochOf(brokerId) }));
  return withdrawn || state.kind !== 'pending-expand' ? members : [...members, ...state.added];
}

/** Counts an attempt as sent. It stays counted if no response arrives. */
export function attempted<State extends Pending>(state: State): State {
  return { ...state, unconfirmed: state.unconfirmed + 1 };
}

/**
 * The state after the controller has rejected an attempt. If it was the only one, the proposal is dropped. An attempt
 * without a response may have been accepted, or may still be. Added replicas then stay in the maximal ISR, and the
 * committed ISR is proposed again. That either bumps the partition epoch, which fences the lost attempt, or fails
 * because the lost attempt succeeded (P10).
 */
export function rejected(state: Pending): IsrState {
  if (state.unconfirmed <= 1) return committedIsr(state.isr, state.partitionEpoch);
  return { ...state, unconfirmed: state.unconfirmed - 1, withdrawn: true };
}

/** Adopts an ISR from a controller response or from the metadata image, unless it is outdated. */
export function learned(state: IsrState, isr: readonly NodeId[], partitionEpoch: PartitionEpoch): IsrState {
  return partitionEpoch > state.partitionEpoch ? committedIsr(isr, partitionEpoch) : state;
}
