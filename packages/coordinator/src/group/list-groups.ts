import type { Group } from './group.ts';
import type { GroupDecision, GroupInput } from './group-calls.ts';
import { respond } from './respond.ts';

export function listGroups({ request, caller }: GroupInput<'listGroups'>, groups: Iterable<Group>): GroupDecision {
  const isWantedState = filter(request.statesFilter);
  const isWantedType = filter(request.typesFilter);
  const listed = Array.from(groups)
    .filter(({ state, type }) => isWantedState(state) && isWantedType(type))
    .map(({ id, protocolType, state, type }) => ({ groupId: id, protocolType, groupState: state, groupType: type }));
  return respond(caller, listed);
}

function filter(wanted: readonly string[]): (value: string) => boolean {
  const lower = new Set(wanted.map((value) => value.toLowerCase()));
  return (value) => lower.size === 0 || lower.has(value.toLowerCase());
}
