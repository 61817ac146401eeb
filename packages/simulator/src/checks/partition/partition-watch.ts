import type { NodeId, Offset } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { onlyAdvances } from '../../client/rising-groups.ts';
import type { ClusterMember, RunningNode } from '../../cluster/cluster-member.ts';
import { isCompacted } from '../compacted-topics.ts';
import { LogView } from '../log-view.ts';
import { Digests, ObservedLog } from '../observed-log.ts';
import { isSwapping, storedBatches, storedLog } from '../stored-batches.ts';
import { ViolationError } from '../violation.ts';
import { gatherCommits } from './commit.ts';
import { OffsetsNeverFall } from './offsets-never-fall.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';
import { partitionChecks } from './partition-checks.ts';

/** Tells the checks of one partition what its replicas do. A broken property ends the run on the spot. */
export class PartitionWatch {
  readonly checks: readonly PartitionCheck[];
  /** Asked after every event, so the others must not cost anything then. */
  readonly #whileLeading: readonly PartitionCheck[];
  /** Leaders after the first. */
  elections = -1;
  /** The largest high watermark so far. */
  committedTo = 0 as Offset;
  readonly #digests: Digests;
  readonly #replicas = new Map<NodeId, Replica>();
  /** The topic was one that flushes later: what was committed may be gone, if all who had it lost their power (P2). */
  #mayLose = false;

  /** `agreed`: what the cluster has decided about the partition by now. */
  constructor(topic: string, agreed: () => PartitionRegistration | undefined) {
    this.#digests = new Digests({ keepsBatches: isCompacted(topic) });
    const ofGroups = topic === '__consumer_offsets' ? [new OffsetsNeverFall(onlyAdvances)] : [];
    this.checks = [...partitionChecks(agreed), ...ofGroups];
    this.#whileLeading = this.checks.filter(({ leading }) => leading !== undefined);
  }

  /** A replica begins a life: with what its disk held. */
  join({ id, machine }: ClusterMember, running: RunningNode, partition: Partition): Replica {
    const { topicId, topicName, partition: index } = partition;
    const memory = running.node.logs.get(topicId, index)!;
    const view = new LogView(memory);
    // Where a log is new there may still be one of a deleted topic with the same name.
    const stored = view.endOffset === 0 ? undefined : storedBatches(machine.disk, `${topicName}-${index}`);
    const log = new ObservedLog(view, this.#digests, stored);
    const { highWatermark, flushedOffset } = partition.log;
    const commits = gatherCommits(partition);
    const position = { highWatermark, flushedOffset, leads: undefined };
    const replica = { node: id, machine, running, partition, log, memory, commits, ...position };
    this.#replicas.set(id, replica);
    return replica;
  }

  /** To be called after every event of the node's life. */
  look(replica: Replica): void {
    if (replica.partition.commitPosition !== 'flushedOffset') this.#mayLose = true;
    if (hasChanged(replica)) this.#judge(replica);
    if (replica.leads === undefined) return;
    for (const check of this.#whileLeading) {
      if (this.#mayLose && check.needsFlush) continue;
      const what = check.leading!(replica, this.#replicas);
      if (what !== undefined) throw new ViolationError({ check: check.name, what });
    }
  }

  #judge(replica: Replica): void {
    const { partition, commits, leads } = replica;
    this.#tell((check) => check.changed?.(replica));
    replica.leads = partition.role.kind === 'leader' ? partition.leaderEpoch : undefined;
    const epoch = replica.leads;
    if (epoch !== undefined && epoch !== leads) {
      this.elections++;
      const directory = `${partition.topicName}-${partition.partition}`;
      const { disk } = replica.machine;
      const stored = isSwapping(disk, directory) ? [] : storedLog(disk, directory);
      this.#tell((check) => check.elected?.(replica, epoch, stored));
    }
    replica.highWatermark = partition.highWatermark;
    if (partition.highWatermark > this.committedTo) this.committedTo = partition.highWatermark;
    replica.flushedOffset = partition.log.flushedOffset;
    for (const commit of commits.splice(0)) this.#tell((check) => check.committed?.(replica, commit, this.#replicas));
  }

  #tell(ask: (check: PartitionCheck) => string | undefined): void {
    for (const check of this.checks) {
      if (this.#mayLose && check.needsFlush) continue;
      const what = ask(check);
      if (what !== undefined) throw new ViolationError({ check: check.name, what });
    }
  }
}

/** Cheap, since it is asked after every event. */
function hasChanged({ partition, log, highWatermark, flushedOffset, leads }: Replica): boolean {
  const { role } = partition;
  return (
    partition.highWatermark !== highWatermark ||
    partition.log.flushedOffset !== flushedOffset ||
    log.isBehind ||
    (role.kind === 'leader' ? role.leaderEpoch : undefined) !== leads
  );
}
