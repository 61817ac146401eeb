import type { MoldauError } from '@moldau/core';
import type { AccountUse, Acl, NewAcl, Quota, QuotaKey, ScramMechanism } from '@moldau/security';
import type { CallOptions, Optional } from './admin-contract.ts';

/** The options of {@link Admin.quotaUse}. */
export interface QuotaUseOptions extends CallOptions {
  /** Called for each active broker that the result leaves out, because it is unreachable or too old. */
  readonly onOmitted?: ((broker: number, error: MoldauError) => void) | undefined;
}

/** A user who can authenticate with a password. */
export interface User {
  /** The user name, without the prefix `User:`. */
  readonly name: string;
  /** The SCRAM mechanisms for which the user has a credential, each with its iteration count. */
  readonly credentials: readonly { readonly mechanism: ScramMechanism; readonly iterations: number }[];
}

/** The options of {@link Admin.removeUser}. */
export interface CredentialOptions extends CallOptions {
  /** The SCRAM mechanisms whose credentials the call affects. Defaults to both. */
  readonly mechanisms?: readonly ScramMechanism[] | undefined;
}

/** The options of {@link Admin.setUser}. */
export interface SetUserOptions extends CredentialOptions {
  /** The SCRAM iteration count. Defaults to 8192. */
  iterations?: number | undefined;
}

/** A named set of users. ACLs for the principal `Role:ops` apply to every member of the role `ops`. */
export interface Role {
  /** The role name, without the prefix `Role:`. */
  readonly name: string;
  /** The user names of the members. */
  readonly members: readonly string[];
}

/** A change to the roles of one user. */
export interface RoleChange {
  /** The roles to grant, such as `ops`. */
  readonly add?: readonly string[] | undefined;
  /** The roles to revoke. */
  readonly remove?: readonly string[] | undefined;
}

/** An operation of a principal on a resource, for {@link Admin.explainAccess}. */
export type AccessRequest = Omit<NewAcl, 'permission' | 'pattern'>;

/** An operation of the client itself on a resource, for {@link Admin.isAllowed}. */
export type OwnAccessRequest = Omit<AccessRequest, 'principal' | 'host'>;

/** An authorization decision and its reason. */
export interface AccessExplanation {
  /** Whether the operation is allowed. */
  readonly allowed: boolean;
  /** Kafka's name for the rule that decided, or `NoAuthorizer` if the cluster has no authorizer. */
  readonly rule: 'SuperUser' | 'MatchingAcl' | 'DefaultAllow' | 'DefaultDeny' | 'NoAuthorizer';
  /** The ACL that decided if `rule` is `MatchingAcl`, otherwise null. */
  readonly entry: Acl | null;
  /** All ACLs whose pattern matches the resource, for any principal. */
  readonly covering: readonly Acl[];
  /** The principal, followed by its roles. Roles that an OAuth token would grant are not included. */
  readonly principals: readonly string[];
}

/** A change to the quotas of one entity. Other quotas keep their values. */
export interface QuotaChange {
  /** The new limits, by Kafka's quota keys. */
  readonly set?: Optional<Quota['limits']> | undefined;
  /** The keys of the limits to remove. */
  readonly remove?: readonly QuotaKey[] | undefined;
}

/** The usage of one quota on one broker. Each broker enforces quotas separately. */
export interface QuotaUse extends AccountUse {
  /** The broker id. */
  readonly broker: number;
}
