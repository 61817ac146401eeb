import type { NodeId } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { type BrokerRegistration, type ClusterImage, hasSecurityRecords, SECURITY_VERSION } from '@moldau/metadata';
import { NO_OUTCOME, type Outcome } from '../decision.ts';

/**
 * The `security.version` level that each voter has announced to this leader. It is undefined until the voter fetches.
 */
export type VoterLevels = ReadonlyMap<NodeId, number | undefined>;

/**
 * Guards the first ACL, credential or quota record. An older node stops at an unknown record type, so that record is
 * written only after every broker and voter has announced support. `security.version` is raised together with it.
 */
export class SecurityVersion {
  readonly #image: ClusterImage;
  readonly #voters: () => VoterLevels;

  constructor(image: ClusterImage, voters: () => VoterLevels) {
    this.#image = image;
    this.#voters = voters;
  }

  /** Returns why security records cannot be written yet, or undefined if they can. */
  unsupportedReason(): string | undefined {
    if (hasSecurityRecords(this.#image)) return undefined;
    const { brokers } = this.#image;
    const voters = [...this.#voters()];
    const old = new Set([
      ...[...brokers.values()].filter((broker) => !readsSecurityRecords(broker)).map(({ id }) => id),
      ...voters.filter(([, level]) => level === 0).map(([id]) => id),
    ]);
    if (old.size > 0)
      return `an earlier version on ${nodes([...old])} cannot read users, ACLs or quotas: upgrade first, or unregister a broker that is gone for good`;
    const silent = voters.filter(([id, level]) => level === undefined && !brokers.has(id)).map(([id]) => id);
    return silent.length === 0
      ? undefined
      : `the controller has not heard from ${nodes(silent)}: every voter must run when the first user, ACL or quota is made`;
  }

  /**
   * Wraps the records in an outcome, raising `security.version` first if needed. The caller must have checked
   * `unsupportedReason`.
   */
  outcome(records: readonly MetadataRecord[]): Outcome {
    if (records.length === 0) return NO_OUTCOME;
    return { records: hasSecurityRecords(this.#image) ? records : [securityLevelRecord(), ...records], reports: [] };
  }
}

export function securityLevelRecord(): MetadataRecord {
  return metadataRecord('FeatureLevelRecord', { name: SECURITY_VERSION, featureLevel: 1 });
}

export function readsSecurityRecords({ features }: Pick<BrokerRegistration, 'features'>): boolean {
  return features.some(({ name, max }) => name === SECURITY_VERSION && max >= 1);
}

function nodes(ids: readonly NodeId[]): string {
  return `${ids.length === 1 ? 'node' : 'nodes'} ${ids.toSorted((a, b) => a - b).join(', ')}`;
}
