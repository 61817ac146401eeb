import { Errors, errorInfo, MoldauError, partitionName, retryDelayMs, sleep } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import type { ClientParts } from '../../client-parts.ts';
import type { Coordinator } from '../../cluster/coordinator.ts';
import { permissionHint } from '../../required-permission.ts';
import type { GroupPartition } from './group-member.ts';

export interface CommittedQuery {
  readonly partitions: readonly GroupPartition[];
  /** The member that sends the request. A client that is not a member passes an empty id and a negative epoch. */
  readonly member: { readonly id: string; readonly epoch: number };
}

/**
 * Fetches a group's committed offsets, keyed by partition name. Partitions without one are omitted. It retries
 * transient errors while `isWanted` returns true, and rejects with a MoldauError.
 */
export async function committedOffsets(
  parts: ClientParts,
  coordinator: Coordinator,
  query: () => CommittedQuery,
  isWanted: () => boolean,
): Promise<Map<string, messages.client.CommittedOffset>> {
  const { ports, configuration } = parts;
  for (let attempts = 1; ; attempts++) {
    const outcome = await fetchOnce(parts, coordinator, query()).catch((error: MoldauError) => error);
    if (!(outcome instanceof MoldauError)) return outcome;
    if (!isTransient(outcome) || !isWanted()) throw outcome;
    await sleep(ports, retryDelayMs(configuration, attempts));
  }
}

async function fetchOnce(
  { configuration }: ClientParts,
  coordinator: Coordinator,
  { partitions, member }: CommittedQuery,
): Promise<Map<string, messages.client.CommittedOffset>> {
  const request = {
    group: coordinator.name,
    memberId: member.id,
    memberEpoch: member.epoch,
    topics: partitions.map(({ topic, topicId, partition }) => ({ topic, topicId, partitions: [partition] })),
  };
  const timeoutMs = configuration['request.timeout.ms'];
  const { error, offsets } = await coordinator.call(methods.Membership.Committed, request, timeoutMs);
  if (error !== Errors.NONE)
    throw new MoldauError(
      errorInfo(error).name,
      `fetching the offsets of group ${coordinator.name}`,
      permissionHint(error, ['READ', 'group', coordinator.name], coordinator),
    );
  const failed = offsets.find((offset) => offset.error !== Errors.NONE);
  if (failed !== undefined)
    throw new MoldauError(
      errorInfo(failed.error).name,
      `fetching the committed offset of ${partitionName(failed)}`,
      permissionHint(failed.error, ['READ', 'topic', failed.topic], coordinator),
    );
  return new Map(offsets.filter(isCommitted).map((committed) => [partitionName(committed), committed]));
}

function isCommitted({ offset }: messages.client.CommittedOffset): boolean {
  return offset >= 0;
}

/**
 * Whether a retry may succeed. That includes membership errors, because the member and the coordinator may briefly
 * disagree about the member epoch after it changes.
 */
function isTransient({ error, retriable }: MoldauError): boolean {
  return retriable || ['BROKER_NOT_AVAILABLE', 'STALE_MEMBER_EPOCH', 'UNKNOWN_MEMBER_ID'].includes(error);
}
