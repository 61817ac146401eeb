import { type ClusterImage, hasOperations, ResourceType } from '@moldau/metadata';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import { currentMembers, holdsKey } from '../cluster/membership.ts';

const DEFAULT_VOTERS = 3;

/**
 * Describes a goal that the controller has not reached: every decommission and grant must end, and the quorum must have
 * as many voters as it can, each at its present address. A lost voter may stay only while no standby could replace it.
 */
export function unmetGoal(members: readonly ClusterMember[], image: ClusterImage): string | undefined {
  const { voters } = image;
  if (!hasOperations(image) || voters === undefined) return 'the voters are still static';
  for (const { id, decommissioning, maintenance } of image.nodeGoals.values()) {
    if (decommissioning) return `node ${id} is being decommissioned`;
    if (maintenance !== undefined) return `node ${id} is in maintenance, or waits for it`;
  }
  const controllers = currentMembers(members, image);
  const live = voters.filter((key) => holdsKey(members, key));
  const names = JSON.stringify(voters);
  if (live.length < voters.length && live.length < controllers.length) return `a standby could replace one of ${names}`;
  const moved = live.find(({ id, address }) => !address.endsWith(`:${members[id - 1]!.peerPort}`));
  if (moved !== undefined) return `voter ${moved.id} has an outdated address in ${names}`;
  const size = Number(image.configs.of(ResourceType.BROKER, '').get('controller.quorum.size') ?? DEFAULT_VOTERS);
  const possible = Math.min(size, controllers.length % 2 === 0 ? controllers.length - 1 : controllers.length);
  if (voters.length < possible || voters.length > size) return `the voters are ${names}, and the goal is ${size}`;
  return undefined;
}
