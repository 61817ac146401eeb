import type { ErrorCode, Hold, Part, ResponseMemory } from '@moldau/core';
import {
  type ApiName,
  apis,
  completed,
  isIn,
  type RequestInputOf,
  type RequestOf,
  type ResponseInputOf,
} from '@moldau/kafka-protocol';
import type { AuthorizationContext } from '@moldau/metadata';
import type { Requester } from './requester.ts';

export interface RequestContext {
  /** The Kafka API version of the request. gRPC requests use the latest version. */
  readonly apiVersion: number;
  readonly requester: Requester;
  /** The same object for all requests of one connection or gRPC stream. */
  readonly connection: object;
  /**
   * Lets the handler authorize what the API's access rule cannot, such as the topics of a fetch session. Undefined if
   * authorization is disabled.
   */
  readonly auth?: AuthorizationContext | undefined;
  /**
   * The pooled buffer that the request's `bytes` fields point into. Releasing it allows its reuse, so a handler may do
   * that only if every remaining user of those bytes has its own `Hold` on the buffer.
   */
  readonly frame?: Hold | undefined;
  /**
   * Whether the response may refer to ranges of segment files (`FileRegion`) instead of copying records. The handler
   * must then reply synchronously after reading them, before their files can be closed.
   */
  readonly takesRegions: boolean;
  /**
   * The quota's limit on record bytes in the response. The first batch may exceed it, but 0 means no records at all.
   */
  readonly bytesMax?: number | undefined;
  /** Limits the records that the response may have in memory. */
  readonly responseMemory?: ResponseMemory;
  /** Charges the records of the response to the memory budget, until they are sent. Call it just before the reply. */
  chargeResponse?(records: readonly Part[]): void;
  /** Stops reading from the connection until the request is consumed. */
  pauseUntilConsumed?(): void;
  /** Returns the memory of a Produce request to the budget before the response, because the logs now count its batches. */
  consumed?(): void;
  /** Hands over the holds on pooled memory that the response refers to. Call it at most once, before the reply. */
  releaseWhenSent?(holds: readonly Hold[]): void;
  /** Registers a callback for the case that the client disconnects before the response is ready. */
  whenAbandoned(cancel: () => void): void;
  /** Registers a callback for the end of the connection, which may come long after the response. Returns its removal. */
  whenDisconnected(disconnected: () => void): () => void;
  /** Fails the request. A handler calls this instead of throwing once `handle` has returned. */
  readonly failed: (error: unknown) => void;
  /** Runs `step` when other clients have had their share of the event loop, and before this client's next request begins. */
  continueWith(step: () => void): void;
  /** Wraps an asynchronous callback, so that an exception fails this request instead of crashing the node. */
  guard<Args extends unknown[]>(work: (...args: Args) => void): (...args: Args) => void;
}

export type Reply<Name extends ApiName> = (response: ResponseInputOf<Name>) => void;

export interface RequestError {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string;
}

/** Builds the response to a request that failed as a whole or whose outcome is unknown. */
export type FailedResponse<Name extends ApiName> = (
  request: RequestInputOf<Name>,
  error: RequestError,
) => ResponseInputOf<Name>;

/**
 * Handles one Kafka API for both protocols. Requests and responses are plain data with the fields of the latest
 * version. `reply` is called once, synchronously or later.
 */
export interface ApiHandler<Name extends ApiName = ApiName> {
  readonly name: Name;
  /** The version range that ApiVersions advertises. `@moldau/kafka-protocol` must support all of it. */
  readonly versions: { readonly min: number; readonly max: number };
  /** Builds the response when the whole request fails. Needed if the response has no top-level error code. */
  readonly failedResponse?: FailedResponse<Name>;
  handle(request: RequestOf<Name>, context: RequestContext, reply: Reply<Name>): void;
}

/** Creates a handler for all versions that the codec supports, up to `maxVersion`. */
export function apiHandler<Name extends ApiName>(
  name: Name,
  handle: ApiHandler<Name>['handle'],
  maxVersion: number = apis[name].versions.max,
): ApiHandler<Name> {
  return { name, versions: { min: apis[name].versions.min, max: maxVersion }, handle };
}

/** Builds the response to a request that failed as a whole. Returns undefined if this version cannot express that. */
export function failedResponse<Name extends ApiName>(
  { name, failedResponse: perItem }: ApiHandler<Name>,
  request: RequestOf<Name>,
  version: number,
  error: RequestError,
): ResponseInputOf<Name> | undefined {
  if (perItem !== undefined) return perItem(request as unknown as RequestInputOf<Name>, error);
  const { fields } = apis[name].response;
  if (!('errorCode' in fields && isIn(fields.errorCode, version))) return undefined;
  return completed(fields, { errorCode: error.errorCode }) as unknown as ResponseInputOf<Name>;
}
