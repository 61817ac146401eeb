export type ResourceKind = 'topic' | 'group' | 'cluster' | 'transactional-id' | 'delegation-token' | 'user';

/** One entry. Operations are written as for `moldau acls`: `read`, `describe-configs`, `all`. */
export interface AclRow {
  readonly permission: 'allow' | 'deny';
  readonly principal: string;
  readonly host: string;
  readonly operation: string;
  readonly resourceType: ResourceKind;
  readonly resourceName: string;
  readonly pattern: 'literal' | 'prefixed';
}

/** `GET acls[?principal=&topic=&group=]`, which gives those that cover the name; also the body of `POST` and `DELETE acls`. */
export interface AclList {
  readonly acls: readonly AclRow[];
}

/** `GET acls/explain?principal=&operation=&topic=`, or `group=`, `transactionalId=`, `cluster=true`; and `host=`. */
export interface Explanation {
  readonly allowed: boolean;
  /** `SuperUser`, `DefaultAllow`, `DefaultDeny`, `MatchingAcl` or `NoAuthorizer`. */
  readonly rule: string;
  /** The entry that decides. */
  readonly entry: AclRow | null;
  /** All entries that cover the name. */
  readonly covering: readonly AclRow[];
  /** The principal, then its roles. */
  readonly principals: readonly string[];
  /** The command that would change the verdict. */
  readonly change: string | null;
  /** ACLs that do not apply and were probably meant to. Left out where there are none. */
  readonly nearMatches?: readonly AclRow[];
  /** Why no client, or probably none, has the principal of the question. */
  readonly warning?: string;
}

/** In the response to `POST acls` and `PATCH quotas`, where what was stored probably matches no client. */
export interface Warnings {
  readonly warnings?: readonly string[];
}

export interface UserRow {
  readonly name: string;
  readonly credentials: readonly { readonly mechanism: string; readonly iterations: number }[];
  /** Null for whom may not see the settings of the cluster. */
  readonly roles: readonly string[] | null;
}

/** `GET users`. `PUT users/NAME` takes `{ password }`, `DELETE users/NAME` nothing. */
export interface UserList {
  readonly users: readonly UserRow[];
}

/** `GET roles`. `PUT roles/NAME` takes `{ members }`; without members the role is gone. */
export interface RoleList {
  readonly roles: readonly { readonly role: string; readonly members: readonly string[] }[];
}

/** A name, null for the default, or left out. */
export interface QuotaEntity {
  readonly user?: string | null;
  readonly clientId?: string | null;
  readonly ip?: string | null;
}

export interface QuotaRow {
  readonly entity: QuotaEntity;
  /** By Kafka's keys: `producer_byte_rate`. */
  readonly limits: Readonly<Record<string, number>>;
  /** By the same keys: the most that one account uses on one broker now. */
  readonly use?: Readonly<Record<string, number>>;
}

/** `GET quotas` */
export interface QuotaList {
  readonly quotas: readonly QuotaRow[];
}

/** `PATCH quotas` */
export interface QuotaChange {
  readonly entity: QuotaEntity;
  readonly set?: Readonly<Record<string, number>>;
  readonly remove?: readonly string[];
}

/** `GET audit`: the last lines that each node has written, the newest first. */
export interface AuditTrail {
  readonly lines: readonly { readonly time: number; readonly node: number; readonly line: string }[];
  readonly silent: readonly number[];
}
