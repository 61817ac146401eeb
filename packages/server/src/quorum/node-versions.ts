import type { Configuration, Logger, NodeId } from '@moldau/core';
import {
  type ClusterImage,
  cannotRead,
  type FeatureLevels,
  isGatedFeature,
  SECURITY_VERSION,
  supportedFeatures,
  supportedLevel,
  unreadableFeature,
} from '@moldau/metadata';
import type { messages } from '@moldau/rpc';

/** The fields of a metadata fetch that name the highest feature levels which its sender can read. */
export type AnnouncedLevels = Pick<messages.peer.QuorumFetchRequest, 'securityVersion' | 'features'>;

/** The levels that this node sends in each metadata fetch. Released versions read `security.version` from its own field. */
export function ownLevels(configuration: Configuration): AnnouncedLevels {
  const gated = supportedFeatures(configuration).filter(({ name }) => isGatedFeature(name));
  return {
    securityVersion: supportedLevel(gated, SECURITY_VERSION),
    features: gated.filter(({ name }) => name !== SECURITY_VERSION).map(({ name, max }) => ({ name, max })),
  };
}

/** Keeps the metadata log from nodes whose version would halt at one of its records, or ignore it. */
export class NodeVersions {
  readonly #image: ClusterImage;
  readonly #logger: Logger;
  readonly #announced: (id: NodeId, levels: FeatureLevels) => void;
  /** The rejected nodes, so that each is logged once. */
  readonly #rejected = new Set<NodeId>();

  constructor(image: ClusterImage, logger: Logger, announced: (id: NodeId, levels: FeatureLevels) => void) {
    this.#image = image;
    this.#logger = logger;
    this.#announced = announced;
  }

  /** Whether a node that fetches with these levels may receive the metadata. */
  admits(id: NodeId, { securityVersion, features }: AnnouncedLevels): boolean {
    const levels = [{ name: SECURITY_VERSION, max: securityVersion }, ...features];
    this.#announced(id, levels);
    const unreadable = unreadableFeature(this.#image, levels);
    if (unreadable === undefined) {
      this.#rejected.delete(id);
      return true;
    }
    if (!this.#rejected.has(id))
      this.#logger.warn(`node ${id} gets no metadata: its version ${cannotRead(unreadable)}`);
    this.#rejected.add(id);
    return false;
  }
}
