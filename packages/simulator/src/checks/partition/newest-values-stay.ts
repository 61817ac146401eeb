import type { Offset } from '@moldau/core';
import { batchBytes, nextOffset } from '@moldau/records';
import { LastValues } from '../last-values.ts';
import { isSwapping, storedBatches } from '../stored-batches.ts';
import type { Commit } from './commit.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

/** P26: after compaction the disk still has the latest committed value of each key, and no deleted value. */
export class NewestValuesStay implements PartitionCheck {
  readonly name = 'P26 the newest value of each key stays';
  readonly needsFlush = true;
  compared = 0;
  readonly #newest = new LastValues();
  #committedTo = 0 as Offset;
  /** The hash of the committed log. A replica with another hash has diverged and has yet to truncate. */
  #digest: number | undefined;
  /** For each replica, the log's `generation` at the last check. It increases whenever records are removed. */
  readonly #checked = new WeakMap<Replica, number>();

  committed({ log }: Replica, { highWatermark }: Commit): undefined {
    if (highWatermark <= this.#committedTo) return;
    for (const mark of log.between(this.#committedTo, highWatermark)) {
      const batch = log.batchAt(mark);
      if (batch !== undefined) this.#newest.add(batch);
    }
    this.#committedTo = highWatermark;
    this.#digest = log.markAt(highWatermark)?.digest;
  }

  changed(replica: Replica): string | undefined {
    const { node, machine, partition, memory, log } = replica;
    const { generation, cleaned, segmentsEndOffset } = memory;
    if (cleaned.gapsBelow === 0 || generation === this.#checked.get(replica)) return undefined;
    const directory = `${partition.topicName}-${partition.partition}`;
    const isWhole = segmentsEndOffset >= this.#committedTo && log.markAt(this.#committedTo)?.digest === this.#digest;
    if (!isWhole || isSwapping(machine, directory)) return undefined;
    this.#checked.set(replica, generation);
    this.compared += this.#newest.size;
    const left = new LastValues();
    const batches = storedBatches(machine, directory);
    for (let at = 0; at < batches.length; at += batchBytes(batches, at))
      if (nextOffset(batches, at) <= this.#committedTo) left.add(batches, at);
    const { promotion } = memory.producers;
    const producersFrom = promotion && (promotion.producersFrom ?? this.#committedTo);
    const isTiered = replica.running.node.loader.image.remote.topics.has(partition.topicId);
    const missing = this.#newest.missingIn(left, producersFrom, isTiered ? memory.startOffset : 0);
    return missing && `${directory} of node ${node}: ${missing}`;
  }
}
