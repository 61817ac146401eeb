import type { Logger, NodeId } from '@moldau/core';
import { type ClusterImage, features, hasSecurityRecords, SECURITY_VERSION } from '@moldau/metadata';

/**
 * The highest feature level for security records (users, ACLs, quotas) that this node can read. It is sent in each
 * metadata fetch.
 */
export const OWN_SECURITY_VERSION = features[SECURITY_VERSION]!.max;

/** Keeps metadata with users, ACLs or quotas from nodes of older versions, which would halt at such a record. */
export class NodeVersions {
  readonly #image: ClusterImage;
  readonly #logger: Logger;
  readonly #announced: (id: NodeId, level: number) => void;
  /** The rejected nodes, so that each is logged once. */
  readonly #rejected = new Set<NodeId>();

  constructor(image: ClusterImage, logger: Logger, announced: (id: NodeId, level: number) => void) {
    this.#image = image;
    this.#logger = logger;
    this.#announced = announced;
  }

  /** Whether a node that fetches with this security version may receive the metadata. */
  admits(id: NodeId, level: number): boolean {
    this.#announced(id, level);
    if (level > 0 || !hasSecurityRecords(this.#image)) {
      this.#rejected.delete(id);
      return true;
    }
    if (!this.#rejected.has(id))
      this.#logger.warn(
        `node ${id} gets no metadata: its version cannot read the users, ACLs or quotas of this cluster; upgrade it`,
      );
    this.#rejected.add(id);
    return false;
  }
}
