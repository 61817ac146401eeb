import type { LeaderEpoch, ProducerId } from '@moldau/core';
import {
  baseOffset,
  isControl,
  isTransactional,
  leaderEpochOf,
  nextOffset,
  producerIdOf,
  splitBatches,
} from '@moldau/records';
import type { Commit } from '../partition/commit.ts';
import type { PartitionCheck, Replica } from '../partition/partition-check.ts';
import type { StoredSegment } from '../stored-batches.ts';
import type { CopyHistory } from './copy-history.ts';

/**
 * MI3, MI4, MI5, MI6: a new leader of a mirror partition has all committed records that no cut has discarded, knows
 * which transactions are open, and after a promotion knows exactly the producers that have written since.
 */
export class MirrorLeaders implements PartitionCheck {
  readonly name = 'MI3 MI4 MI5 MI6 leaders of a copy know its records and producers';
  compared = 0;
  readonly #history: CopyHistory;

  constructor(history: CopyHistory) {
    this.#history = history;
  }

  committed(_leader: Replica, { highWatermark, leaderEpoch }: Commit): undefined {
    const history = this.#history;
    if (highWatermark > history.committed.offset) history.committed = { offset: highWatermark, by: leaderEpoch };
    history.everCommittedTo = Math.max(history.everCommittedTo, highWatermark);
  }

  elected(leader: Replica, epoch: LeaderEpoch, stored: readonly StoredSegment[]): string | undefined {
    this.compared++;
    const { startOffset, segmentsEndOffset } = leader.memory;
    const batches = stored
      .flatMap((segment) => splitBatches(segment.batches))
      .filter((batch) => nextOffset(batch) > startOffset && nextOffset(batch) <= segmentsEndOffset);
    const problem =
      this.#missingRecords(leader, epoch) ??
      (stored.length === 0
        ? undefined
        : (unknownTransaction(leader, batches) ?? this.#wrongProducer(leader, epoch, batches)));
    return problem && `node ${leader.node} leads ${this.#history.label} in epoch ${epoch}, but ${problem}`;
  }

  #missingRecords({ partition: { log, mirror } }: Replica, epoch: LeaderEpoch): string | undefined {
    const { committed } = this.#history;
    const quietEnd = this.#history.quietEndOf(epoch) ?? 0;
    if (log.endOffset < quietEnd)
      return `its promoted log ends at offset ${log.endOffset}, and the source's at ${quietEnd}`;
    // A replica starts over if it has compacted the log beyond a cut.
    const mayHaveRestarted = log.compaction !== undefined && mirror!.state.cuts.length > 0;
    if (log.endOffset >= committed.offset || committed.by > epoch || mayHaveRestarted) return undefined;
    return `its log ends at offset ${log.endOffset}, and ${committed.offset} was committed`;
  }

  #wrongProducer({ memory, partition }: Replica, epoch: LeaderEpoch, batches: readonly Buffer[]): string | undefined {
    const promotedEpoch = this.#history.promotionOf(epoch);
    if (promotedEpoch === undefined || memory.segmentsEndOffset < partition.log.endOffset) return undefined;
    const isLocal = (batch: Buffer) => leaderEpochOf(batch) >= promotedEpoch;
    const local = new Set(batches.filter(isLocal).map((batch) => producerIdOf(batch)));
    for (const batch of batches) {
      const id = producerIdOf(batch);
      if (id < 0 || isControl(batch)) continue;
      if (isLocal(batch) && !memory.producers.knows(id)) return `it does not know its own producer ${id}`;
      if (!local.has(id) && memory.cleaned.gapsBelow === 0 && memory.producers.knows(id))
        return `it takes the source's producer ${id} for its own`;
    }
    return undefined;
  }
}

function unknownTransaction({ memory }: Replica, batches: readonly Buffer[]): string | undefined {
  const open = new Map<ProducerId, number>();
  for (const batch of batches.filter((each) => isTransactional(each)))
    if (isControl(batch)) open.delete(producerIdOf(batch));
    else if (!open.has(producerIdOf(batch))) open.set(producerIdOf(batch), baseOffset(batch));
  const known = memory.producers.lastBatches(memory.segmentsEndOffset);
  for (const [id, firstOffset] of open) {
    const start = known.get(id)?.transactionStart ?? -1;
    if (start < 0 || start > firstOffset)
      return `it does not know that producer ${id} has a transaction open since ${firstOffset}`;
  }
  return undefined;
}
