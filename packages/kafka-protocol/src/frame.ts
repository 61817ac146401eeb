// The framing of Kafka messages on a connection: an int32 size, a header, and the body.
import { type FileRegion, onlyBuffers, totalLength } from '@moldau/core';
import { type Api, isFlexible } from './api.ts';
import { apiByKey, apis } from './apis.ts';
import { expectVersion } from './codec.ts';
import { MessageReader } from './message-reader.ts';
import { MessageWriter } from './message-writer.ts';
import type { Fields, MessageInput } from './schema.ts';

const SIZE_BYTES = 4;

export interface RequestHeader {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  /** The position of the body. It is reliable only if the API and its version are supported. */
  readonly bodyAt: number;
}

/** Reads the request header at `at`, after the size. Throws a MoldauError (INVALID_REQUEST) if it is malformed. */
export function readRequestHeader(frame: Buffer, at = 0): RequestHeader {
  const reader = new MessageReader(frame, at);
  const apiKey = reader.int16();
  const apiVersion = reader.int16();
  const correlationId = reader.int32();
  const clientId = reader.nullableText(reader.int16());
  const api = apiByKey(apiKey);
  if (api !== undefined && isFlexible(api, apiVersion)) reader.skipTags();
  return { apiKey, apiVersion, correlationId, clientId, bodyAt: reader.position };
}

/** Encodes a complete request, including its size. */
export function requestFrame<F extends Fields>(
  api: Api<F>,
  header: Pick<RequestHeader, 'apiVersion' | 'correlationId' | 'clientId'>,
  request: MessageInput<F>,
): Buffer {
  return Buffer.concat(requestParts(api, header, request));
}

/** Like `requestFrame`, but as buffers for one `writev`. Large batches are not copied. */
export function requestParts<F extends Fields>(
  api: Api<F>,
  header: Pick<RequestHeader, 'apiVersion' | 'correlationId' | 'clientId'>,
  request: MessageInput<F>,
): Buffer[] {
  const { apiVersion } = header;
  expectVersion(api, apiVersion);
  const writer = new MessageWriter();
  writer.skip(SIZE_BYTES);
  writer.int16(api.key);
  writer.int16(apiVersion);
  writer.int32(header.correlationId);
  writer.string(header.clientId);
  if (isFlexible(api, apiVersion)) writer.unsignedVarint(0);
  api.request.write(writer, apiVersion, request);
  return onlyBuffers(sized(writer));
}

/** Encodes a complete response, including its size, as buffers for one `writev`. Large batches are not copied. */
export function responseFrame<F extends Fields>(
  api: Api<Fields, F>,
  version: number,
  correlationId: number,
  response: MessageInput<F>,
): Buffer[] {
  return onlyBuffers(responseParts(api, version, correlationId, response));
}

/** Like `responseFrame`, but the records may be file regions, which are passed through unchanged. */
export function responseParts<F extends Fields>(
  api: Api<Fields, F>,
  version: number,
  correlationId: number,
  response: MessageInput<F>,
): (Buffer | FileRegion)[] {
  const writer = beginResponse(api, version, correlationId);
  api.response.write(writer, version, response);
  return sized(writer);
}

/** Like `responseFrame`, but yields periodically for a large response. `response` must not change meanwhile. */
export function* responseFrameInSteps<F extends Fields>(
  api: Api<Fields, F>,
  version: number,
  correlationId: number,
  response: MessageInput<F>,
): Generator<undefined, Buffer[]> {
  const writer = beginResponse(api, version, correlationId);
  yield* api.response.writeInSteps(writer, version, response);
  return onlyBuffers(sized(writer));
}

function beginResponse(api: Api, version: number, correlationId: number): MessageWriter {
  expectVersion(api, version);
  const writer = new MessageWriter();
  writer.skip(SIZE_BYTES);
  writer.int32(correlationId);
  if (hasTaggedHeader(api, version)) writer.unsignedVarint(0);
  return writer;
}

/** Reads the response header at `at`, after the size. The body starts at `bodyAt`. */
export function readResponseHeader(
  api: Api,
  version: number,
  frame: Buffer,
  at = 0,
): { readonly correlationId: number; readonly bodyAt: number } {
  const reader = new MessageReader(frame, at);
  const correlationId = reader.int32();
  if (hasTaggedHeader(api, version)) reader.skipTags();
  return { correlationId, bodyAt: reader.position };
}

/** ApiVersions responses always use header version 0, because the client does not know the broker's versions yet. */
function hasTaggedHeader(api: Api, version: number): boolean {
  return isFlexible(api, version) && api.key !== apis.apiVersions.key;
}

function sized(writer: MessageWriter): (Buffer | FileRegion)[] {
  const parts = writer.parts();
  const total = totalLength(parts);
  (parts[0] as Buffer).writeInt32BE(total - SIZE_BYTES, 0);
  return parts;
}
