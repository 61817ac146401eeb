import { baseOffset } from '@moldau/records';
import type { ReplicaCheckpoint } from '@moldau/storage';
import { logDirectoryOf, storedSegments } from '../stored-batches.ts';
import { journaledUpTo } from '../stored-journal.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

/** A reused buffer for the base offset of a batch. */
const HEADER = Buffer.alloc(8);

/**
 * S1, S14, S15: records below the flushed offset survive a power loss, in their segment or in the journal. The check reads
 * the state of the simulated disk.
 */
export class FlushedIsOnDisk implements PartitionCheck {
  readonly name = 'S1 flushed is on disk';
  compared = 0;

  changed({ node, machine, memory, partition: { topicId, topicName, partition, log } }: Replica): string | undefined {
    const journaled = (segment: number, position: number) => {
      const checkpoint = machine.state.durable(`replica/${topicId}/${partition}`) as ReplicaCheckpoint | undefined;
      const logs = logDirectoryOf(machine, `${topicName}-${partition}`)!;
      return journaledUpTo(logs, checkpoint?.journalTag, segment, position);
    };
    if (log.flushedOffset > log.endOffset)
      return `partition ${partition} of node ${node} ends at ${log.endOffset} and claims to have flushed up to ${log.flushedOffset}`;
    for (const [name, file] of storedSegments(machine, `${topicName}-${partition}`)) {
      this.compared++;
      const { firstUnflushed } = file;
      if (firstUnflushed === undefined) continue;
      const position = journaled(Number.parseInt(name, 10), firstUnflushed).to;
      if (file.read(HEADER, position) < HEADER.length) continue;
      // A log may start in the middle of a batch. Losing records before the start offset is harmless.
      const atRisk = Math.max(baseOffset(HEADER, 0), log.startOffset);
      if (atRisk >= log.flushedOffset) continue;
      return `partition ${partition} of node ${node} claims to have flushed up to ${log.flushedOffset}, but offset ${atRisk} is not flushed`;
    }
    const active = memory.segments.at(-1);
    if (active === undefined) return undefined;
    const inSegments = Math.max(memory.segmentsEndOffset, active.nextOffset, log.startOffset, log.cleaned.gapsBelow);
    if (inSegments >= log.flushedOffset) return undefined;
    if (journaled(active.baseOffset, active.bytes).nextOffset >= log.flushedOffset) return undefined;
    return `partition ${partition} of node ${node} claims to have flushed up to ${log.flushedOffset}, but its segments end at ${inSegments}, and the journal lacks the rest`;
  }
}
