import { Errors, errorInfo, type Instant, MoldauError } from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import type { ClientParts } from '../../client-parts.ts';
import type { Coordinator } from '../../cluster/coordinator.ts';
import { permissionHint } from '../../required-permission.ts';
import { type GroupPartition, partitionName } from './held-partition.ts';

export interface CommittedQuestion {
  readonly partitions: readonly GroupPartition[];
  /** Empty, and an epoch below zero: asks from outside the group. */
  readonly member: { readonly id: string; readonly epoch: number };
}

/**
 * The offsets at which a group goes on, by partition name; a partition without one is not there. Asks again while the answer
 * may change; `isWanted` says for how long. Rejects with a MoldauError.
 */
export async function committedOffsets(
  parts: ClientParts,
  coordinator: Coordinator,
  question: () => CommittedQuestion,
  isWanted: () => boolean,
): Promise<Map<string, messages.client.CommittedOffset>> {
  const { ports, configuration } = parts;
  for (let pause = configuration['retry.backoff.ms']; ; pause *= 2) {
    const outcome = await ask(parts, coordinator, question()).catch((error: MoldauError) => error);
    if (!(outcome instanceof MoldauError)) return outcome;
    if (!mayPass(outcome) || !isWanted()) throw outcome;
    const { clock, timers } = ports;
    const until = (clock.now() + Math.min(pause, configuration['retry.backoff.max.ms'])) as Instant;
    await new Promise<void>((resolve) => timers.at(until, resolve));
  }
}

async function ask(
  { configuration }: ClientParts,
  coordinator: Coordinator,
  { partitions, member }: CommittedQuestion,
): Promise<Map<string, messages.client.CommittedOffset>> {
  const request = {
    group: coordinator.name,
    memberId: member.id,
    memberEpoch: member.epoch,
    topics: partitions.map(({ topic, topicId, partition }) => ({ topic, topicId, partitions: [partition] })),
  };
  const timeoutMs = configuration['request.timeout.ms'];
  const { error, offsets } = await coordinator.ask(methods.Membership.Committed, request, timeoutMs);
  if (error !== Errors.NONE)
    throw new MoldauError(
      errorInfo(error).name,
      `the offsets of group ${coordinator.name}`,
      permissionHint(error, ['READ', 'group', coordinator.name], coordinator),
    );
  const failed = offsets.find((offset) => offset.error !== Errors.NONE);
  if (failed !== undefined)
    throw new MoldauError(
      errorInfo(failed.error).name,
      `the committed offset of ${partitionName(failed)}`,
      permissionHint(failed.error, ['READ', 'topic', failed.topic], coordinator),
    );
  return new Map(offsets.filter(isCommitted).map((committed) => [partitionName(committed), committed]));
}

function isCommitted({ offset }: messages.client.CommittedOffset): boolean {
  return offset >= 0;
}

/** A member whose epoch has just changed may ask before the group knows it, or the other way round. */
function mayPass({ error, retriable }: MoldauError): boolean {
  return retriable || ['BROKER_NOT_AVAILABLE', 'STALE_MEMBER_EPOCH', 'UNKNOWN_MEMBER_ID'].includes(error);
}
