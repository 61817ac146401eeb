import { type Configuration, Errors, errorInfo, type TopicId, ZERO_UUID } from '@moldau/core';
import { type ApiName, apis, completed, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { AclResource, CLUSTER_NAME, type Denial, type Judge, Operation } from '@moldau/security';
import type { ClusterImage } from '../cluster-image.ts';

/** What a rule knows beside the request. */
export interface AuthorizationContext {
  readonly judge: Judge;
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly version: number;
}

export type AccessDecision<Name extends ApiName> =
  /** Nothing is left to do, so no handler runs (W15). */
  | { readonly response: ResponseInputOf<Name> }
  /** The handler gets this request. `complete` adds the refused parts to its answer, and takes out what may not be seen. */
  | {
      readonly request: RequestOf<Name>;
      complete(response: ResponseInputOf<Name>): ResponseInputOf<Name>;
    };

/** The rights that one API takes. Undefined: all is allowed, and request and answer pass uncopied. */
export type AccessRule<Name extends ApiName> = (
  request: RequestOf<Name>,
  hearing: AuthorizationContext,
) => AccessDecision<Name> | undefined;

export type AccessRules<Names extends ApiName> = { readonly [Name in Names]: AccessRule<Name> };

/** What a whole request takes. */
export type RequiredPermission<Name extends ApiName> = (
  request: RequestOf<Name>,
  hearing: AuthorizationContext,
) => Denial | undefined;

/** The answer to a refused request, as far as it differs from the defaults of its fields. */
export type DenialResponse<Name extends ApiName> = (
  denial: Denial,
  request: RequestOf<Name>,
  version: number,
) => Partial<ResponseInputOf<Name>>;

type ListsOf<Message> = {
  [Field in keyof Message]-?: NonNullable<Message[Field]> extends readonly unknown[] ? Field : never;
}[keyof Message];

export type ItemOf<List> = NonNullable<List> extends readonly (infer Item)[] ? Item : never;

/** Everybody may. */
export const open = (): undefined => undefined;

/** All or nothing. Without `refusing` the answer has the error in fields of its own. */
export function perRequest<Name extends ApiName>(
  name: Name,
  demand: RequiredPermission<Name>,
  refusing?: DenialResponse<Name>,
): AccessRule<Name> {
  return (request, hearing) => {
    const denial = demand(request, hearing);
    return denial && respondWith(name, refusing?.(denial, request, hearing.version) ?? denial);
  };
}

export function onCluster(operation: number): (request: unknown, hearing: AuthorizationContext) => Denial | undefined {
  return (_request, { judge }) => judge.demand(operation, AclResource.CLUSTER, CLUSTER_NAME);
}

/** Each item of a list stands for itself. `refuse` gives the answer to one that is not allowed. */
export function perItem<
  Name extends ApiName,
  In extends ListsOf<RequestOf<Name>>,
  Out extends ListsOf<ResponseInputOf<Name>>,
>(
  name: Name,
  asked: In,
  answered: Out,
  refuse: (
    part: ItemOf<RequestOf<Name>[In]>,
    hearing: AuthorizationContext,
  ) => ItemOf<ResponseInputOf<Name>[Out]> | undefined,
): AccessRule<Name> {
  return (request, hearing) => {
    const parts = split((request[asked] ?? []) as never[], refuse, hearing);
    if (parts === undefined) return undefined;
    if (parts.allowed.length === 0) return respondWith(name, { [answered]: parts.merge([]) });
    return {
      request: { ...request, [asked]: parts.allowed },
      complete: (response) => ({ ...response, [answered]: parts.merge((response[answered] ?? []) as never[]) }),
    };
  };
}

export interface Split<Part, Answer> {
  readonly allowed: readonly Part[];
  /** Puts the refusals in their places among the answers to `allowed`. */
  merge(answers: readonly Answer[]): Answer[];
}

/** Undefined, and nothing allocated, where no part is refused. */
export function split<Part, Answer>(
  parts: readonly Part[],
  refuse: (part: Part, hearing: AuthorizationContext) => Answer | undefined,
  hearing: AuthorizationContext,
): Split<Part, Answer> | undefined {
  let refusals: Map<number, Answer> | undefined;
  for (let place = 0; place < parts.length; place++) {
    const refusal = refuse(parts[place]!, hearing);
    if (refusal === undefined) continue;
    refusals ??= new Map();
    refusals.set(place, refusal);
  }
  return refusals && splitAt(parts, refusals);
}

function splitAt<Part, Answer>(parts: readonly Part[], refusals: ReadonlyMap<number, Answer>): Split<Part, Answer> {
  return {
    allowed: parts.filter((_, place) => !refusals.has(place)),
    merge(answers) {
      // A handler answers once what was named twice, so there may be fewer answers than parts.
      let next = 0;
      const merged = parts.map((_, place) => refusals.get(place) ?? answers[next++]);
      return [...merged.filter((answer) => answer !== undefined), ...answers.slice(next)];
    },
  };
}

/** `second` is heard when `first`, which refuses all or nothing, has said yes. */
export function inOrder<Name extends ApiName>(first: AccessRule<Name>, second: AccessRule<Name>): AccessRule<Name> {
  return (request, hearing) => first(request, hearing) ?? second(request, hearing);
}

/** A right on the cluster stands in for what `rule` takes. */
export function unlessOnCluster<Name extends ApiName>(operation: number, rule: AccessRule<Name>): AccessRule<Name> {
  return (request, hearing) =>
    hearing.judge.permits(operation, AclResource.CLUSTER, CLUSTER_NAME) ? undefined : rule(request, hearing);
}

/** After `rule`, `show` cuts the handler's answer down to what the client may see by then. */
export function filteringResponse<Name extends ApiName>(
  rule: AccessRule<Name>,
  show: (
    response: ResponseInputOf<Name>,
    hearing: AuthorizationContext,
    request: RequestOf<Name>,
  ) => ResponseInputOf<Name>,
): AccessRule<Name> {
  return (request, hearing) => {
    const ruling = rule(request, hearing);
    if (ruling !== undefined && 'response' in ruling) return ruling;
    return {
      request: ruling?.request ?? request,
      complete(response) {
        const shown = show(response, hearing, request);
        return ruling?.complete(shown) ?? shown;
      },
    };
  };
}

/** Of `fields` only those count that the answer has. */
export function respondWith<Name extends ApiName>(name: Name, fields: object): AccessDecision<Name> {
  return { response: completed(apis[name].response.fields, fields) as unknown as ResponseInputOf<Name> };
}

const UNKNOWN_ID: Denial = {
  errorCode: Errors.UNKNOWN_TOPIC_ID,
  errorMessage: errorInfo(Errors.UNKNOWN_TOPIC_ID).meaning,
};

/**
 * The id counts where there is one, as for the handlers. An unknown id is refused here: it might be known by the time that a
 * handler looks. A name is told only to who may describe it.
 */
export function authorizeTopic(
  { judge, image }: Pick<AuthorizationContext, 'judge' | 'image'>,
  operation: number,
  name: string,
  topicId: TopicId = ZERO_UUID,
): Denial | undefined {
  const { TOPIC } = AclResource;
  const known = image.topics.get(topicId)?.name;
  if (known === undefined) return topicId === ZERO_UUID ? judge.demand(operation, TOPIC, name) : UNKNOWN_ID;
  if (judge.permits(operation, TOPIC, known)) return undefined;
  return judge.demand(operation, TOPIC, known, mayDescribe({ judge }, known) ? known : `with the id ${topicId}`);
}

/** For lists: no line in the audit log. */
export function mayDescribe({ judge }: Pick<AuthorizationContext, 'judge'>, topic: string): boolean {
  return judge.rights.may(Operation.DESCRIBE, AclResource.TOPIC, topic);
}
