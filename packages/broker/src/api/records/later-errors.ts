import { type ErrorCode, Errors } from '@moldau/core';
import type { ApiName } from '@moldau/kafka-protocol';
import type { ApiHandler } from '../../requests/api-handler.ts';

interface LaterError {
  readonly error: ErrorCode;
  /** The first version whose clients know it. */
  readonly since: number;
  /** What older ones get: an error that makes them do the same. */
  readonly before: ErrorCode;
}

const { KAFKA_STORAGE_ERROR, LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER, OFFSET_NOT_AVAILABLE } = Errors;

/** Errors that came with a later version of a request. Older clients fail for good on a code that they do not know. */
const laterErrors: Readonly<Partial<Record<ApiName, LaterError>>> = {
  produce: { error: KAFKA_STORAGE_ERROR, since: 4, before: NOT_LEADER_OR_FOLLOWER },
  fetch: { error: KAFKA_STORAGE_ERROR, since: 6, before: NOT_LEADER_OR_FOLLOWER },
  listOffsets: { error: OFFSET_NOT_AVAILABLE, since: 5, before: LEADER_NOT_AVAILABLE },
  deleteTopics: { error: Errors.TOPIC_DELETION_DISABLED, since: 3, before: Errors.INVALID_REQUEST },
};

/** The same handler, which answers old versions with errors of their time. */
export function withErrorsOfItsTime(handler: ApiHandler): ApiHandler {
  const later = laterErrors[handler.name];
  if (later === undefined) return handler;
  return {
    ...handler,
    handle(request, context, reply) {
      if (context.apiVersion >= later.since) return handler.handle(request, context, reply);
      handler.handle(request, context, (response) => reply(translated(response, later)));
    },
  };
}

/** A copy of an answer, or of a part of it, in which the older error stands for the later one. */
function translated<Part>(part: Part, { error, before }: LaterError): Part {
  const translate = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(translate);
    if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return value;
    const fields = Object.entries(value).map(([name, field]) => {
      if (name === 'records') return [name, field]; // they may be regions, of which a copy is none
      return [name, name === 'errorCode' && field === error ? before : translate(field)];
    });
    return Object.fromEntries(fields);
  };
  return translate(part) as Part;
}
