import type { Offset } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { PartitionCheck, Replica } from '../partition/partition-check.ts';
import type { CommittedHistory } from './committed-history.ts';
import { producerDifference } from './producer-difference.ts';

/** What the checks of a replica know about its partition. */
export interface TieredContext {
  readonly image: ClusterImage;
  readonly history: CommittedHistory;
  /** Whether the topic's tiered storage was ever turned off, after which its replicas delete records by themselves. */
  wasTurnedOff(): boolean;
  onReset(): void;
}

/** TS1: no replica deletes a record that the log still has and that the store does not. */
export class OnlyUploadedIsDeleted implements PartitionCheck {
  readonly name = 'TS1 only uploaded records are deleted locally';
  compared = 0;
  readonly #context: TieredContext;

  constructor(context: TieredContext) {
    this.#context = context;
  }

  changed({ node, partition: { topicId, topicName, partition, log } }: Replica): string | undefined {
    const { image, wasTurnedOff } = this.#context;
    if (!image.topics.has(topicId) || wasTurnedOff()) return undefined;
    this.compared++;
    const remoteEnd = image.remote.pointer(topicId, partition)?.endOffset ?? 0;
    if (log.startOffset <= remoteEnd) return undefined;
    return `${topicName}-${partition} of node ${node} starts at offset ${log.startOffset}, above the remote end ${remoteEnd}`;
  }
}

/** TS5: a replica knows the producers and transactions of the records below its local start. */
export class ProducersBelowLocalStart implements PartitionCheck {
  readonly name = 'TS5 a replica knows the producers of the remote records';
  compared = 0;
  readonly #context: TieredContext;
  readonly #checkedEnds = new WeakMap<Replica, Offset>();

  constructor(context: TieredContext) {
    this.#context = context;
  }

  /** An empty log has just been reset or recovered, or has deleted all its segments. */
  changed(replica: Replica): string | undefined {
    const { startOffset, endOffset } = replica.partition.log;
    if (startOffset !== endOffset || endOffset === 0 || this.#checkedEnds.get(replica) === endOffset) return undefined;
    this.#checkedEnds.set(replica, endOffset);
    if (replica.memory.producers.pendingMarkers !== undefined) this.#context.onReset();
    return this.#compare(replica, endOffset);
  }

  elected(leader: Replica): string | undefined {
    const { endOffset } = leader.partition.log;
    return endOffset === this.#context.history.endOffset ? this.#compare(leader, endOffset) : undefined;
  }

  #compare(
    { node, memory, partition: { topicId, topicName, partition } }: Replica,
    endOffset: Offset,
  ): string | undefined {
    const { image, history, wasTurnedOff } = this.#context;
    // Deleted records take their producers along, as in a topic without tiered storage.
    if (wasTurnedOff() || image.remote.pointer(topicId, partition)?.startOffset !== 0) return undefined;
    this.compared++;
    const difference = producerDifference(memory.producers, history, endOffset);
    return difference && `${topicName}-${partition} of node ${node} at offset ${endOffset} ${difference}`;
  }
}

/** TS6: a replica that a clean election makes the leader gets its role at once, whatever the state of the store. */
export class ElectionsNeedNoStore implements PartitionCheck {
  readonly name = 'TS6 a clean election does not wait for the store';
  readonly needsFlush = true;
  compared = 0;
  readonly #context: TieredContext;

  constructor(context: TieredContext) {
    this.#context = context;
  }

  changed({
    node,
    running,
    partition: { topicId, topicName, partition, remote, role, log },
  }: Replica): string | undefined {
    const { loader, broker } = running.node;
    const agreed = this.#context.image.partition(topicId, partition);
    const isRegistered = loader.image.brokers.get(node)?.epoch === broker?.replicas.brokerEpoch;
    if (remote?.pointer === undefined || !isRegistered || !agreed?.isr.includes(node)) return undefined;
    this.compared++;
    const { endOffset, lastEpoch, startOffset } = remote.pointer;
    const isOwn =
      startOffset === endOffset || log.startOffset >= endOffset || log.epochAt((endOffset - 1) as Offset) === lastEpoch;
    if (log.endOffset >= endOffset && isOwn) return undefined;
    return `node ${node} is an in-sync ${role.kind} of ${topicName}-${partition}, but would need the store to lead from offset ${endOffset}`;
  }
}
