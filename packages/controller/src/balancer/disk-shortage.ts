import type { NodeId } from '@moldau/core';
import { type ClusterImage, mayReceiveReplicas } from '@moldau/metadata';
import type { Sizes } from './size-reports.ts';

const MB = 1_000_000;

/**
 * Returns why the other brokers' disks cannot take the replicas of the leaving ones. Returns undefined if they can, or
 * if the size of a disk is unknown.
 */
export function diskShortage(
  leaving: ReadonlySet<NodeId>,
  image: ClusterImage,
  sizes: Sizes,
  maxPercent: number,
): string | undefined {
  let [neededBytes, freeBytes] = [0, 0];
  for (const id of image.brokers.keys()) {
    if (leaving.has(id)) {
      for (const partition of image.partitionsOn(id)) neededBytes += sizes.ofPartition(partition) ?? 0;
    } else if (mayReceiveReplicas(image, id)) {
      const disk = sizes.brokers.get(id);
      if (disk === undefined || disk.totalBytes <= 0) return undefined;
      freeBytes += Math.max(0, (disk.totalBytes * maxPercent) / 100 - disk.usedBytes);
    }
  }
  if (neededBytes <= freeBytes) return undefined;
  return `the replicas need ${Math.ceil(neededBytes / MB)} MB, but the other brokers have ${Math.floor(freeBytes / MB)} MB below balancer.disk.max.percent=${maxPercent}; add a broker, free disk space, or raise that setting`;
}
