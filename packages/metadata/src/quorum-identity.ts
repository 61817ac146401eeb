import { type MetadataRecordOf, metadataRecord } from '@moldau/kafka-protocol';

/** Identifies one history of the metadata log (R24), and says how its quorum began. */
export interface QuorumIdentity {
  readonly id: string;
  /** The number of founders, or of the static voters at a migration. It raises the default size of the quorum. */
  readonly firstVoters: number;
  /** True until the quorum has had `firstVoters` voters. Brokers stay fenced meanwhile. */
  readonly awaitsFounders: boolean;
}

export function quorumRecord(quorum: QuorumIdentity): MetadataRecordOf<'NoOpRecord'> {
  return metadataRecord('NoOpRecord', { quorum });
}
