import { MoldauError } from '@moldau/core';
import type { Api } from './api.ts';
import type { MessageCodec } from './message-codec.ts';
import { MessageReader } from './message-reader.ts';
import { MessageWriter } from './message-writer.ts';
import { RequestReader } from './request-reader.ts';
import type { Fields, Message, MessageInput } from './schema.ts';

// Bodies without header or frame. Readers begin at `at`, ignore what follows the message, as Kafka does, and throw a
// MoldauError (UNSUPPORTED_VERSION, INVALID_REQUEST) and nothing else. Writers throw UNSUPPORTED_VERSION where a field
// has a value that matters and that the version cannot carry.

export function encodeRequest<F extends Fields>(api: Api<F>, version: number, value: MessageInput<F>): Buffer {
  return encode(api, api.request, version, value);
}

export function decodeRequest<F extends Fields>(api: Api<F>, version: number, body: Buffer, at = 0): Message<F> {
  return decode(api, api.request, version, new RequestReader(body, at));
}

export function encodeResponse<F extends Fields>(api: Api<Fields, F>, version: number, value: MessageInput<F>): Buffer {
  return encode(api, api.response, version, value);
}

/** Only those whom we asked send one, and 3,000 new topics with all their settings have to fit. */
export function decodeResponse<F extends Fields>(
  api: Api<Fields, F>,
  version: number,
  body: Buffer,
  at = 0,
): Message<F> {
  return decode(api, api.response, version, new MessageReader(body, at, Number.POSITIVE_INFINITY));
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

/** Code is compiled per version, so a version nobody knows must not get that far. */
export function expectVersion(api: Api, version: number): void {
  const { min, max } = api.versions;
  if (version >= min && version <= max) return;
  throw new MoldauError('UNSUPPORTED_VERSION', `${api.name} ${version}, where ${min} to ${max} are known`);
}
