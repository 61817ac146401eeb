import { Errors, type TopicId } from '@moldau/core';
import {
  type AuthorizationContext,
  authorizeTopic,
  type ConfigChange,
  denyConfigChange,
  newDeadLetterTopic,
  split,
} from '@moldau/metadata';
import { AclResource, CLUSTER_NAME, type Denial, Operation } from '@moldau/security';
import type { ApiHandler, RequestContext } from '../../requests/api-handler.ts';
import { retryBriefly } from '../../requests/retry-briefly.ts';
import type { ApiBroker } from '../api-broker.ts';

type Name = 'alterConfigs' | 'incrementalAlterConfigs';

/**
 * Dead letters reveal the records of a group's topics, so directing them needs READ on those. Only the group's
 * coordinator knows them, so this broker checks that before `forwarding` passes the request to the controller.
 */
export function authorizingDeadLetters<Call extends Name>(
  broker: ApiBroker,
  forwarding: ApiHandler<Call>,
): ApiHandler<Call> {
  // The two requests differ only in a field that this passes on.
  const inner = forwarding as unknown as ApiHandler<'alterConfigs'>;
  const replacesAll = forwarding.name === 'alterConfigs';
  const handle: typeof inner.handle = (request, context, reply) => {
    const { auth } = context;
    const changes = request.resources.filter((each) => auth && newDeadLetterTopic(each, replacesAll, auth));
    if (auth === undefined || changes.length === 0) return inner.handle(request, context, reply);
    const denials = new Map<ConfigChange, Denial | undefined>();
    const forwardAllowed = () => {
      const denied = (change: ConfigChange) => {
        const [denial, { resourceType, resourceName }] = [denials.get(change), change];
        return denial && { resourceType, resourceName, ...denial };
      };
      const parts = split<(typeof changes)[number], Parameters<typeof reply>[0]['responses'][number]>(
        request.resources,
        denied,
        auth,
      );
      if (parts === undefined) return inner.handle(request, context, reply);
      if (parts.allowed.length === 0) return reply({ throttleTimeMs: 0, responses: parts.merge([]) });
      inner.handle({ ...request, resources: parts.allowed }, context, (response) =>
        reply({ ...response, responses: parts.merge(response.responses) }),
      );
    };
    for (const change of changes) {
      const decided = (denial: Denial | undefined) => {
        if (denials.set(change, denial).size === changes.length) forwardAllowed();
      };
      const denial = denyConfigChange(change, replacesAll, auth);
      if (denial === undefined) authorizeGroupTopics(broker, change.resourceName, context, decided);
      else decided(denial);
    }
  };
  return { ...inner, handle } as unknown as ApiHandler<Call>;
}

function authorizeGroupTopics(
  { shares, scheduler }: ApiBroker,
  groupId: string,
  context: RequestContext,
  done: (denial: Denial | undefined) => void,
): void {
  retryBriefly(scheduler, context, (again) =>
    shares.topics.find(
      groupId,
      context.guard((topics) => {
        if (topics !== undefined) done(firstDenial(topics, context.auth!));
        else if (!again()) done(denyUnknownTopics(groupId, context.auth!));
      }),
    ),
  );
}

function firstDenial(topics: readonly TopicId[], auth: AuthorizationContext): Denial | undefined {
  return topics
    .values()
    .filter((topicId) => auth.image.topics.has(topicId))
    .map((topicId) => authorizeTopic(auth, Operation.READ, '', topicId))
    .find((denial) => denial !== undefined);
}

/** ALTER on the cluster amounts to every permission, so its holder need not wait for the coordinator. */
function denyUnknownTopics(groupId: string, { authorizer }: AuthorizationContext): Denial | undefined {
  if (authorizer.tryAuthorize(Operation.ALTER, AclResource.CLUSTER, CLUSTER_NAME)) return undefined;
  const errorMessage = `the broker cannot check READ on the topics of group '${groupId}', because the group's coordinator is not available; try again, or use a principal with ALTER on the cluster`;
  return { errorCode: Errors.COORDINATOR_NOT_AVAILABLE, errorMessage };
}
