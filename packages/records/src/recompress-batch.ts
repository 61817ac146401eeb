import { Attribute, attributesOf, Field, FRAME_BYTES, HEADER_BYTES, sealBatch } from './batch-header.ts';
import { type Compression, codeOfCompression, compress } from './compression.ts';
import { decompressRecords } from './decode-batch.ts';

/**
 * Returns a copy of the batch that is compressed with another codec. Throws a MoldauError if the records cannot be
 * decompressed. With gzip it throws MESSAGE_TOO_LARGE if the output exceeds `maxBytes`.
 */
export function recompressBatch(batch: Buffer, compression: Compression, maxBytes?: number): Buffer {
  const compressed = compress(compression, decompressRecords(batch, 0).buffer, maxBytes);
  const recompressed = Buffer.concat([batch.subarray(0, HEADER_BYTES), compressed]);
  recompressed.writeInt32BE(recompressed.length - FRAME_BYTES, Field.batchLength);
  const otherAttributes = attributesOf(batch) & ~Attribute.codec;
  recompressed.writeInt16BE(otherAttributes | codeOfCompression(compression), Field.attributes);
  sealBatch(recompressed, 0);
  return recompressed;
}
