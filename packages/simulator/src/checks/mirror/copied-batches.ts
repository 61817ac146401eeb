import { maxOf, NO_EPOCH, type Offset } from '@moldau/core';
import {
  crcOf,
  decodeControlRecord,
  isControl,
  isTransactional,
  maxTimestamp,
  producerIdOf,
  recordCountOf,
} from '@moldau/records';
import type { SourceCluster } from '../../source/source-cluster.ts';
import type { SourceBatch } from '../../source/source-log.ts';
import type { Mark } from '../observed-log.ts';
import type { Commit } from '../partition/commit.ts';
import type { PartitionCheck, Replica } from '../partition/partition-check.ts';
import type { AppendedBatch, CopyHistory } from './copy-history.ts';

const keyOf = ({ epoch, endOffset }: Mark) => `${epoch} ${endOffset}`;
const extentOf = ({ baseOffset, endOffset }: Mark, batch: Buffer) => ({
  baseOffset,
  endOffset,
  hasRecords: recordCountOf(batch) > 0,
});

/**
 * MI1, MI2, MI3, MI5: before a promotion the log gets only batches that the source has committed, in one history and
 * without omissions. After it, the log gets none, and its first batches abort what the source left open.
 */
export class CopiedBatches implements PartitionCheck {
  readonly name = 'MI1 MI2 MI3 MI5 a copy has one history of its source';
  compared = 0;
  readonly #history: CopyHistory;
  readonly #source: SourceCluster;
  readonly #startsEarliest: boolean;
  /** The last commit that was passed to the history. */
  #last = { highWatermark: 0 as Offset, leaderEpoch: NO_EPOCH };

  constructor(history: CopyHistory, source: SourceCluster, startsEarliest: boolean) {
    this.#history = history;
    this.#source = source;
    this.#startsEarliest = startsEarliest;
  }

  changed(replica: Replica): string | undefined {
    const { appended, label } = this.#history;
    const { marks, log } = replica.log;
    const isNew = (mark: Mark) =>
      !appended.has(keyOf(mark)) && mark.endOffset > Math.max(log.startOffset, log.gapsBelow);
    for (let index = marks.findLastIndex((mark) => !isNew(mark)) + 1; index < marks.length; index++) {
      this.compared++;
      const [mark, before] = [marks[index]!, marks[index - 1]];
      const previous = before?.endOffset === mark.baseOffset ? appended.get(keyOf(before)) : undefined;
      const result =
        this.#history.promotionOf(mark.epoch) === undefined
          ? this.#copied(replica, index, previous)
          : this.#written(replica, mark, previous);
      if (typeof result === 'string')
        return `${label} of node ${replica.node}, at offset ${mark.baseOffset}: ${result}`;
      appended.set(keyOf(mark), result);
    }
    this.#history.observeReplica(log);
    return this.#checkStart(replica);
  }

  /** A new leader may have started over, so all its batches are read again. */
  committed({ log }: Replica, commit: Commit): undefined {
    if (commit.leaderEpoch < this.#last.leaderEpoch) return;
    const from = commit.leaderEpoch === this.#last.leaderEpoch ? this.#last.highWatermark : (0 as Offset);
    const marks = log.between(from, commit.highWatermark);
    const batches = marks.flatMap((mark) => this.#history.appended.get(keyOf(mark)) ?? []);
    this.#history.commit(batches, log.log.gapsBelow);
    this.#last = commit;
  }

  #copied({ log }: Replica, index: number, previous: AppendedBatch | undefined): AppendedBatch | string {
    const mark = log.marks[index]!;
    const batch = log.batchAt(mark)!;
    const isFiller = recordCountOf(batch) === 0 && maxTimestamp(batch) < 0;
    const source = isFiller ? this.#filled(log, index) : this.#source.batchWithTimestamp(maxTimestamp(batch));
    if (source === undefined || source.nextOffset !== mark.endOffset) return 'the source never had such a batch';
    if (!source.isCommitted) return 'the source had not committed this batch';
    if (!isFiller && !source.checksums.has(crcOf(batch))) return 'the batch differs from that of the source';
    let first = source;
    for (
      let each: SourceBatch | undefined = source;
      each !== undefined && each.nextOffset > mark.baseOffset;
      each = each.parent
    ) {
      if (isFiller && each.stored !== undefined) return `a filler replaces the source's batch at ${each.baseOffset}`;
      first = each;
    }
    const isPreviousGone = mark.baseOffset <= Math.max(source.log.startOffset, log.log.startOffset);
    if (previous !== undefined && previous.source !== first.parent && !isPreviousGone)
      return 'the batch before it belongs to another history';
    return { ...extentOf(mark, batch), source, open: openAfter(previous, batch, mark.endOffset) };
  }

  /** The last batch that a filler stands for: in the history of the batch after it, or else in the current one. */
  #filled(log: Replica['log'], index: number): SourceBatch | undefined {
    const next = log.marks[index + 1];
    if (next !== undefined) return this.#source.batchWithTimestamp(maxTimestamp(log.batchAt(next)!))?.parent;
    return this.#source.log(this.#history.topic, this.#history.partition)?.batchAt(log.marks[index]!.endOffset - 1);
  }

  #written({ log }: Replica, mark: Mark, previous: AppendedBatch | undefined): AppendedBatch | string {
    const batch = log.batchAt(mark)!;
    const open = new Map([...(previous?.open ?? [])].filter(([, endOffset]) => endOffset > log.log.startOffset));
    const isAbort = isControl(batch) && decodeControlRecord(batch)?.type === 'abort';
    if (!(isAbort && open.delete(producerIdOf(batch))) && open.size > 0) {
      // The leader may also abort a transaction whose records retention has removed.
      const isLeftOver = isAbort && this.#source.batchWithTimestamp(maxTimestamp(batch)) !== undefined;
      if (!isLeftOver) return `the source's transactions of producers ${[...open.keys()]} are still open`;
    }
    if (!isAbort && this.#source.batchWithTimestamp(maxTimestamp(batch)) !== undefined)
      return 'a batch of the source was appended after the promotion';
    return { ...extentOf(mark, batch), source: undefined, open };
  }

  /** Until the first promotion, only the source's retention and the mirror's start move the log start offset. */
  #checkStart({ node, partition: { log, mirror } }: Replica): string | undefined {
    const { topic, partition, label, wasPromoted } = this.#history;
    if (wasPromoted || log.startOffset === 0) return undefined;
    const starts = this.#source.logsEver(topic, partition).map(({ startOffset }) => startOffset);
    const cuts = mirror!.state.cuts.filter(({ isReset }) => !isReset || !this.#startsEarliest);
    const allowed = maxOf([...starts, ...cuts.map(({ offset }) => offset)], 0);
    if (log.startOffset <= allowed) return undefined;
    return `${label} of node ${node} starts at offset ${log.startOffset}, but the source has deleted only up to ${allowed}`;
  }
}

function openAfter(previous: AppendedBatch | undefined, batch: Buffer, endOffset: Offset): AppendedBatch['open'] {
  const open = new Map(previous?.open);
  if (isControl(batch)) open.delete(producerIdOf(batch));
  else if (isTransactional(batch)) open.set(producerIdOf(batch), endOffset);
  return open;
}
