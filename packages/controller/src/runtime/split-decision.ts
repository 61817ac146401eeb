import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';

/** The size limit of a batch, in short records: about as many as can be written and replayed in a few milliseconds. */
const WEIGHT_MAX = 200;
/** A record counts once more per this many characters. Only names, setting values and stored responses can be long. */
const CHARACTERS_PER_WEIGHT = 1000;

/**
 * Splits a decision's records into batches small enough for one event-loop iteration each. Several batches are wrapped
 * in a metadata transaction (KIP-868), so that they apply atomically.
 */
export function splitDecision(records: readonly MetadataRecord[]): MetadataRecord[][] {
  const parts: MetadataRecord[][] = [];
  let remaining = 0;
  for (const record of records) {
    const weight = 1 + lengthOf(record) / CHARACTERS_PER_WEIGHT;
    if (parts.length === 0 || weight > remaining) {
      parts.push([]);
      remaining = WEIGHT_MAX;
    }
    parts.at(-1)!.push(record);
    remaining -= weight;
  }
  if (parts.length > 1) {
    parts[0]!.unshift(metadataRecord('BeginTransactionRecord', {}));
    parts.at(-1)!.push(metadataRecord('EndTransactionRecord', {}));
  }
  return parts;
}

function lengthOf(record: MetadataRecord): number {
  if (record.type === 'ConfigRecord') return record.value?.length ?? 0;
  if (record.type === 'AccessControlEntryRecord')
    return record.resourceName.length + record.principal.length + record.host.length;
  if (record.type === 'UserScramCredentialRecord') return record.name.length + record.salt.length;
  if (record.type === 'ClientQuotaRecord') return record.entity.map(({ entityName }) => entityName).join().length;
  return record.type === 'NoOpRecord' ? record.response.length : 0;
}
