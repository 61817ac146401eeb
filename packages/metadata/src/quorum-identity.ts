import { type MetadataRecordOf, metadataRecord } from '@moldau/kafka-protocol';
import { hasOperations } from './features.ts';

/** Identifies one history of the metadata log (R24), and says how its quorum began. */
export interface QuorumIdentity {
  readonly id: string;
  /** The number of founders, or of the static voters at a migration. It raises the default size of the quorum. */
  readonly firstVoters: number;
  /** True until the quorum has had `firstVoters` voters. Brokers stay fenced meanwhile. */
  readonly awaitsFounders: boolean;
}

/**
 * Whether a majority of the static voters has founded the cluster, which stays at level 0 only until the others run. Older
 * versions write no identity at level 0, so an upgraded cluster has none.
 */
export function awaitsLateFounders(image: {
  readonly quorum: QuorumIdentity | undefined;
  readonly features: ReadonlyMap<string, number>;
}): boolean {
  return image.quorum !== undefined && !hasOperations(image);
}

export function quorumRecord(quorum: QuorumIdentity): MetadataRecordOf<'NoOpRecord'> {
  return metadataRecord('NoOpRecord', { quorum });
}
