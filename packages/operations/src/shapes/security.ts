export type ResourceKind = 'topic' | 'group' | 'cluster' | 'transactional-id' | 'delegation-token' | 'user';

/** One ACL. Operations are spelled as for `moldau acls`: `read`, `describe-configs`, `all`. */
export interface AclRow {
  readonly permission: 'allow' | 'deny';
  readonly principal: string;
  readonly host: string;
  readonly operation: string;
  readonly resourceType: ResourceKind;
  readonly resourceName: string;
  readonly pattern: 'literal' | 'prefixed';
}

/**
 * The response to `GET acls[?principal=&topic=&group=]`, which lists the ACLs that cover the name, and the body of
 * `POST` and `DELETE acls`.
 */
export interface AclList {
  readonly acls: readonly AclRow[];
}

/**
 * The response to `GET acls/explain?principal=&operation=&topic=`. Instead of `topic=`, the resource can be `group=`,
 * `transactionalId=` or `cluster=true`. `host=` is optional.
 */
export interface Explanation {
  readonly allowed: boolean;
  /** `SuperUser`, `DefaultAllow`, `DefaultDeny`, `MatchingAcl` or `NoAuthorizer`. */
  readonly rule: string;
  /** The ACL that determined the decision. */
  readonly entry: AclRow | null;
  /** All ACLs that cover the resource name. */
  readonly covering: readonly AclRow[];
  /** The principal, then its roles. */
  readonly principals: readonly string[];
  /** The command that would change the decision. */
  readonly change: string | null;
  /** ACLs that do not apply to the request but were probably meant to. Omitted if there are none. */
  readonly nearMatches?: readonly AclRow[];
  /** Explains why the principal in the request probably matches no client. */
  readonly warning?: string;
}

/** Included in the response to `POST acls` and `PATCH quotas` if what was stored probably matches no client. */
export interface Warnings {
  readonly warnings?: readonly string[];
}

export interface UserRow {
  readonly name: string;
  readonly credentials: readonly { readonly mechanism: string; readonly iterations: number }[];
  /** Null if the caller may not describe the cluster's configs. */
  readonly roles: readonly string[] | null;
}

/** `GET users`. `PUT users/NAME` takes `{ password }`, and `DELETE users/NAME` takes no body. */
export interface UserList {
  readonly users: readonly UserRow[];
}

/** `GET roles`. `PUT roles/NAME` takes `{ members }`; an empty list deletes the role. */
export interface RoleList {
  readonly roles: readonly { readonly role: string; readonly members: readonly string[] }[];
}

/** Each field is a name, null for the default quota, or omitted. */
export interface QuotaEntity {
  readonly user?: string | null;
  readonly clientId?: string | null;
  readonly ip?: string | null;
}

export interface QuotaRow {
  readonly entity: QuotaEntity;
  /** Keyed by Kafka's quota names, such as `producer_byte_rate`. */
  readonly limits: Readonly<Record<string, number>>;
  /** The highest current usage of any one entity on any one broker, with the same keys. */
  readonly use?: Readonly<Record<string, number>>;
}

/** The response to `GET quotas`. */
export interface QuotaList {
  readonly quotas: readonly QuotaRow[];
  /** The brokers that did not respond, so that `use` does not include their clients. */
  readonly silent: readonly number[];
}

/** The body of `PATCH quotas`. */
export interface QuotaChange {
  readonly entity: QuotaEntity;
  readonly set?: Readonly<Record<string, number>>;
  readonly remove?: readonly string[];
}

/** `GET audit`: the most recent audit lines of each node, newest first. */
export interface AuditTrail {
  readonly lines: readonly { readonly time: number; readonly node: number; readonly line: string }[];
  readonly silent: readonly number[];
}
