import type { NodeId } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { nodeList } from '../nodes/node-sentences.ts';
import type { Conditions } from './conditions.ts';
import type { Sizes } from './size-reports.ts';

const MB = 1_000_000;

export interface DiskShortage {
  /** `pending` ends by itself with the next size reports, and `unreported` does not. */
  readonly kind: 'full' | 'pending' | 'unreported';
  readonly message: string;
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
  const neededBytes = partitions.reduce((sum, partition) => sum + (sizes.ofPartition(partition) ?? 0), 0);
  const targets = [...conditions.brokers.values()]
    .filter(({ id, isUp, isUnfitTarget }) => isUp && !isUnfitTarget && !leaving.has(id))
    .map(({ id }) => id);
  const freeBytes = targets.reduce((sum, id) => sum + Math.max(0, sizes.freeBytes(id, diskMaxPercent) ?? 0), 0);
  const unknownDisks = neededBytes > freeBytes ? targets.filter((id) => !sizes.knowsDisk(id)) : [];
  if (neededBytes > freeBytes && unknownDisks.length === 0) {
    const message = `the replicas need ${Math.ceil(neededBytes / MB)} MB, but the other brokers have ${Math.floor(freeBytes / MB)} MB below balancer.disk.max.percent=${diskMaxPercent}; add a broker, free disk space, or raise that setting`;
    return { kind: 'full', message };
  }
  const leaders = partitions.filter((partition) => sizes.awaitsLeader(partition)).map(({ leader }) => leader);
  const awaited = [...unknownDisks, ...leaders];
  if (awaited.length === 0 || !requiresSizes) return undefined;
  const unknown = `the sizes of the disk and replicas of ${nodeList(awaited)} are not known`;
  if (!awaited.every((id) => sizes.failsToReport(id))) return { kind: 'pending', message: `${unknown} yet` };
  const remedy = 'see the log there, or proceed without them by setting balancer.sizes.required=false';
  return { kind: 'unreported', message: `${unknown}; ${remedy}` };
}
