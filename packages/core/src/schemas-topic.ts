import type { Identity } from './identity.ts';

/** The schema registry's log. Unlike an internal topic, it takes transactions and can be mirrored. */
export const SCHEMAS_TOPIC = '_moldau-schemas';
/** The registries of all nodes share it, so that each fences the others. */
export const SCHEMAS_TRANSACTIONAL_ID = SCHEMAS_TOPIC;

/** No client can have this principal, because authentication yields only those of type `User`. */
export const SCHEMA_REGISTRY: Identity = { principal: 'Moldau:schema-registry', roles: [] };

export function isSchemaRegistry(identity: Identity | undefined): boolean {
  return identity?.principal === SCHEMA_REGISTRY.principal;
}
