import type { Voter } from '@moldau/raft';
import type { RaftNodeState, RaftState } from './raft-state.ts';
import type { RaftView } from './raft-view.ts';
import { isSameRecord, type RaftRecord, recordedVoters } from './tiny-raft-log.ts';

/** Describes the invariant that a node's last step violated, if any. */
export function brokenRaftRule(before: RaftState, after: RaftState, view: RaftView): string | undefined {
  const { id, leads, highWatermark, records, broken } = view;
  const { leaders, committed, nodes } = after;
  if (broken !== undefined) return broken;
  if (leads !== undefined && leaders[leads] !== id)
    return `R1 epoch ${leads} has two leaders, ${leaders[leads]} and ${id}`;
  // Late votes can elect the leader of an epoch that is already over. It cannot commit anything.
  const isNew = leads !== undefined && before.leaders[leads] === undefined && leads > before.committedIn;
  if (isNew && !before.committed.every((record, at) => isSameRecord(record, records[at])))
    return `R5 ${id} leads epoch ${leads} without all that was committed`;
  for (const [at, record] of before.committed.slice(0, highWatermark).entries())
    if (!isSameRecord(record, records[at])) return `R6 ${id} committed another record at ${at}`;
  // A leader that has removed itself resigns in the step in which it commits.
  const led = leads ?? before.nodes[id]!.view.leads;
  if (committed !== before.committed && records[highWatermark - 1]!.epoch !== led)
    return `R7 ${id} committed by a record that is not of its own epoch`;
  return forgotten(before, after, view) ?? differing(nodes);
}

/** R9: a majority of the leader's voter set has a record on disk when it is committed, and none of them drops it. */
function forgotten(before: RaftState, { nodes, wiped, committed }: RaftState, view: RaftView): string | undefined {
  const holds = ({ storedRecords }: RaftView, records: readonly RaftRecord[]) =>
    records.every((record, at) => isSameRecord(record, storedRecords[at]));
  const previous = before.nodes[view.id]!.view;
  const hasSameDisk = previous.identity.directoryId === view.identity.directoryId;
  if (hasSameDisk && holds(previous, before.committed) && !holds(view, before.committed))
    return `R9 ${view.id} no longer holds all that is committed`;
  if (committed === before.committed) return undefined;
  const voters: readonly Voter[] = recordedVoters(view.records) ?? view.identity.staticVoters.map((id) => ({ id }));
  // A voter may have lost its disk after it acknowledged the record.
  const holders = [...nodes, ...(wiped ? [wiped] : [])].filter((node) => holds(node.view, committed));
  const holding = voters.filter(({ id, directoryId }) =>
    holders.some(
      ({ view: { identity } }) => identity.id === id && (directoryId ?? identity.directoryId) === identity.directoryId,
    ),
  );
  return holding.length * 2 > voters.length
    ? undefined
    : `R9 only ${holding.length} of ${voters.length} voters hold all that is committed`;
}

/** R4: logs that share a record share all records before it. */
function differing(nodes: readonly RaftNodeState[]): string | undefined {
  for (const { view: a } of nodes)
    for (const { view: b } of nodes) {
      if (a.id >= b.id) continue;
      let shared = Math.min(a.records.length, b.records.length) - 1;
      while (shared >= 0 && a.records[shared]!.epoch !== b.records[shared]!.epoch) shared--;
      for (; shared >= 0; shared--)
        if (!isSameRecord(a.records[shared], b.records[shared])) return `R4 ${a.id} and ${b.id} differ at ${shared}`;
    }
  return undefined;
}
