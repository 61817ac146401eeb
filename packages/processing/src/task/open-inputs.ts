// Decides where a restored task continues in each of its partitions.
import { maxOf, minOf, partitionName } from '@moldau/core';
import type { LocalState } from '../state/local-state.ts';
import type { Environment } from './environment.ts';
import { Input } from './input.ts';
import { ReceivedReports } from './received-reports.ts';
import { TableDeletions } from './table-deletions.ts';
import { type Continuation, needsReset, progressKey, type TopicProgress } from './task-records.ts';

interface LogBounds {
  readonly start: number;
  /** The high watermark. */
  readonly end: number;
  /** The last stable offset, at which `from: 'end'` begins. Defaults to `end`. */
  readonly stable?: number | undefined;
}

export interface OpenOptions {
  readonly partition: number;
  /** It must be restored. */
  readonly state: LocalState;
  readonly acceptDataLoss?: boolean | undefined;
  /** The offsets of each of the task's partitions, by its name. */
  readonly bounds: ReadonlyMap<string, LogBounds>;
}

/** Returns the inputs by their names. Throws INVALID_CONFIG if records that the task needs are lost. */
export function openInputs(
  environment: Environment,
  { partition: task, state, acceptDataLoss, bounds }: OpenOptions,
  { progress: committed, readTopics }: Continuation,
): Map<string, Input> {
  const { layout, ports, idleMs, lookAheadBytes } = environment;
  const { plan } = layout;
  const reportLoss = (name: string, from: number, to: number) => {
    const what = `${name} has lost the offsets ${from} to ${to - 1}, which '${plan.name}' needs`;
    if (acceptDataLoss !== true)
      throw needsReset(
        what,
        'to continue without them, delete the state directory of every process, and run once with acceptDataLoss: true; or ',
      );
    ports.warn?.(`${what}; it continues without them`);
  };
  for (const topic of plan.changelogs) {
    const [end, needed] = [state.position({ topic, partition: task }), committed.get(topic)?.offset ?? 0];
    if (end < needed) reportLoss(partitionName({ topic, partition: task }), end, needed);
  }
  const inputs = new Map<string, Input>();
  for (const partition of layout.partitionsOf(task)) {
    const [name, key, readers] = [
      partitionName(partition),
      progressKey(partition, task),
      plan.readersOf(partition.topic),
    ];
    const { start, end, stable = end } = bounds.get(name)!;
    const source = readers[0]!;
    // A partition that was added to a known topic has only new records.
    let from = readTopics.has(partition.topic) ? 'beginning' : source.from;
    if (committed.get(key)?.isUnread && committed.get(key)!.offset < start) {
      from = source.from;
      ports.warn?.(`${name} has lost records since a version last read it, so it is read from its ${from}`);
      committed.delete(key);
    }
    const known = committed.get(key);
    const isBySender = plan.ordering.ordered.has(source);
    const stored = isBySender
      ? Array.from({ length: layout.tasks }, (_, sender) => known?.senders?.[sender] ?? known?.offset)
      : readers.map(
          (reader) =>
            (known?.joins?.find((join) => plan.joinsOf(reader).some(({ name }) => name === join.name)) ?? known)
              ?.offset,
        );
    // The bounds were not looked up at the same instant.
    const first = from === 'end' ? Math.min(Math.max(stable, start), end) : start;
    const wanted = stored.map((offset) => offset ?? first);
    if (minOf(wanted) < start) reportLoss(name, minOf(wanted), start);
    if (maxOf(wanted) > end) reportLoss(name, end, maxOf(wanted));
    const offsets = wanted.map((offset) => Math.min(Math.max(offset, start), end));
    const looksAhead = source.kind === 'table' && source.time === undefined;
    const reading = { offsets, isBySender, backlogEnd: end, idleMs, lookAheadBytes: looksAhead ? lookAheadBytes : 0 };
    const deletions =
      source.kind === 'table' ? new TableDeletions(environment, partition, markOf(known, stored, start)) : undefined;
    const reports = source.kind === 'receive' ? new ReceivedReports(ports.clock, layout.tasks) : undefined;
    inputs.set(name, new Input({ ...partition, ...reading, deletions, reports }));
  }
  return inputs;
}

/** A join that loads the table again takes the mark of its first fetch. One without a stored mark may need every tombstone. */
function markOf(
  known: TopicProgress | undefined,
  offsets: readonly (number | undefined)[],
  start: number,
): number | undefined {
  const lowest = minOf(offsets.map((offset) => offset ?? 0));
  return lowest === 0 ? undefined : (known?.compactedTo ?? (lowest > start ? 0 : undefined));
}
