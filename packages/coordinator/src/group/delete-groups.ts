import { Errors } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import type { Group } from './group.ts';
import type { GroupDecision, GroupInput } from './group-calls.ts';
import type { OffsetStore } from './offset-store.ts';
import { respond } from './respond.ts';

/** Deletes an empty group with all its offsets, including those of open transactions. */
export function deleteGroup(
  { caller }: GroupInput<'deleteGroup'>,
  group: Group | undefined,
  offsets: OffsetStore,
): GroupDecision {
  if (group === undefined) return respond(caller, { errorCode: Errors.GROUP_ID_NOT_FOUND });
  if (group.hasMembers) return respond(caller, { errorCode: Errors.NON_EMPTY_GROUP });
  const tombstones = Array.from(offsets.keysOf(group.id), (key) => groupRecords.make('OffsetCommit', key));
  return respond(caller, { errorCode: Errors.NONE }, [], [...tombstones, ...group.tombstones()]);
}
