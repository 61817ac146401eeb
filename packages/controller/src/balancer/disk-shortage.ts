import type { NodeId } from '@moldau/core';
import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';
import { nodeList, partitionList } from '../nodes/node-sentences.ts';
import type { Conditions } from './conditions.ts';
import type { Sizes } from './size-reports.ts';

const MB = 1_000_000;

export interface DiskShortage {
  /** `pending` ends by itself with the next size reports, and `unreported` does not. */
  readonly kind: 'full' | 'pending' | 'unreported';
  readonly message: string;
}

/** Replicas that must move, and the brokers that can take them. */
interface Demand {
  readonly partitions: readonly PartitionRegistration[];
  readonly targets: readonly NodeId[];
}

/** Returns why the other brokers' disks are not known to have space for the replicas of the leaving ones, or undefined. */
export function diskShortage(
  leaving: ReadonlySet<NodeId>,
  image: ClusterImage,
  sizes: Sizes,
  conditions: Conditions,
): DiskShortage | undefined {
  const { diskMaxPercent, requiresSizes } = conditions.settings;
  const partitions = [...leaving].flatMap((id) => [...image.partitionsOn(id)]);
  const targets = [...conditions.brokers.values()]
    .filter(({ id, isUp, isUnfitTarget }) => isUp && !isUnfitTarget && !leaving.has(id))
    .map(({ id }) => id);
  const unknownDisks: NodeId[] = [];
  for (const demand of [{ partitions, targets }, ...byPossibleTargets(partitions, targets)]) {
    const neededBytes = demand.partitions.reduce((sum, partition) => sum + (sizes.ofPartition(partition) ?? 0), 0);
    const freeBytes = demand.targets.reduce(
      (sum, id) => sum + Math.max(0, sizes.freeBytes(id, diskMaxPercent) ?? 0),
      0,
    );
    if (neededBytes <= freeBytes) continue;
    const unknown = demand.targets.filter((id) => !sizes.knowsDisk(id));
    for (const id of unknown) if (!unknownDisks.includes(id)) unknownDisks.push(id);
    if (unknown.length > 0) continue;
    const brokers = demand.targets === targets ? 'the other brokers' : 'the brokers that can take them';
    const message = `the replicas need ${Math.ceil(neededBytes / MB)} MB, but ${brokers} have ${Math.floor(freeBytes / MB)} MB below balancer.disk.max.percent=${diskMaxPercent}; add a broker, free disk space, or raise that setting`;
    return { kind: 'full', message };
  }
  const tooLarge = oversizedReplica(byPossibleTargets(partitions, targets), image, sizes, diskMaxPercent);
  if (tooLarge !== undefined) return tooLarge;
  const leaders = partitions.filter((partition) => sizes.awaitsLeader(partition)).map(({ leader }) => leader);
  const awaited = [...unknownDisks, ...leaders];
  if (awaited.length === 0 || !requiresSizes) return undefined;
  const unknown = `the sizes of the disk and replicas of ${nodeList(awaited)} are not known`;
  if (!awaited.every((id) => sizes.failsToReport(id))) return { kind: 'pending', message: `${unknown} yet` };
  const remedy = 'see the log there, or proceed without them by setting balancer.sizes.required=false';
  return { kind: 'unreported', message: `${unknown}; ${remedy}` };
}

/** A replica needs its space in one log directory. */
function oversizedReplica(
  demands: readonly Demand[],
  image: ClusterImage,
  sizes: Sizes,
  maxPercent: number,
): DiskShortage | undefined {
  for (const { partitions, targets } of demands) {
    const limitBytes = targets.reduce((most, id) => Math.max(most, sizes.nextMoveBytes(id, maxPercent)), 0);
    const oversized = partitions.filter((partition) => (sizes.ofPartition(partition) ?? 0) > limitBytes);
    if (oversized.length === 0) continue;
    const message = `no log directory of ${nodeList(targets)} has the space for ${partitionList(image, oversized)}: a replica may have ${Math.floor(limitBytes / MB)} MB below balancer.disk.max.percent=${maxPercent}; add a broker, free disk space, or raise that setting`;
    return { kind: 'full', message };
  }
  return undefined;
}

/** A broker cannot take a second replica of a partition. A reassignment that is under way has chosen its targets. */
function byPossibleTargets(partitions: readonly PartitionRegistration[], targets: readonly NodeId[]): Demand[] {
  const unmoved = partitions.filter(({ removing }) => removing.length === 0);
  return [...Map.groupBy(unmoved, ({ replicas }) => String(replicas.toSorted())).values()]
    .map((group) => ({ partitions: group, targets: targets.filter((id) => !group[0]!.replicas.includes(id)) }))
    .filter((demand) => demand.targets.length > 0);
}
