// Builds and decodes the frames of the Kafka protocol.
import {
  type Api,
  type ApiName,
  apis,
  decodeResponse,
  type RequestInputOf,
  type ResponseOf,
  readResponseHeader,
  requestFrame,
} from '@moldau/kafka-protocol';

export const ALL_TOPICS = { topics: null, allowAutoTopicCreation: false, includeTopicAuthorizedOperations: false };

export function frameOf<Name extends ApiName>(
  name: Name,
  request: RequestInputOf<Name>,
  apiVersion = apis[name].versions.max,
  { correlationId = 1, clientId = 'raw' } = {},
): Buffer {
  return requestFrame(apis[name] as Api, { apiVersion, correlationId, clientId }, request as never);
}

/** Decodes a response frame without its size prefix. */
export function responseOf<Name extends ApiName>(name: Name, version: number, frame: Buffer): ResponseOf<Name> {
  const api = apis[name] as Api;
  return decodeResponse(api, version, frame, readResponseHeader(api, version, frame, 0).bodyAt) as ResponseOf<Name>;
}

export function sized(bytes: Uint8Array, claimed = bytes.length): Buffer {
  const size = Buffer.alloc(4);
  size.writeInt32BE(claimed);
  return Buffer.concat([size, bytes]);
}
