import { Attribute, attributesOf, Field, FRAME_BYTES, HEADER_BYTES, sealBatch } from './batch-header.ts';
import { type Compression, codeOfCompression, compress } from './compression.ts';
import { withRecords } from './decompress-records.ts';

/**
 * Returns a copy of the batch that is compressed with another codec. Throws a MoldauError if the records cannot be
 * decompressed. With gzip it throws MESSAGE_TOO_LARGE if the output exceeds `maxBytes`.
 */
export function recompressBatch(batch: Buffer, compression: Compression, maxBytes?: number): Buffer {
  const recompressed = withRecords(batch, 0, {}, (records) =>
    Buffer.concat([batch.subarray(0, HEADER_BYTES), compress(compression, records.bytes(records.remaining), maxBytes)]),
  );
  recompressed.writeInt32BE(recompressed.length - FRAME_BYTES, Field.batchLength);
  const otherAttributes = attributesOf(batch) & ~Attribute.codec;
  recompressed.writeInt16BE(otherAttributes | codeOfCompression(compression), Field.attributes);
  sealBatch(recompressed, 0);
  return recompressed;
}
