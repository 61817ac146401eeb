import { type Configuration, Errors, errorInfo, type TopicId, ZERO_UUID } from '@moldau/core';
import { type ApiName, apis, completed, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { AclResource, CLUSTER_NAME, type Denial, Operation, type RequestAccess } from '@moldau/security';
import type { ClusterImage } from '../cluster-image.ts';

/** What an access rule needs in addition to the request. */
export interface AuthorizationContext {
  readonly authorizer: RequestAccess;
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly version: number;
}

export type AccessDecision<Name extends ApiName> =
  /** The request is denied entirely, so no handler runs (W15). */
  | { readonly response: ResponseInputOf<Name> }
  /**
   * The handler gets `request`. `complete` adds the denied items to its response and removes what the client may not
   * see.
   */
  | {
      readonly request: RequestOf<Name>;
      complete(response: ResponseInputOf<Name>): ResponseInputOf<Name>;
    };

/**
 * Authorizes the requests of one API. It returns undefined if everything is allowed and the response needs no
 * filtering.
 */
export type AccessRule<Name extends ApiName> = (
  request: RequestOf<Name>,
  context: AuthorizationContext,
) => AccessDecision<Name> | undefined;

export type AccessRules<Names extends ApiName> = { readonly [Name in Names]: AccessRule<Name> };

/** Checks the permission that a request needs as a whole. */
export type RequiredPermission<Name extends ApiName> = (
  request: RequestOf<Name>,
  context: AuthorizationContext,
) => Denial | undefined;

/** Builds the response to a denied request. Omitted fields get their defaults. */
export type DenialResponse<Name extends ApiName> = (
  denial: Denial,
  request: RequestOf<Name>,
  version: number,
) => Partial<ResponseInputOf<Name>>;

type ListsOf<Message> = {
  [Field in keyof Message]-?: NonNullable<Message[Field]> extends readonly unknown[] ? Field : never;
}[keyof Message];

export type ItemOf<List> = NonNullable<List> extends readonly (infer Item)[] ? Item : never;

/** The rule for APIs that need no permission. */
export const open = (): undefined => undefined;

/**
 * Allows or denies the whole request. Without `denialResponse`, the error goes into the response's top-level fields.
 */
export function perRequest<Name extends ApiName>(
  name: Name,
  demand: RequiredPermission<Name>,
  denialResponse?: DenialResponse<Name>,
): AccessRule<Name> {
  return (request, context) => {
    const denial = demand(request, context);
    return denial && respondWith(name, denialResponse?.(denial, request, context.version) ?? denial);
  };
}

export function onCluster(operation: number): (request: unknown, context: AuthorizationContext) => Denial | undefined {
  return (_request, { authorizer }) => authorizer.authorize(operation, AclResource.CLUSTER, CLUSTER_NAME);
}

/** Authorizes each item of a list separately. `deny` returns the response item for one that is not allowed. */
export function perItem<
  Name extends ApiName,
  In extends ListsOf<RequestOf<Name>>,
  Out extends ListsOf<ResponseInputOf<Name>>,
>(
  name: Name,
  requestField: In,
  responseField: Out,
  deny: (
    part: ItemOf<RequestOf<Name>[In]>,
    context: AuthorizationContext,
  ) => ItemOf<ResponseInputOf<Name>[Out]> | undefined,
): AccessRule<Name> {
  return (request, context) => {
    const parts = split((request[requestField] ?? []) as never[], deny, context);
    if (parts === undefined) return undefined;
    if (parts.allowed.length === 0) return respondWith(name, { [responseField]: parts.merge([]) });
    return {
      request: { ...request, [requestField]: parts.allowed },
      complete: (response) => ({
        ...response,
        [responseField]: parts.merge((response[responseField] ?? []) as never[]),
      }),
    };
  };
}

export interface Split<Part, Response> {
  readonly allowed: readonly Part[];
  /** Merges the denials with the responses to `allowed`, in request order. */
  merge(responses: readonly Response[]): Response[];
}

/** Separates the allowed parts from the denied ones. Returns undefined, without allocating, if none is denied. */
export function split<Part, Response>(
  parts: readonly Part[],
  deny: (part: Part, context: AuthorizationContext) => Response | undefined,
  context: AuthorizationContext,
): Split<Part, Response> | undefined {
  let denials: Map<number, Response> | undefined;
  for (let index = 0; index < parts.length; index++) {
    const denial = deny(parts[index]!, context);
    if (denial === undefined) continue;
    denials ??= new Map();
    denials.set(index, denial);
  }
  return denials && splitAt(parts, denials);
}

function splitAt<Part, Response>(
  parts: readonly Part[],
  denials: ReadonlyMap<number, Response>,
): Split<Part, Response> {
  return {
    allowed: parts.filter((_, index) => !denials.has(index)),
    merge(responses) {
      // A handler responds once to a duplicate item, so there may be fewer responses than parts.
      let next = 0;
      const merged = parts.map((_, index) => denials.get(index) ?? responses[next++]);
      return [...merged.filter((response) => response !== undefined), ...responses.slice(next)];
    },
  };
}

/** Applies `second` only if `first` allows the request. `first` must allow or deny the request as a whole. */
export function inOrder<Name extends ApiName>(first: AccessRule<Name>, second: AccessRule<Name>): AccessRule<Name> {
  return (request, context) => first(request, context) ?? second(request, context);
}

/** Skips `rule` if the client has this permission on the cluster. */
export function unlessOnCluster<Name extends ApiName>(operation: number, rule: AccessRule<Name>): AccessRule<Name> {
  return (request, context) =>
    context.authorizer.tryAuthorize(operation, AclResource.CLUSTER, CLUSTER_NAME) ? undefined : rule(request, context);
}

/** Applies `rule`, then uses `show` to reduce the handler's response to what the client may see at that time. */
export function filteringResponse<Name extends ApiName>(
  rule: AccessRule<Name>,
  show: (
    response: ResponseInputOf<Name>,
    context: AuthorizationContext,
    request: RequestOf<Name>,
  ) => ResponseInputOf<Name>,
): AccessRule<Name> {
  return (request, context) => {
    const decision = rule(request, context);
    if (decision !== undefined && 'response' in decision) return decision;
    return {
      request: decision?.request ?? request,
      complete(response) {
        const shown = show(response, context, request);
        return decision?.complete(shown) ?? shown;
      },
    };
  };
}

/** Builds a response from `fields`, ignoring those that this API's response does not have. */
export function respondWith<Name extends ApiName>(name: Name, fields: object): AccessDecision<Name> {
  return { response: completed(apis[name].response.fields, fields) as unknown as ResponseInputOf<Name> };
}

const UNKNOWN_ID: Denial = {
  errorCode: Errors.UNKNOWN_TOPIC_ID,
  errorMessage: errorInfo(Errors.UNKNOWN_TOPIC_ID).meaning,
};

/**
 * Authorizes an operation on a topic. The id takes precedence over the name, as in the handlers. An unknown id is
 * rejected here: otherwise its topic could appear before the handler runs, and be accessed without authorization. The
 * error reveals the topic's name only to a client that may describe it.
 */
export function authorizeTopic(
  { authorizer, image }: Pick<AuthorizationContext, 'authorizer' | 'image'>,
  operation: number,
  name: string,
  topicId: TopicId = ZERO_UUID,
): Denial | undefined {
  const { TOPIC } = AclResource;
  const known = image.topics.get(topicId)?.name;
  if (known === undefined) return topicId === ZERO_UUID ? authorizer.authorize(operation, TOPIC, name) : UNKNOWN_ID;
  if (authorizer.tryAuthorize(operation, TOPIC, known)) return undefined;
  return authorizer.authorize(
    operation,
    TOPIC,
    known,
    mayDescribe({ authorizer }, known) ? known : `with the id ${topicId}`,
  );
}

/** Whether the client may describe the topic. It writes nothing to the audit log, so it suits filtering lists. */
export function mayDescribe({ authorizer }: Pick<AuthorizationContext, 'authorizer'>, topic: string): boolean {
  return authorizer.permissions.may(Operation.DESCRIBE, AclResource.TOPIC, topic);
}
