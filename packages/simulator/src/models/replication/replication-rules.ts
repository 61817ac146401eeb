import { NO_LEADER, type NodeId } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { BrokerState, ControllerState, ReplicationState } from './replication-state.ts';
import type { ReplicaRecord } from './tiny-log.ts';

/**
 * Describes the invariant that a broker's last step violated. `acknowledged` has the values acknowledged in that step.
 */
export function brokenByBroker(
  before: ReplicationState,
  after: ReplicationState,
  { view }: BrokerState,
  acknowledged: readonly number[],
): string | undefined {
  const { committed, brokers } = after;
  if (view.broken !== undefined) return view.broken;
  const early = acknowledged.find((value) => !committed.some((record) => record.value === value));
  if (early !== undefined) return `P2 ${view.id} has acknowledged ${early} before it was committed`;
  for (const [at, record] of before.committed.slice(0, view.highWatermark).entries())
    if (!isSame(view.records[at], record))
      return `P3 ${view.id} exposes a different record at ${at} than was exposed before`;
  for (const { actor: other } of brokers) {
    if (other === undefined || other.view.id === view.id) continue;
    if (view.leads !== undefined && view.leads === other.view.leads)
      return `P6 ${view.id} and ${other.view.id} lead epoch ${view.leads}`;
    const at = view.records.findIndex((record, offset) => isForked(record, other.view.records[offset]));
    if (at >= 0) return `P4 ${view.id} and ${other.view.id} hold different records of one epoch at ${at}`;
  }
  return lacking(after);
}

/** P1, P11: every replica that may be elected durably stores every acknowledged record. */
function lacking({ committed, controller, brokers }: ReplicationState): string | undefined {
  const { partition, brokers: registered } = controller.view;
  if (partition === undefined || committed.length === 0) return undefined;
  for (const { id, actor } of brokers) {
    const isTrusted = partition.isr.includes(id) || (partition.elr.includes(id) && !partition.inDoubt.includes(id));
    if (!isTrusted || actor?.view.epoch !== registered.find((broker) => broker.id === id)?.epoch) continue;
    const { records, safe } = actor!.view;
    const lost = committed.findIndex((record, at) => at >= safe || !isSame(record, records[at]));
    if (lost >= 0) return `P11 ${id} may lead, and does not keep the acknowledged record at ${lost}`;
  }
  return undefined;
}

/** Describes the invariant that the controller's last step violated. */
export function brokenByController(before: ControllerState, { view }: ControllerState): string | undefined {
  if (view.broken !== undefined) return view.broken;
  const [previous, partition] = [before.view.partition, view.partition];
  if (partition === undefined || partition === previous) return undefined;
  const { isr, elr, inDoubt, leader } = partition;
  const fenced = isr.find((id) => view.brokers.find((broker) => broker.id === id)?.fenced);
  if (fenced !== undefined) return `P12 ${fenced} is in sync and fenced`;
  if (elr.some((id) => isr.includes(id))) return 'P12 a replica is in both the ISR and the ELR';
  if (leader !== NO_LEADER && !isr.includes(leader)) return `P12 ${leader} leads and is not in sync`;
  return previous === undefined
    ? undefined
    : doubtfulElection(
        previous,
        partition,
        elr.find((id) => !inDoubt.includes(id)),
      );
}

/** P14: a replica in doubt (after an unclean shutdown) is not elected while the ELR has one that is not in doubt. */
function doubtfulElection(
  previous: PartitionRegistration,
  { leader }: PartitionRegistration,
  trusted: NodeId | undefined,
): string | undefined {
  const isElected = leader !== NO_LEADER && leader !== previous.leader;
  return isElected && previous.inDoubt.includes(leader) && trusted !== undefined
    ? `P14 ${leader} was elected in doubt beside ${trusted}, which is not`
    : undefined;
}

function isSame(a: ReplicaRecord | undefined, b: ReplicaRecord | undefined): boolean {
  return a !== undefined && b !== undefined && a.epoch === b.epoch && a.value === b.value;
}

function isForked(a: ReplicaRecord, b: ReplicaRecord | undefined): boolean {
  return b !== undefined && a.epoch === b.epoch && a.value !== b.value;
}
