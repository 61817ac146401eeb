import { Attribute, attributesOf, Field, FRAME_BYTES, HEADER_BYTES, sealBatch } from './batch-header.ts';
import { type Compression, codeOfCompression, compress } from './compression.ts';
import { unpackRecords } from './decode-batch.ts';

/**
 * Returns a copy of the batch that is compressed with another codec. Throws a MoldauError if the records cannot be
 * decompressed. For `maxBytes`, see `compress`.
 */
export function repackBatch(batch: Buffer, compression: Compression, maxBytes?: number): Buffer {
  const packed = compress(compression, unpackRecords(batch, 0).buffer, maxBytes);
  const repacked = Buffer.concat([batch.subarray(0, HEADER_BYTES), packed]);
  repacked.writeInt32BE(repacked.length - FRAME_BYTES, Field.batchLength);
  const otherAttributes = attributesOf(batch) & ~Attribute.codec;
  repacked.writeInt16BE(otherAttributes | codeOfCompression(compression), Field.attributes);
  sealBatch(repacked, 0);
  return repacked;
}
