import { type ErrorCode, Errors } from '@moldau/core';
import type { ApiName } from '@moldau/kafka-protocol';
import type { ApiHandler } from '../../requests/api-handler.ts';

interface VersionedError {
  readonly error: ErrorCode;
  /** The first version that may return `error`. */
  readonly since: number;
  /** The error for older versions, to which clients react in the same way. */
  readonly fallback: ErrorCode;
}

const { KAFKA_STORAGE_ERROR, LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER, OFFSET_NOT_AVAILABLE } = Errors;

/** Errors that were added in a later API version. Older clients treat an unknown error code as fatal. */
const versionedErrors: Readonly<Partial<Record<ApiName, VersionedError>>> = {
  produce: { error: KAFKA_STORAGE_ERROR, since: 4, fallback: NOT_LEADER_OR_FOLLOWER },
  fetch: { error: KAFKA_STORAGE_ERROR, since: 6, fallback: NOT_LEADER_OR_FOLLOWER },
  listOffsets: { error: OFFSET_NOT_AVAILABLE, since: 5, fallback: LEADER_NOT_AVAILABLE },
  deleteTopics: { error: Errors.TOPIC_DELETION_DISABLED, since: 3, fallback: Errors.INVALID_REQUEST },
};

/** Wraps a handler, so that older API versions get only error codes that they know. */
export function withErrorDowngrade(handler: ApiHandler): ApiHandler {
  const versioned = versionedErrors[handler.name];
  if (versioned === undefined) return handler;
  return {
    ...handler,
    handle(request, context, reply) {
      if (context.apiVersion >= versioned.since) return handler.handle(request, context, reply);
      handler.handle(request, context, (response) => reply(downgrade(response, versioned)));
    },
  };
}

/** Deep-copies a response, replacing `error` with `fallback`. */
function downgrade<Part>(part: Part, { error, fallback }: VersionedError): Part {
  const translate = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(translate);
    if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return value;
    const fields = Object.entries(value).map(([name, field]) => {
      if (name === 'records') return [name, field]; // Records may be file regions, which cannot be copied.
      return [name, name === 'errorCode' && field === error ? fallback : translate(field)];
    });
    return Object.fromEntries(fields);
  };
  return translate(part) as Part;
}
