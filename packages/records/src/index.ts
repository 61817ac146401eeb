export { AbortedBatches, type AbortedTransaction } from './aborted-batches.ts';
export { BatchBuilder, type BatchMemory, type RecordContent, recordBytes } from './batch-builder.ts';
export {
  Attribute,
  attributesOf,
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
export { type BatchFault, checkBatch, checkProducedBatch } from './check-batch.ts';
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
export { filterRecords, type RecordVisitor, scanKeys } from './filter-records.ts';
export { INT64_MAX, readInt64, writeInt64 } from './int64.ts';
export { murmur2 } from './murmur2.ts';
export { recompressBatch } from './recompress-batch.ts';
export { scanRecords } from './scan-records.ts';
export { type RecordSummary, summarizeRecords } from './summarize-records.ts';
