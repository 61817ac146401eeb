/** Levels of a feature that this version works with, and the level that a new cluster begins with. */
export interface Feature {
  readonly min: number;
  readonly max: number;
  readonly first: number;
  /** No downgrade is possible. */
  readonly staysUp?: true;
}

/** Ours: from level 1 on the metadata may hold ACLs, credentials and quotas. It rises with the first of them. */
export const SECURITY_VERSION = 'security.version';

/**
 * The features that a cluster agrees on (KIP-584), by Kafka's numbers: metadata.version 33 is that of 4.4.0.
 * Brokers offer what stands here, and the controller accepts just that. A level of what is not there yet changes nothing.
 * Without eligible leader replicas, which came with metadata.version 23, records would be lost (P11).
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

/** Whether the cluster has left behind the versions that cannot read ACLs, credentials and quotas. */
export function hasSecurityRecords(image: { readonly features: ReadonlyMap<string, number> }): boolean {
  return image.features.has(SECURITY_VERSION);
}
