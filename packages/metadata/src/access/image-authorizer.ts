import type { Configuration } from '@moldau/core';
import { Authorizer, type AuthorizerOptions } from '@moldau/security';
import type { ClusterImage } from '../cluster-image.ts';
import { nodeSetting } from '../node-setting.ts';

/** The authorizer options from a node's configuration, or undefined if it has no authorizer. */
function authorizerOptions(configuration: Configuration): AuthorizerOptions | undefined {
  if (configuration['authorizer.class.name'] === '') return undefined;
  return {
    superUsers: configuration['super.users'].split(';').flatMap((principal) => principal.trim() || []),
    allowIfNoAcl: configuration['allow.everyone.if.no.acl.found'],
    staticRoleMembers: configuration['role.members'],
  };
}

/** An authorizer that always uses the image's current ACLs (W16). */
export function imageAuthorizer(
  image: ClusterImage,
  configuration: Configuration,
  options = authorizerOptions(configuration),
): Authorizer | undefined {
  if (options === undefined) return undefined;
  const withRoles = { ...configuration, 'role.members': options.staticRoleMembers };
  return new Authorizer(options, {
    revision: () => image.endOffset,
    acls: () => image.acls,
    roleMembers: () => nodeSetting(image.configs, withRoles, 'role.members'),
  });
}
