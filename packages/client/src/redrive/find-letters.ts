import { describeOmission, errorTextOf, invalidCall, originOf, queueOf, timesRedriven } from '@moldau/core';
import type { LibraryClient } from '../library-client.ts';
import { type PendingRange, positionOf, readPending } from './dead-letters.ts';
import { appendRange, hasOffset, type OffsetRange, type OffsetRanges } from './offset-ranges.ts';
import type { RedriveOptions } from './redrive-contract.ts';
import type { Progress } from './redrive-progress.ts';

interface Count {
  records: number;
  again: number;
  readonly queues: Set<string>;
}

/** The letters of a redrive. */
export interface FoundLetters {
  /** By partition, their offsets. Offsets without a letter, such as transaction markers, are included, so that ranges join. */
  readonly planned: readonly OffsetRanges[];
  /** By partition, only the offsets that have a letter, in ascending order. */
  readonly offsets: readonly (readonly number[])[];
  /** By partition, the end of the last one, or 0. */
  readonly ends: readonly number[];
  /** By destination. */
  readonly counts: ReadonlyMap<string, Count>;
  readonly unselected: number;
  readonly skipped: readonly string[];
}

/** Reads all pending dead letters. Throws INVALID_REQUEST if a selected one has no destination. */
export async function findLetters(
  client: LibraryClient,
  pending: PendingRange,
  progress: Progress,
  { to, select, onHandled }: RedriveOptions,
): Promise<FoundLetters> {
  const planned = pending.from.map((from, partition) => {
    const deleted: OffsetRange[] = [];
    const [first] = progress.get(partition) ?? [];
    appendRange(deleted, [first?.[0] === 0 ? first[1] : 0, from]);
    return deleted;
  });
  const [next, ends] = [[...pending.from], pending.from.map(() => 0)];
  const offsets = pending.from.map((): number[] => []);
  const counts = new Map<string, Count>();
  const skipped: string[] = [];
  let unselected = 0;
  const read = onHandled === undefined ? pending : { ...pending, from: pending.starts };
  for await (const letters of readPending(client, read))
    for (const letter of letters) {
      const { partition, offset } = letter;
      const [topic, queue] = [originOf(letter), queueOf(letter)];
      const origin = () => ({ topic, queue, error: errorTextOf(letter) });
      const from = next[partition]!;
      next[partition] = Math.max(from, offset + 1);
      if (hasOffset(progress.get(partition) ?? [], offset)) {
        appendRange(planned[partition]!, [from, offset]);
        onHandled?.(letter, origin());
        continue;
      }
      if (select !== undefined && !(await select(letter, origin()))) {
        unselected++;
        continue;
      }
      const destination = to ?? topic;
      if (destination === undefined || destination === pending.topic)
        throw invalidCall(
          `the record at ${positionOf(letter)} has no x-original-topic header that names another topic`,
          {
            hint: 'use `to` to send all records to one topic',
          },
        );
      appendRange(planned[partition]!, [from, offset + 1]);
      offsets[partition]!.push(offset);
      ends[partition] = offset + 1;
      const count = counts.get(destination) ?? { records: 0, again: 0, queues: new Set() };
      counts.set(destination, count);
      count.records++;
      if (timesRedriven(letter) > 0) count.again++;
      if (queue !== undefined) count.queues.add(queue);
      const omission = describeOmission(letter);
      if (omission !== undefined) skipped.push(`${positionOf(letter)} will be skipped: ${omission}`);
    }
  return { planned, offsets, ends, counts, unselected, skipped };
}
