// Encodes and decodes Kafka's requests and responses, and the records of its internal topics. Start with schema.ts, the
// language of the message tables. compile.ts turns a table into a reader and a writer for each version, codec.ts
// applies them, and frame.ts adds the size and the header. apis.ts lists the APIs. Limits of a request:
// request-reader.ts. Subscriptions and assignments of classic groups: consumer-protocol.ts. Stored records:
// group-record.ts, transaction-record.ts and metadata-record-table.ts.
//
// messages/  The fields and versions of each API, in a file that begins with its key, such as 01-fetch.ts.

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
