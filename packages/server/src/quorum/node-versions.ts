import type { Logger, NodeId } from '@moldau/core';
import { type ClusterImage, features, hasSecurityRecords, SECURITY_VERSION } from '@moldau/metadata';

/** What this node says of itself in each fetch of metadata. */
export const OWN_SECURITY_VERSION = features[SECURITY_VERSION]!.max;

/** Tells nodes that read users, ACLs and quotas from those of earlier versions, which would stop at such a record. */
export class NodeVersions {
  readonly #image: ClusterImage;
  readonly #logger: Logger;
  readonly #announced: (id: NodeId, level: number) => void;
  /** Each is told of once. */
  readonly #refused = new Set<NodeId>();

  constructor(image: ClusterImage, logger: Logger, announced: (id: NodeId, level: number) => void) {
    this.#image = image;
    this.#logger = logger;
    this.#announced = announced;
  }

  /** Whether the node that fetches with this level may have the metadata. */
  admits(id: NodeId, level: number): boolean {
    this.#announced(id, level);
    if (level > 0 || !hasSecurityRecords(this.#image)) {
      this.#refused.delete(id);
      return true;
    }
    if (!this.#refused.has(id))
      this.#logger.warn(
        `node ${id} gets no metadata: its version cannot read the users, ACLs or quotas of this cluster; upgrade it`,
      );
    this.#refused.add(id);
    return false;
  }
}
