/** The levels of a feature that this version supports, and the level that a new cluster starts with. */
export interface Feature {
  readonly min: number;
  readonly max: number;
  readonly first: number;
  /** No downgrade is possible. */
  readonly staysUp?: true;
}

/**
 * Moldau's own feature. Level 1 allows ACLs, credentials and quotas in the metadata log. The controller raises the
 * level when it writes the first such record.
 */
export const SECURITY_VERSION = 'security.version';

/**
 * The cluster's features (KIP-584), with Kafka's levels: metadata.version 33 is that of Kafka 4.4.0. Brokers advertise
 * these ranges, and the controller accepts only them. Levels of unimplemented features have no effect. The minimum
 * metadata.version is 23, which added eligible leader replicas; without those, a replica that lacks committed records
 * could be elected (P11).
 */
export const features: Readonly<Record<string, Feature>> = {
  'eligible.leader.replicas.version': { min: 1, max: 1, first: 1 },
  'group.version': { min: 0, max: 1, first: 1 },
  'kraft.version': { min: 0, max: 1, first: 0, staysUp: true },
  'metadata.version': { min: 23, max: 33, first: 33 },
  [SECURITY_VERSION]: { min: 0, max: 1, first: 0, staysUp: true },
  'share.version': { min: 0, max: 2, first: 0 },
  'streams.version': { min: 0, max: 1, first: 0 },
  'transaction.version': { min: 0, max: 2, first: 2 },
};

/** Whether the metadata log may contain ACLs, credentials and quotas, which older versions cannot read. */
export function hasSecurityRecords(image: { readonly features: ReadonlyMap<string, number> }): boolean {
  return image.features.has(SECURITY_VERSION);
}
