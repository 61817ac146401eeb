import { type messages, methods, type Sendable } from '@moldau/rpc';
import type { AnyBroker } from '../cluster/any-broker.ts';
import { callBroker } from '../cluster/call-broker.ts';
import type { CoordinatorCallOptions, CoordinatorCalls } from './coordinator-calls.ts';
import { askEveryCoordinator } from './every-coordinator.ts';
import type { ListedGroup } from './group-contract.ts';

/** Of all coordinators, sorted by name. */
export async function listGroups(
  brokers: AnyBroker,
  coordinators: CoordinatorCalls,
  request: Sendable<messages.client.ListGroupsRequest>,
  options: CoordinatorCallOptions,
): Promise<ListedGroup[]> {
  const listed = await askEveryCoordinator(brokers, coordinators, '__consumer_offsets', options, async (one) => {
    const { response } = await callBroker(brokers, methods.Groups.List, request, one);
    return { error: response.error, items: response.groups };
  });
  // While a leadership moves both brokers may tell of a group.
  const byName = new Map(listed.map((group) => [group.group, group as ListedGroup]));
  return [...byName.values()].sort((one, other) => (one.group < other.group ? -1 : 1));
}
