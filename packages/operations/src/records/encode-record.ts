import type { ProducerRecord } from '@moldau/client';

export type RecordPart = 'key' | 'value';

/** The header in which Confluent's serializers can put the schema id, instead of a prefix. */
export function schemaIdHeader(part: RecordPart): string {
  return `__${part}_schema_id`;
}

/** Replaces a key or value with bytes that begin with their schema id. A header with another id would override that. */
export function withEncoded<Fields extends Omit<ProducerRecord, 'topic'>>(
  record: Fields,
  part: RecordPart,
  bytes: Buffer,
): Fields {
  const headers = record.headers?.filter(([name]) => name !== schemaIdHeader(part)) ?? [];
  return { ...record, [part]: bytes, headers };
}
