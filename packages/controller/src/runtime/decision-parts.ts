import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';

/** Records written and replayed within a few milliseconds. */
const WEIGHT_MAX = 200;
/** Of names, a setting or an answer; nothing else in a record is long. */
const CHARACTERS_PER_WEIGHT = 1000;

/**
 * Splits what one decision writes into batches, each little enough for one turn of the loop. When there are several they
 * stand between the marks of a metadata transaction (KIP-868), so that all of them count or none.
 */
export function decisionParts(records: readonly MetadataRecord[]): MetadataRecord[][] {
  const parts: MetadataRecord[][] = [];
  let room = 0;
  for (const record of records) {
    const weight = 1 + lengthOf(record) / CHARACTERS_PER_WEIGHT;
    if (parts.length === 0 || weight > room) {
      parts.push([]);
      room = WEIGHT_MAX;
    }
    parts.at(-1)!.push(record);
    room -= weight;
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
