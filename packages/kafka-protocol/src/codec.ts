import { MoldauError } from '@moldau/core';
import type { Api } from './api.ts';
import type { MessageCodec } from './message-codec.ts';
import { MessageReader } from './message-reader.ts';
import { MessageWriter } from './message-writer.ts';
import { RequestReader } from './request-reader.ts';
import type { Fields, Message, MessageInput } from './schema.ts';

// Encodes and decodes message bodies, without size or header. Decoders start at `at` and ignore trailing bytes, as
// Kafka does. They throw only a MoldauError (UNSUPPORTED_VERSION or INVALID_REQUEST). Encoders throw
// UNSUPPORTED_VERSION if the version lacks a field that is not ignorable and has a non-default value.

export function encodeRequest<F extends Fields>(api: Api<F>, version: number, value: MessageInput<F>): Buffer {
  return encode(api, api.request, version, value);
}

export function decodeRequest<F extends Fields>(api: Api<F>, version: number, body: Buffer, at = 0): Message<F> {
  return decode(api, api.request, version, new RequestReader(body, at));
}

export function encodeResponse<F extends Fields>(api: Api<Fields, F>, version: number, value: MessageInput<F>): Buffer {
  return encode(api, api.response, version, value);
}

/**
 * Unlike requests, responses have no limit on array items unless the caller sets one. They come from a broker that the
 * caller chose, and can be very large, such as the configs of 3,000 topics.
 */
export function decodeResponse<F extends Fields>(
  api: Api<Fields, F>,
  version: number,
  body: Buffer,
  at = 0,
  itemsMax = Number.POSITIVE_INFINITY,
): Message<F> {
  return decode(api, api.response, version, new MessageReader(body, at, itemsMax));
}

function encode<F extends Fields>(api: Api, codec: MessageCodec<F>, version: number, value: MessageInput<F>): Buffer {
  expectVersion(api, version);
  const writer = new MessageWriter();
  codec.write(writer, version, value);
  return writer.finish();
}

function decode<F extends Fields>(
  api: Api,
  codec: MessageCodec<F>,
  version: number,
  reader: MessageReader,
): Message<F> {
  expectVersion(api, version);
  return codec.read(reader, version);
}

/** Throws for an unsupported version. Codecs are compiled per version, so such a version must never reach them. */
export function expectVersion(api: Api, version: number): void {
  const { min, max } = api.versions;
  if (version >= min && version <= max) return;
  throw new MoldauError('UNSUPPORTED_VERSION', `${api.name} supports versions ${min} to ${max}, not ${version}`);
}
