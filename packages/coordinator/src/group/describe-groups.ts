import { Errors } from '@moldau/core';
import { ClassicGroup } from './classic/classic-group.ts';
import { metadataFor, NO_BYTES } from './classic/classic-member.ts';
import type { Group } from './group.ts';
import type { GroupCalls, GroupDecision, GroupInput } from './group-calls.ts';
import { respond } from './respond.ts';

type Description = GroupCalls['describeGroup']['response'];

/** From this version on, an unknown group is GROUP_ID_NOT_FOUND. Older versions describe it as Dead. */
const ERRORS_SINCE = 6;

export function describeGroup(
  { request: { groupId }, version, caller }: GroupInput<'describeGroup'>,
  group: Group | undefined,
): GroupDecision {
  const blank = { groupId, groupState: 'Dead', protocolType: '', protocolData: '', members: [] };
  if (group?.type === 'classic') {
    const { state: groupState, protocolType } = group;
    const { protocolData, members } = group instanceof ClassicGroup ? describeMembers(group) : blank;
    return respond(caller, { errorCode: Errors.NONE, groupId, groupState, protocolType, protocolData, members });
  }
  if (version < ERRORS_SINCE) return respond(caller, { ...blank, errorCode: Errors.NONE });
  const errorMessage =
    group === undefined
      ? `There is no group '${groupId}'.`
      : `Group '${groupId}' uses the ${group.type} protocol; describe it with ${group.type === 'share' ? 'Share' : 'Consumer'}GroupDescribe.`;
  return respond(caller, { ...blank, errorCode: Errors.GROUP_ID_NOT_FOUND, errorMessage });
}

/** Subscriptions and assignments are reported only while the group is stable. */
function describeMembers(group: ClassicGroup): Pick<Description, 'members' | 'protocolData'> {
  const isStable = group.state === 'Stable';
  const members = Array.from(group.members.values(), (member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    memberMetadata: isStable ? metadataFor(member, group.protocol) : NO_BYTES,
    memberAssignment: isStable ? member.assignment : NO_BYTES,
  }));
  return { protocolData: (isStable && group.protocol) || '', members };
}
