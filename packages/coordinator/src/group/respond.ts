import { type ErrorCode, Errors } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import type { Caller } from '../runtime/coordinator-shard.ts';
import type { GroupDecision, GroupEffect, GroupReply } from './group-calls.ts';

/**
 * These errors make a member give up its partitions. A deposed coordinator could send one by mistake, so the broker
 * first confirms that it is still the coordinator.
 */
const fencingErrors: ReadonlySet<ErrorCode> = new Set([
  Errors.UNKNOWN_MEMBER_ID,
  Errors.FENCED_INSTANCE_ID,
  Errors.FENCED_MEMBER_EPOCH,
]);

export const NOTHING: GroupDecision = { records: [], whenCommitted: [] };

/** Builds a response. `errors` lists its error codes, so that a fencing error triggers the check described above. */
export function responseEffect(caller: Caller, reply: GroupReply, errors: readonly ErrorCode[] = []): GroupEffect {
  return { type: 'response', caller, reply, ...(errors.some((error) => fencingErrors.has(error)) && { proven: true }) };
}

/**
 * Makes the response wait until this broker has confirmed that it is still the coordinator. A deposed one could return
 * a previous generation, or partitions that the member has since revoked.
 */
export function proven(effect: GroupEffect): GroupEffect {
  return { ...effect, proven: true } as GroupEffect;
}

export function respond(
  caller: Caller,
  reply: GroupReply,
  errors: readonly ErrorCode[] = [],
  records: readonly GroupRecord[] = [],
): GroupDecision {
  return { records, whenCommitted: [responseEffect(caller, reply, errors)] };
}
