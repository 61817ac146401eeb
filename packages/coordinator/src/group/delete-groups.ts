import { Errors } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import type { Group } from './group.ts';
import type { GroupDecision, GroupInput } from './group-calls.ts';
import type { GroupPorts } from './group-ports.ts';
import type { OffsetStore } from './offset-store.ts';
import { respond } from './respond.ts';
import { ShareGroup } from './share/share-group.ts';
import { checkDeadLetters, reportingDeadLetters } from './share/waiting-dead-letters.ts';

/** Deletes an empty group with all its offsets, including those of open transactions. */
export function deleteGroup(
  { request, caller }: GroupInput<'deleteGroup'>,
  group: Group | undefined,
  offsets: OffsetStore,
  ports: GroupPorts,
): GroupDecision {
  if (group === undefined) return respond(caller, { errorCode: Errors.GROUP_ID_NOT_FOUND });
  if (group.hasMembers) return respond(caller, { errorCode: Errors.NON_EMPTY_GROUP });
  const tombstones = Array.from(offsets.keysOf(group.id), (key) => groupRecords.make('OffsetCommit', key));
  const deletion = respond(caller, { errorCode: Errors.NONE }, [], [...tombstones, ...group.tombstones()]);
  if (!(group instanceof ShareGroup)) return deletion;
  const obstacle = request.discardsDeadLetters ? undefined : checkDeadLetters(group, () => true, ports);
  return obstacle ? respond(caller, obstacle) : reportingDeadLetters(deletion, group, () => true);
}
