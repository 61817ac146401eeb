import type { LeaderEpoch, ProducerId } from '@moldau/core';
import {
  baseSequenceOf,
  batchBytes,
  isControl,
  lastOffset,
  lastOffsetDelta,
  lastSequenceOf,
  leaderEpochOf,
  maxTimestamp,
  nextOffset,
  producerEpochOf,
  producerIdOf,
} from '@moldau/records';
import type { StoredSegment } from '../stored-batches.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

/**
 * I3: a new leader's producer state matches its log. The check parses the batch headers itself, because reusing the
 * log's replay code would hide bugs in that code.
 */
export class ProducersAsLogged implements PartitionCheck {
  readonly name = 'I3 leaders know the producers of their logs';
  compared = 0;

  elected({ node, partition, memory }: Replica, _epoch: LeaderEpoch, stored: readonly StoredSegment[]) {
    const { startOffset, segmentsEndOffset, cleaned, segments } = memory;
    // Skip a log with a segment that was cut short on disk. The broker notices that only when it reads the segment.
    const sizes = new Map(stored.map(({ baseOffset, batches }) => [baseOffset, batches.length]));
    if (segments.some(({ baseOffset, bytes }) => (sizes.get(baseOffset) ?? 0) < bytes)) return undefined;
    // Compaction removes records from a batch, which can change its maximum timestamp.
    const timeAt = (offset: number, time: number | undefined) => (offset < cleaned.gapsBelow ? 'any' : time);
    const logged = new Map<ProducerId, string | undefined>();
    for (const { batches } of stored)
      for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
        const id = producerIdOf(batches, at);
        const next = nextOffset(batches, at);
        // A promoted log forgets the producers of its source (MI6).
        if (leaderEpochOf(batches, at) < (memory.producers.promotion?.epoch ?? 0)) continue;
        if (id >= 0 && next > startOffset && next <= segmentsEndOffset) logged.set(id, describe(batches, at, timeAt));
      }
    const known = memory.producers.lastBatches(segmentsEndOffset);
    for (const [id, last] of logged) {
      if (last === undefined) continue;
      this.compared++;
      const { epoch, firstSequence, lastSequence, lastOffset, offsetDelta, timestamp } = known.get(id) ?? {};
      const time = timeAt(lastOffset ?? -1, timestamp);
      const remembered = String([epoch, firstSequence, lastSequence, lastOffset, offsetDelta, time]);
      if (remembered !== last)
        return `node ${node} leads partition ${partition.partition} with ${remembered} as the last batch of producer ${id}, but the log has ${last}`;
    }
    return undefined;
  }
}

/** Returns undefined for a transaction marker, which says nothing about the producer's last data batch. */
function describe(batch: Buffer, at: number, timeAt: (offset: number, time: number) => unknown): string | undefined {
  if (isControl(batch, at)) return undefined;
  const sequences = [producerEpochOf(batch, at), baseSequenceOf(batch, at), lastSequenceOf(batch, at)];
  const last = lastOffset(batch, at);
  return String([...sequences, last, lastOffsetDelta(batch, at), timeAt(last, maxTimestamp(batch, at))]);
}
