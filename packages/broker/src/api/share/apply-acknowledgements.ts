import { Errors, type TopicId } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { authorizeTopic } from '@moldau/metadata';
import { Operation } from '@moldau/security';
import { type Acknowledgement, type ShareError, type ShareSession, shareError } from '@moldau/share';
import type { RequestContext } from '../../requests/api-handler.ts';

type Request = Pick<RequestOf<'shareAcknowledge'>, 'topics' | 'isRenewAck'>;
type Batch = Request['topics'][number]['partitions'][number]['acknowledgementBatches'][number];

export interface AcknowledgedPartition {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly batches: Batch[];
  error?: ShareError | undefined;
}

/** By their numbers in the protocol. */
const TYPES = ['gap', 'accept', 'release', 'reject', 'renew'] as const;

/** The partitions of a request, each with the acknowledgements of all its entries. */
export function requestedPartitions({ topics }: Request): AcknowledgedPartition[] {
  const found = new Map<string, AcknowledgedPartition>();
  for (const { topicId, partitions } of topics)
    for (const { partitionIndex: partition, acknowledgementBatches } of partitions) {
      const entry = found.get(`${topicId}${partition}`) ?? { topicId, partition, batches: [] };
      for (const batch of acknowledgementBatches) entry.batches.push(batch);
      found.set(`${topicId}${partition}`, entry);
    }
  return [...found.values()];
}

/** Applies the acknowledgements in this step. Calls `done` when each partition is committed or has its `error`. */
export function applyAcknowledgements(
  session: ShareSession,
  partitions: readonly AcknowledgedPartition[],
  { isRenewAck }: Request,
  context: RequestContext,
  done: () => void,
): void {
  const { auth } = context;
  let pending = partitions.length + 1;
  const settle = context.guard(() => {
    if (--pending === 0) done();
  });
  for (const entry of partitions) {
    const finish = (error?: ShareError) => {
      entry.error = error;
      settle();
    };
    const denial = auth && authorizeTopic(auth, Operation.READ, '', entry.topicId);
    const acknowledgements = denial ?? parse(entry.batches, isRenewAck);
    if ('errorCode' in acknowledgements) finish(acknowledgements);
    else session.acknowledge(entry, acknowledgements, finish);
  }
  settle();
}

/** A batch has one type for all of its offsets, or one for each. */
function parse(batches: readonly Batch[], allowsRenewal: boolean): Acknowledgement[] | ShareError {
  const parsed: Acknowledgement[] = [];
  for (const { firstOffset, lastOffset, acknowledgeTypes: codes } of batches) {
    if (codes.length === 0 || (codes.length > 1 && codes.length !== lastOffset - firstOffset + 1))
      return invalid(`offsets ${firstOffset} to ${lastOffset} need one type, or one each, but have ${codes.length}`);
    for (let from = 0, next = 1; from < codes.length; from = next++) {
      const type = TYPES[codes[from]!];
      if (type === undefined) return invalid(`${codes[from]} is not an acknowledgement type`);
      if (type === 'renew' && !allowsRenewal) return invalid('a renewal needs a request with IsRenewAck');
      while (codes[next] === codes[from]) next++;
      const last = next === codes.length ? lastOffset : firstOffset + next - 1;
      parsed.push({ firstOffset: firstOffset + from, lastOffset: last, type });
    }
  }
  return parsed;
}

function invalid(message: string): ShareError {
  return shareError(Errors.INVALID_REQUEST, message);
}
