import { type ErrorCode, Errors } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import type { Caller } from '../runtime/coordinator-shard.ts';
import type { GroupDecision, GroupEffect, GroupReply } from './group-calls.ts';

/** A healthy member takes them for its end, so they never come from a coordinator that has been replaced. */
const ends: ReadonlySet<ErrorCode> = new Set([
  Errors.UNKNOWN_MEMBER_ID,
  Errors.FENCED_INSTANCE_ID,
  Errors.FENCED_MEMBER_EPOCH,
]);

export const NOTHING: GroupDecision = { records: [], whenCommitted: [] };

/** `errors`: those in the reply. */
export function answerTo(caller: Caller, reply: GroupReply, errors: readonly ErrorCode[] = []): GroupEffect {
  return { type: 'answer', caller, reply, ...(errors.some((error) => ends.has(error)) && { proven: true }) };
}

export function answer(
  caller: Caller,
  reply: GroupReply,
  errors: readonly ErrorCode[] = [],
  records: readonly GroupRecord[] = [],
): GroupDecision {
  return { records, whenCommitted: [answerTo(caller, reply, errors)] };
}
