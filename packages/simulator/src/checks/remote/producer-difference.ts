import type { Offset, ProducerId } from '@moldau/core';
import type { ProducerState } from '@moldau/storage';
import type { CommittedHistory } from './committed-history.ts';

/** Describes how a producer state differs from that of a replica which has copied everything below `endOffset`. */
export function producerDifference(
  producers: ProducerState,
  history: CommittedHistory,
  endOffset: Offset,
): string | undefined {
  const known = producers.lastBatches(endOffset);
  for (const [id, logged] of history.lastBatches(endOffset)) {
    const entry = known.get(id as ProducerId);
    const remembered = entry && `${entry.epoch}/${entry.firstSequence}`;
    if (remembered !== logged)
      return `has ${remembered} as the last batch of producer ${id}, but the log has ${logged}`;
  }
  const open = history.transactionsWithin(endOffset, endOffset).map(({ firstOffset }) => firstOffset);
  const knownOpen = [...known.values()].flatMap(({ transactionStart }) =>
    transactionStart < 0 ? [] : transactionStart,
  );
  if (String(knownOpen.sort((a, b) => a - b)) === String(open)) return undefined;
  return `has open transactions from [${knownOpen}], but the log has them from [${open}]`;
}
