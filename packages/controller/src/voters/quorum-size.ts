import type { Configuration } from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';
import type { QuorumSize } from './voter-plan.ts';

export const QUORUM_SIZE = 'controller.quorum.size';
const DEFAULT_SIZE = 3;

export function quorumSize(image: ClusterImage, configuration: Configuration): QuorumSize {
  const { firstVoters = 0, awaitsFounders = false } = image.quorum ?? {};
  const size = nodeSetting(image.configs, configuration, QUORUM_SIZE) ?? Math.max(DEFAULT_SIZE, firstVoters);
  return { size: awaitsFounders ? Math.max(size, firstVoters) : size, firstVoters };
}
