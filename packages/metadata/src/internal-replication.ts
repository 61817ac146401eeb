import { type Configuration, isChosen } from '@moldau/core';
import type { ClusterImage } from './cluster-image.ts';
import { hasOperations } from './features.ts';
import { mayReceiveReplicas } from './node-goal-queries.ts';

const GROWN = {
  'offsets.topic.replication.factor': 3,
  'transaction.state.log.replication.factor': 3,
  'transaction.state.log.min.isr': 2,
} as const;

/**
 * The value of a replication setting for a topic that the cluster creates for itself. Without a voter list the settings
 * imply one replica, as for a lone node. A cluster that has grown gets three.
 */
export function internalReplication(
  { configuration, image }: { readonly configuration: Configuration; readonly image: ClusterImage },
  setting: keyof typeof GROWN,
): number {
  const usable = [...image.brokers.values()].filter(({ id, fenced }) => !fenced && mayReceiveReplicas(image, id));
  const hasGrown = hasOperations(image) && usable.length >= 3;
  return Math.max(hasGrown && !isChosen(configuration, setting) ? GROWN[setting] : 0, configuration[setting]);
}
