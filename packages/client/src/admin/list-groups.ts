import { type messages, methods, type Sendable } from '@moldau/rpc';
import type { AnyBroker } from '../cluster/any-broker.ts';
import { callBroker } from '../cluster/call-broker.ts';
import type { CoordinatorCallOptions, CoordinatorCalls } from './coordinator-calls.ts';
import type { ListedGroup } from './group-contract.ts';
import { queryAllCoordinators } from './query-all-coordinators.ts';

/** Lists the groups of all coordinators, sorted by id. */
export async function listGroups(
  brokers: AnyBroker,
  coordinators: CoordinatorCalls,
  request: Sendable<messages.client.ListGroupsRequest>,
  options: CoordinatorCallOptions,
): Promise<ListedGroup[]> {
  const listed = await queryAllCoordinators(
    brokers,
    coordinators,
    '__consumer_offsets',
    options,
    async (atCoordinator) => {
      const { response } = await callBroker(brokers, methods.Groups.List, request, atCoordinator);
      return { ...response, items: response.groups };
    },
  );
  // While a coordinator changes, the old and the new one may both report a group.
  const byName = new Map(listed.map((group) => [group.group, group as ListedGroup]));
  return [...byName.values()].sort((one, other) => (one.group < other.group ? -1 : 1));
}
