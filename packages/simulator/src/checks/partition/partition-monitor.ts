import type { NodeId, Offset } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { RESTORED_TOPIC } from '../../client/life/life-topics.ts';
import type { ClusterMember, RunningNode } from '../../cluster/cluster-member.ts';
import { isSourceTopic } from '../../source/source-topics.ts';
import { isCompacted } from '../compacted-topics.ts';
import { LogView } from '../log-view.ts';
import { Digests, ObservedLog } from '../observed-log.ts';
import { isSwapping, storedBatches, storedLog } from '../stored-batches.ts';
import { fail } from '../violation.ts';
import { gatherCommits } from './commit.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';
import { partitionChecks } from './partition-checks.ts';

/** Runs the checks of one partition as its replicas change. A violation ends the run immediately. */
export class PartitionMonitor {
  readonly checks: readonly PartitionCheck[];
  /** The checks that run after every event of a leader. They are filtered once to keep that path cheap. */
  readonly #whileLeading: readonly PartitionCheck[];
  /** The number of leaders after the first. */
  elections = -1;
  /** The largest high watermark so far. */
  committedTo = 0 as Offset;
  readonly #digests: Digests;
  readonly #replicas = new Map<NodeId, Replica>();
  /**
   * Whether the topic ever had `log.durability=page-cache`. Committed records may then be lost if all replicas lose
   * power (P2), so checks with `needsFlush` are skipped.
   */
  #mayLose = false;

  /** `agreed` returns the partition's leader, ISR and ELR according to the committed metadata. */
  constructor(topic: string, agreed: () => PartitionRegistration | undefined, added: readonly PartitionCheck[] = []) {
    const isCopy = isSourceTopic(topic) || topic === RESTORED_TOPIC;
    const keepsBatches = isCopy || isCompacted(topic) || added.some(({ needsBatches }) => needsBatches);
    this.#digests = new Digests({ keepsBatches, isChained: !isCopy });
    this.checks = [...partitionChecks(agreed), ...added];
    this.#whileLeading = this.checks.filter(({ leading }) => leading !== undefined);
  }

  /** Starts tracking a replica that was just created or loaded, beginning with the batches on its disk. */
  join({ id, machine }: ClusterMember, running: RunningNode, partition: Partition): Replica {
    const { topicId, topicName, partition: index } = partition;
    const memory = running.node.logs.get(topicId, index)!;
    const view = new LogView(memory);
    // The directory of a new, empty log may still hold files of a deleted topic with the same name. A mirror's
    // new log can be empty at any offset.
    const stored = view.endOffset === view.startOffset ? undefined : storedBatches(machine, `${topicName}-${index}`);
    const log = new ObservedLog(view, this.#digests, stored);
    const { highWatermark, flushedOffset, startOffset } = partition.log;
    const commits = gatherCommits(partition);
    const position = { highWatermark, flushedOffset, startOffset, leads: undefined };
    const replica = { node: id, machine, running, partition, log, memory, commits, ...position };
    this.#replicas.set(id, replica);
    return replica;
  }

  /** Must be called after every event of the node. */
  inspect(replica: Replica): void {
    if (replica.partition.commitPosition !== 'flushedOffset') this.#mayLose = true;
    if (hasChanged(replica)) this.#check(replica);
    if (replica.leads === undefined) return;
    for (const check of this.#whileLeading) {
      if (this.#mayLose && check.needsFlush) continue;
      const what = check.leading!(replica, this.#replicas);
      if (what !== undefined) fail(check, what);
    }
  }

  #check(replica: Replica): void {
    const { partition, commits, leads } = replica;
    this.#notify((check) => check.changed?.(replica));
    replica.leads = partition.role.kind === 'leader' ? partition.leaderEpoch : undefined;
    const epoch = replica.leads;
    if (epoch !== undefined && epoch !== leads) {
      this.elections++;
      const directory = `${partition.topicName}-${partition.partition}`;
      const { machine } = replica;
      const stored = isSwapping(machine, directory) ? [] : storedLog(machine, directory);
      this.#notify((check) => check.elected?.(replica, epoch, stored));
    }
    replica.highWatermark = partition.highWatermark;
    if (partition.highWatermark > this.committedTo) {
      for (const { endOffset, digest } of replica.log.between(this.committedTo, partition.highWatermark))
        this.#digests.committed.set(endOffset, digest);
      this.committedTo = partition.highWatermark;
    }
    replica.flushedOffset = partition.log.flushedOffset;
    replica.startOffset = partition.log.startOffset;
    for (const commit of commits.splice(0)) this.#notify((check) => check.committed?.(replica, commit, this.#replicas));
  }

  #notify(call: (check: PartitionCheck) => string | undefined): void {
    for (const check of this.checks) {
      if (this.#mayLose && check.needsFlush) continue;
      const what = call(check);
      if (what !== undefined) fail(check, what);
    }
  }
}

/** Runs after every event, so it must be cheap. */
function hasChanged({ partition, log, highWatermark, flushedOffset, startOffset, leads }: Replica): boolean {
  const { role } = partition;
  return (
    partition.highWatermark !== highWatermark ||
    partition.log.flushedOffset !== flushedOffset ||
    partition.log.startOffset !== startOffset ||
    log.isBehind ||
    (role.kind === 'leader' ? role.leaderEpoch : undefined) !== leads
  );
}
