import { type ClientOptions, instantAfter, MoldauError } from '@moldau/core';
import type { ClientPorts } from '../client-ports.ts';
import type { Consumer, ConsumerOptions } from '../consumer.ts';
import type { TopicPartition } from '../record.ts';

/** The offsets from `from` up to, but not including, `end`. */
export interface OffsetRange extends TopicPartition {
  readonly from: number;
  readonly end: number;
}

/** The fetch size per partition. It fits a typical batch, and is small because only the first record is used. */
const FETCH_BYTES = 16_384;
const POLL_TIMEOUT_MS = 50;
const TIMEOUT_MS = 5000;

const settings: ClientOptions = {
  groupId: '',
  autoOffsetReset: 'earliest',
  isolationLevel: 'read_uncommitted',
  maxPartitionFetchBytes: FETCH_BYTES,
  maxPollRecords: 1,
};

/** Returns the age in milliseconds of the first record in each range. Empty and unreadable ranges are omitted. */
export async function recordAges<Range extends OffsetRange>(
  ranges: readonly Range[],
  { clock }: Pick<ClientPorts, 'clock'>,
  createConsumer: (options: ConsumerOptions) => Consumer,
  signal?: AbortSignal,
): Promise<Map<Range, number>> {
  const ages = new Map<Range, number>();
  if (ranges.length === 0) return ages;
  const assignments = ranges.map(({ topic, partition, from }) => ({ topic, partition, from: { offset: from } }));
  await using consumer = createConsumer({ ...settings, assignments, ...(signal && { signal }) });
  const deadline = instantAfter(clock.now(), TIMEOUT_MS);
  let pending = [...ranges];
  while (pending.length > 0 && clock.now() < deadline && !signal?.aborted) {
    const [record] = await consumer.poll({ timeoutMs: POLL_TIMEOUT_MS }).catch(ignoreMoldauError);
    const found = pending.find(({ topic, partition }) => topic === record?.topic && partition === record.partition);
    if (found !== undefined && record !== undefined) {
      if (record.offset < found.end) ages.set(found, Math.max(clock.wall() - record.timestamp, 0));
      consumer.pause([found]);
    }
    // A range may contain only transaction markers, which advance the position without yielding a record.
    pending = pending.filter((range) => range !== found && (consumer.position(range) ?? 0) < range.end);
  }
  return ages;
}

/** An unreadable partition must not prevent measuring the others. */
function ignoreMoldauError(error: unknown): [] {
  if (error instanceof MoldauError) return [];
  throw error;
}
