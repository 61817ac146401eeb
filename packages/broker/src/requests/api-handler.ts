import type { ErrorCode, Hold } from '@moldau/core';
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
  /** gRPC requests count as the newest version. */
  readonly apiVersion: number;
  readonly requester: Requester;
  /** For what a rule cannot see in the request. Undefined: there is no access control. */
  readonly auth?: AuthorizationContext | undefined;
  /** The `bytes` fields of the request lie in it. A handler that lets anybody keep one without a hold leaves it alone. */
  readonly frame?: Hold | undefined;
  /** Records in the answer may be regions. Who made them replies in the same event. */
  readonly takesRegions: boolean;
  /** What a quota lets the answer hold of records, a first batch aside. 0: none at all. */
  readonly bytesMax?: number | undefined;
  /** Takes what to do when the client leaves before it has its answer. */
  whenAbandoned(cancel: () => void): void;
  /** The handler cannot answer; it says so instead of throwing when `handle` has returned. */
  readonly failed: (error: unknown) => void;
  /** Runs `step` when other clients have had their share of the event loop, and before this client's next request begins. */
  continueWith(step: () => void): void;
  /** For work that goes on after `handle` has returned: what it throws fails this request, and would end the node otherwise. */
  guard<Args extends unknown[]>(work: (...args: Args) => void): (...args: Args) => void;
}

export type Reply<Name extends ApiName> = (response: ResponseInputOf<Name>) => void;

export interface RequestError {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string;
}

/** The answer to a request of which nothing was done, or nothing is known. */
export type FailedResponse<Name extends ApiName> = (
  request: RequestInputOf<Name>,
  error: RequestError,
) => ResponseInputOf<Name>;

/**
 * One request of the Kafka protocol, whichever way it came: the newest version's fields as plain data in and out.
 * `reply` is called once, in this turn or later.
 */
export interface ApiHandler<Name extends ApiName = ApiName> {
  readonly name: Name;
  /** What is advertised; at most what the codec knows. */
  readonly versions: { readonly min: number; readonly max: number };
  /** Where the answer has an error for each thing asked about, and none of its own. */
  readonly failedResponse?: FailedResponse<Name>;
  handle(request: RequestOf<Name>, context: RequestContext, reply: Reply<Name>): void;
}

/** Serves every version the codec knows unless `maxVersion` says less. */
export function apiHandler<Name extends ApiName>(
  name: Name,
  handle: ApiHandler<Name>['handle'],
  maxVersion: number = apis[name].versions.max,
): ApiHandler<Name> {
  return { name, versions: { min: apis[name].versions.min, max: maxVersion }, handle };
}

/** Says that a request failed as a whole. Undefined where this version of the API has no words for it. */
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
