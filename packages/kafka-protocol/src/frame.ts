// What stands around a message on a Kafka connection: the size of the rest, a header, the body.
import { type FileRegion, onlyBuffers } from '@moldau/core';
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
  /** Where the body begins, if this package knows the request in this version. */
  readonly bodyAt: number;
}

/** Reads the header at `at`, behind the size. Throws a MoldauError (INVALID_REQUEST) if there is none. */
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

/** A whole request, from its size on. */
export function requestFrame<F extends Fields>(
  api: Api<F>,
  header: Pick<RequestHeader, 'apiVersion' | 'correlationId' | 'clientId'>,
  request: MessageInput<F>,
): Buffer {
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
  return Buffer.concat(onlyBuffers(sized(writer)));
}

/** A whole response, from its size on, in pieces for one `writev`: record batches are among them as they came. */
export function responseFrame<F extends Fields>(
  api: Api<Fields, F>,
  version: number,
  correlationId: number,
  response: MessageInput<F>,
): Buffer[] {
  return onlyBuffers(responseParts(api, version, correlationId, response));
}

/** The same for one whose records may be regions: they are among the parts as they came. */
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

/** The same for one that may be long. Yields where others may have their turn; meanwhile `response` must not change. */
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

/** Reads the header of the response at `at`, behind the size; the body is decoded from `bodyAt`. */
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

/** ApiVersions alone is answered under the oldest header: its reader does not know yet what the broker speaks. */
function hasTaggedHeader(api: Api, version: number): boolean {
  return isFlexible(api, version) && api.key !== apis.apiVersions.key;
}

function sized(writer: MessageWriter): (Buffer | FileRegion)[] {
  const parts = writer.parts();
  const total = parts.reduce((sum, part) => sum + part.length, 0);
  (parts[0] as Buffer).writeInt32BE(total - SIZE_BYTES, 0);
  return parts;
}
