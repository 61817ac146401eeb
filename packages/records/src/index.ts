// Kafka's record batches (format v2), for brokers and clients. Start with batch-header.ts, which reads and writes the
// header in place. A producer encodes with batch-builder.ts. A broker validates with check-batch.ts (crc32c.ts) and
// summarize-records.ts, and compacts with filter-records.ts. A consumer skips aborted transactions with
// aborted-batches.ts, and decodes with decode-batch.ts. Transaction markers: control-records.ts. The hash of keys:
// murmur2.ts. compression.ts selects a codec: zlib-codecs.ts (gzip and zstd), snappy.ts or lz4.ts. Native packages load
// in native-module.ts. Timestamps that a number cannot hold: wide-timestamps.ts.
//
// scratch/  Decoders that decompress into one reused buffer, scratch-buffer.ts.

export { AbortedBatches, type AbortedTransaction } from './aborted-batches.ts';
export { BatchBuilder, type BatchMemory, type RecordContent, recordBytes } from './batch-builder.ts';
export {
  baseOffset,
  baseSequenceOf,
  baseTimestamp,
  batchBytes,
  compressionOf,
  crcOf,
  deleteHorizonOf,
  HEADER_BYTES,
  hasLogAppendTime,
  isControl,
  isTransactional,
  lastOffset,
  lastOffsetDelta,
  lastSequenceOf,
  leaderEpochOf,
  magicOf,
  maxTimestamp,
  nextOffset,
  producerEpochOf,
  producerIdOf,
  recordCountOf,
  sealBatch,
  splitBatches,
  stampAppendTime,
  stampBatch,
  stampMaxTimestamp,
  stampTransactional,
} from './batch-header.ts';
export { ByteReader } from './byte-reader.ts';
export { ByteWriter } from './byte-writer.ts';
export { type BatchFault, checkBatch, checkProducedBatch, hasRejectedLz4 } from './check-batch.ts';
export { type Compression, compress, compressionOfCode, decompress } from './compression.ts';
export {
  type ControlBatchFields,
  type ControlRecord,
  type ControlRecordType,
  decodeControlRecord,
  decodeControlRecords,
  encodeControlBatch,
  type KRaftVoter,
  type Voter,
  type VoterEndpoint,
} from './control-records.ts';
export { crc32c } from './crc32c.ts';
export {
  type DecodedRecord,
  decodeBatch,
  decodeRecords,
} from './decode-batch.ts';
export type { DecodeOptions, DecompressionMeter } from './decompress-records.ts';
export { type BatchToEncode, encodeBatch, type RecordToEncode } from './encode-batch.ts';
export {
  filterRecords,
  keyBytes,
  type RecordKey,
  type RecordVisitor,
  scanKeys,
  scanKeysInSlices,
  withoutRecords,
} from './filter-records.ts';
export { INT64_MAX, readInt64, writeInt64 } from './int64.ts';
export { murmur2 } from './murmur2.ts';
export { recompressBatch } from './recompress-batch.ts';
export { scanRecords } from './scan-records.ts';
export { type RecordSummary, summarizeRecords } from './summarize-records.ts';
export { exactTimestamps, hasWideTimestamps, isWideTimestamp, stampExactTimestamp } from './wide-timestamps.ts';
