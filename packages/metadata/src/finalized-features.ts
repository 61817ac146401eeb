import type { ClusterImage } from './cluster-image.ts';
import { supportsOperations } from './features.ts';

/** Level 1 means that the metadata log records the voters (KIP-853). */
export const KRAFT_VERSION = 'kraft.version';

/**
 * The feature levels that clients see. Earlier versions finalized `kraft.version` without effect, so a node that can
 * change voters ignores that record and reports what the log contains.
 */
export function finalizedFeatures(
  image: Pick<ClusterImage, 'features' | 'voters'>,
  configuration: Parameters<typeof supportsOperations>[0],
): ReadonlyMap<string, number> {
  if (!supportsOperations(configuration)) return image.features;
  const levels = new Map(image.features);
  if (image.voters === undefined) levels.delete(KRAFT_VERSION);
  else levels.set(KRAFT_VERSION, 1);
  return levels;
}
