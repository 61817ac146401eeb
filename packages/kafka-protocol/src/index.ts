export type { Api } from './api.ts';
export {
  type ApiName,
  apiByKey,
  apis,
  type RequestInputOf,
  type RequestOf,
  type ResponseInputOf,
  type ResponseOf,
} from './apis.ts';
export { decodeRequest, decodeResponse, encodeRequest, encodeResponse } from './codec.ts';
export {
  type Assignment,
  readAssignment,
  readSubscription,
  type Subscription,
  writeAssignment,
  writeSubscription,
} from './consumer-protocol.ts';
export { CoordinatorRecords } from './coordinator-record.ts';
export { encodedOnce } from './encoded-once.ts';
export { findOutOfRange } from './find-out-of-range.ts';
export {
  type RequestHeader,
  readRequestHeader,
  readResponseHeader,
  requestFrame,
  requestParts,
  responseFrame,
  responseFrameInSteps,
  responseParts,
} from './frame.ts';
export { type GroupRecord, type GroupRecordType, groupRecords } from './group-record.ts';
export {
  decodeMetadataRecord,
  encodeMetadataRecord,
  type MetadataRecord,
  type MetadataRecordOf,
  type MetadataRecordType,
  metadataRecord,
} from './metadata-record.ts';
export { ResourceType } from './resource-type.ts';
export { completed, type Field, isIn, isNullableIn, type Message, type MessageInput } from './schema.ts';
export { type TransactionRecord, transactionRecords } from './transaction-record.ts';
