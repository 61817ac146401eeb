import type { AnyProducerRecord, ProducerRecord } from '../record.ts';

type Content = AnyProducerRecord['key'];

/** The record with a Buffer over the same memory in place of each Uint8Array; the record itself if it has none. */
export function withBuffers(record: AnyProducerRecord): ProducerRecord {
  const { key, value, headers } = record;
  if (!isPlain(key) && !isPlain(value) && !headers?.some(([, content]) => isPlain(content)))
    return record as ProducerRecord;
  return {
    ...record,
    ...(key !== undefined && { key: toBuffer(key) }),
    value: toBuffer(value),
    ...(headers && { headers: headers.map(([name, content]) => [name, toBuffer(content)]) }),
  } as ProducerRecord;
}

function isPlain(content: Content): content is Uint8Array {
  return ArrayBuffer.isView(content) && !Buffer.isBuffer(content);
}

function toBuffer(content: Content): Content {
  return isPlain(content) ? Buffer.from(content.buffer, content.byteOffset, content.length) : content;
}
