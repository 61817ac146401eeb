import type { Configuration, Random } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';

/** What the group coordinator needs from its broker. */
export interface GroupPorts {
  /** The current metadata. It is updated in place. */
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly random: Random;
}
