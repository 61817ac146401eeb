import type { RaftView } from './raft-actor.ts';
import type { RaftNodeState, RaftState } from './raft-state.ts';
import type { RaftRecord } from './tiny-raft-log.ts';

/** Describes the invariant that a node's last step violated, if any. */
export function brokenRaftRule(before: RaftState, after: RaftState, view: RaftView): string | undefined {
  const { id, leads, highWatermark, records, broken } = view;
  const { leaders, committed, nodes } = after;
  if (broken !== undefined) return broken;
  if (leads !== undefined && leaders[leads] !== id)
    return `R1 epoch ${leads} has two leaders, ${leaders[leads]} and ${id}`;
  const isNew = leads !== undefined && before.leaders[leads] === undefined;
  if (isNew && !before.committed.every((record, at) => isSame(record, records[at])))
    return `R5 ${id} leads epoch ${leads} without all that was committed`;
  for (const [at, record] of before.committed.slice(0, highWatermark).entries())
    if (!isSame(record, records[at])) return `R6 ${id} committed another record at ${at}`;
  if (committed !== before.committed && records[highWatermark - 1]!.epoch !== leads)
    return `R7 ${id} committed by a record that is not of its own epoch`;
  return forgotten(nodes, committed) ?? differing(nodes);
}

/** R9: a majority has the committed records on disk. */
function forgotten(nodes: readonly RaftNodeState[], committed: readonly RaftRecord[]): string | undefined {
  const holding = nodes.filter(({ view }) => committed.every((record, at) => isSame(record, view.storedRecords[at])));
  return holding.length * 2 > nodes.length ? undefined : `R9 only ${holding.length} voters hold all that is committed`;
}

/** R4: logs that share a record share all records before it. */
function differing(nodes: readonly RaftNodeState[]): string | undefined {
  for (const { view: a } of nodes)
    for (const { view: b } of nodes) {
      if (a.id >= b.id) continue;
      let shared = Math.min(a.records.length, b.records.length) - 1;
      while (shared >= 0 && a.records[shared]!.epoch !== b.records[shared]!.epoch) shared--;
      for (; shared >= 0; shared--)
        if (!isSame(a.records[shared], b.records[shared])) return `R4 ${a.id} and ${b.id} differ at ${shared}`;
    }
  return undefined;
}

function isSame(a: RaftRecord | undefined, b: RaftRecord | undefined): boolean {
  return a !== undefined && b !== undefined && a.epoch === b.epoch && a.value === b.value;
}
