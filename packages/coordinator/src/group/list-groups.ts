import type { Group } from './group.ts';
import type { GroupDecision, GroupInput } from './group-calls.ts';
import { respond } from './respond.ts';

export function listGroups({ request, caller }: GroupInput<'listGroups'>, groups: Iterable<Group>): GroupDecision {
  const isWantedState = filter(request.statesFilter);
  const isWantedType = filter(request.typesFilter);
  const listed = [];
  for (const { id, protocolType, state, type } of groups)
    if (isWantedState(state) && isWantedType(type))
      listed.push({ groupId: id, protocolType, groupState: state, groupType: type });
  return respond(caller, listed);
}

function filter(wanted: readonly string[]): (value: string) => boolean {
  if (wanted.length === 0) return () => true;
  const lower = new Set(wanted.map((value) => value.toLowerCase()));
  return (value) => lower.has(value.toLowerCase());
}
