import { Errors, listenerRow } from '@moldau/core';
import { type ClusterImage, type ConfigChange, ResourceType } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { AclResource, CLUSTER_NAME, Operation } from '@moldau/security';
import type { ApiHandler } from '../../requests/api-handler.ts';

type SettingsChange = messages.peer.CheckSettingsRequest;

/** Calls `done` with the reason why a node cannot apply the change, or with undefined if all affected nodes can. */
export type CheckNodeSettings = (change: SettingsChange, done: (reason: string | undefined) => void) => void;

interface CheckingBroker {
  readonly image: ClusterImage;
  readonly checkNodeSettings?: CheckNodeSettings | undefined;
}

/** The operation of IncrementalAlterConfigs that sets a value (KIP-339). */
const SET = 0;

/**
 * The controller cannot know whether a node can load a keystore or truststore. So this broker has the affected nodes
 * try that before `forwarding` passes the request on.
 */
export function checkingNodeSettings<Call extends 'alterConfigs' | 'incrementalAlterConfigs'>(
  broker: CheckingBroker,
  forwarding: ApiHandler<Call>,
): ApiHandler<Call> {
  // The two requests differ only in a field that this passes on.
  const inner = forwarding as unknown as ApiHandler<'alterConfigs'>;
  const replacesAll = forwarding.name === 'alterConfigs';
  const handle: typeof inner.handle = (request, context, reply) => {
    const { checkNodeSettings } = broker;
    const changes = request.resources.flatMap((resource) => {
      const change = storeChangeOf(broker, resource, replacesAll);
      return change === undefined ? [] : { resource, change };
    });
    // The controller denies the request of any other client, which must not learn anything about the node's files.
    const isAllowed = () =>
      context.auth?.authorizer.tryAuthorize(Operation.ALTER_CONFIGS, AclResource.CLUSTER, CLUSTER_NAME) ?? true;
    if (checkNodeSettings === undefined || changes.length === 0 || !isAllowed())
      return inner.handle(request, context, reply);
    const reasons = new Map<ConfigChange, string | undefined>();
    const forwardAccepted = () => {
      const rejected = [...reasons].flatMap(([{ resourceType, resourceName }, errorMessage]) =>
        errorMessage ? { resourceType, resourceName, errorCode: Errors.INVALID_REQUEST, errorMessage } : [],
      );
      const resources = request.resources.filter((resource) => !reasons.get(resource));
      if (resources.length === 0) return reply({ throttleTimeMs: 0, responses: rejected });
      inner.handle({ ...request, resources }, context, (response) =>
        reply({ ...response, responses: [...response.responses, ...rejected] }),
      );
    };
    const checkFrom = (index: number): void => {
      const next = changes[index];
      if (next === undefined) return forwardAccepted();
      checkNodeSettings(
        next.change,
        context.guard((reason) => {
          reasons.set(next.resource, reason);
          checkFrom(index + 1);
        }),
      );
    };
    checkFrom(0);
  };
  return { ...inner, handle } as unknown as ApiHandler<Call>;
}

/** Returns the part of a change that concerns keystores and truststores, or undefined if there is none. */
function storeChangeOf(
  { image }: CheckingBroker,
  resource: ConfigChange,
  replacesAll: boolean,
): SettingsChange | undefined {
  const { resourceType, resourceName: scope, configs } = resource;
  if (resourceType !== ResourceType.BROKER) return undefined;
  const isStore = (name: string) => listenerRow(name)?.reloads === true;
  const given = configs.filter(({ name }) => isStore(name));
  const set = new Map(
    given.flatMap(({ name, value, configOperation = SET }) =>
      configOperation === SET && value !== null ? [[name, value.trim()] as const] : [],
    ),
  );
  const stored = [...image.configs.of(ResourceType.BROKER, scope).keys()].filter(isStore);
  const remove = stored.filter((name) => !set.has(name) && (replacesAll || given.some((each) => each.name === name)));
  return set.size + remove.length === 0 ? undefined : { scope, set, remove };
}
