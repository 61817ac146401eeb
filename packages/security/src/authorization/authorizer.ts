import { type Identity, isSchemaRegistry } from '@moldau/core';
import { type AclEntry, AclResource, EVERY_PRINCIPAL, Operation, Pattern, Permission, WILDCARD } from './acl.ts';
import type { AclSource } from './acl-index.ts';
import { clientHost, coversHost } from './client-host.ts';
import { rolesByPrincipal } from './roles.ts';

/** The static configuration of the authorizer. */
export interface AuthorizerOptions {
  readonly superUsers: readonly string[];
  /** The value of allow.everyone.if.no.acl.found. */
  readonly allowIfNoAcl: boolean;
  /** The value of role.members in the node's file, which a broker forwards with each request to the controller. */
  readonly staticRoleMembers: readonly string[];
}

/** The ACLs and role assignments of the cluster, which may change at any time. */
export interface AuthorizationSource {
  /**
   * A number that changes whenever the ACLs or roles may have changed. It is read for every check, so it must be cheap.
   * The other methods are called again only after it changes.
   */
  revision(): number;
  acls(): AclSource;
  /** The value of the setting role.members, as ROLE:USER pairs. */
  roleMembers(): readonly string[];
}

/** An authorization decision and the reason for it. */
export interface Explanation {
  readonly allowed: boolean;
  /** The rule that decided, by Kafka's names. */
  readonly rule: 'SuperUser' | 'MatchingAcl' | 'DefaultAllow' | 'DefaultDeny';
  /** The ACL that decided, if the rule is MatchingAcl. */
  readonly entry?: AclEntry;
  /** All ACLs that match the resource, for any principal. */
  readonly covering: readonly AclEntry[];
  /** The principal, then its roles. */
  readonly principals: readonly string[];
}

/**
 * The permissions of one identity from one host. They track ACL changes, so keep them for the life of the connection
 * (W16).
 */
export interface Permissions {
  readonly principal: string;
  readonly host: string;
  may(operation: number, type: number, name: string): boolean;
  /** Whether the operation is allowed on at least one possible resource of this type. */
  mayOnSome(operation: number, type: number): boolean;
  /** Returns the authorized operations on a resource as a bit mask of `1 << operation` (KIP-430). */
  operations(type: number, name: string): number;
  /** Like `explain`, without the potentially long list of matching ACLs. */
  decide(operation: number, type: number, name: string): Pick<Explanation, 'allowed' | 'rule' | 'entry'>;
  explain(operation: number, type: number, name: string): Explanation;
}

const { ALL, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;

const bits = (...operations: number[]) => operations.reduce((sum, operation) => sum | (1 << operation), 0);

const EVERY_OPERATION = 0xffff;

/** The bit mask of the operations that each resource type supports. */
export const OPERATIONS_OF: Readonly<Record<number, number>> = {
  [AclResource.TOPIC]: bits(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
  [AclResource.GROUP]: bits(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS),
  [AclResource.CLUSTER]:
    bits(CREATE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS) |
    bits(Operation.CLUSTER_ACTION, Operation.IDEMPOTENT_WRITE),
  [AclResource.TRANSACTIONAL_ID]: bits(WRITE, DESCRIBE, Operation.TWO_PHASE_COMMIT),
  [AclResource.DELEGATION_TOKEN]: bits(DESCRIBE),
  [AclResource.USER]: bits(Operation.CREATE_TOKENS, Operation.DESCRIBE_TOKENS),
};

const INCLUDE_DESCRIBE = bits(READ, WRITE, DELETE, ALTER);

/** The limits of the decision cache: names per resource type, and name length. No topic has a longer name. */
const CACHED_NAMES_MAX = 1024;
const CACHED_LENGTH_MAX = 249;

/** A name that no real ACL matches, either literally or as a prefix. */
const NO_NAME = '\0';

/** A snapshot of the ACLs and roles. It is replaced whenever either changes. */
interface AclSnapshot {
  readonly acls: AclSource;
  readonly changes: number;
  readonly members: string;
  readonly roles: ReadonlyMap<string, readonly string[]>;
}

/** Authorizes like Kafka's StandardAuthorizer, and also matches ACLs against the principal's roles. */
export class Authorizer {
  readonly options: AuthorizerOptions;
  readonly #source: AuthorizationSource;
  #revision: number | undefined;
  #snapshot: AclSnapshot | undefined;

  constructor(options: AuthorizerOptions, source: AuthorizationSource) {
    this.options = options;
    this.#source = source;
  }

  /** `address` is `host:port`, or only the host. */
  permissionsOf(identity: Identity, address: string): Permissions {
    return new AclPermissions(this, identity, clientHost(address));
  }

  /** Returns the same object until the ACLs or roles change. */
  snapshot(): AclSnapshot {
    const revision = this.#source.revision();
    if (revision !== this.#revision) {
      this.#revision = revision;
      this.#snapshot = this.#takeSnapshot();
    }
    return this.#snapshot!;
  }

  #takeSnapshot(): AclSnapshot {
    const previous = this.#snapshot;
    const acls = this.#source.acls();
    const pairs = this.#source.roleMembers();
    const members = pairs.join();
    if (previous?.acls === acls && previous.changes === acls.changes && previous.members === members) return previous;
    return { acls, changes: acls.changes, members, roles: rolesByPrincipal(pairs) };
  }
}

/** The permissions on a node without an authorizer. */
export function allowAllPermissions({ principal }: Identity, address: string): Permissions {
  const decision = { allowed: true, rule: 'DefaultAllow' } as const;
  return {
    principal,
    host: clientHost(address),
    may: () => true,
    mayOnSome: () => true,
    operations: (type) => OPERATIONS_OF[type] ?? 0,
    decide: () => decision,
    explain: () => ({ ...decision, covering: [], principals: [principal] }),
  };
}

class AclPermissions implements Permissions {
  readonly principal: string;
  readonly host: string;
  readonly #authorizer: Authorizer;
  readonly #identity: Identity;
  readonly #isSuperUser: boolean;
  /** The snapshot that the fields below were derived from. */
  #snapshot: AclSnapshot | undefined;
  /** The principals whose ACLs apply: the client, its roles, and the wildcard principal. */
  #principals: readonly string[] = [];
  /** Caches the allowed operations by resource type and name. */
  #cache: (Map<string, number> | undefined)[] = [];

  constructor(authorizer: Authorizer, identity: Identity, host: string) {
    this.principal = identity.principal;
    this.host = host;
    this.#authorizer = authorizer;
    this.#identity = identity;
    this.#isSuperUser = authorizer.options.superUsers.includes(identity.principal) || isSchemaRegistry(identity);
  }

  may(operation: number, type: number, name: string): boolean {
    return (this.#allowed(type, name) & (1 << operation)) !== 0;
  }

  mayOnSome(operation: number, type: number): boolean {
    if (this.may(operation, type, NO_NAME)) return true;
    for (const [, entry] of this.#current().acls.entries()) {
      if (entry.resourceType !== type || !this.#principals.includes(entry.principal)) continue;
      if (entry.patternType === Pattern.LITERAL && entry.resourceName === WILDCARD) continue;
      const name = entry.patternType === Pattern.PREFIXED ? entry.resourceName + NO_NAME : entry.resourceName;
      if ((this.#evaluate(type, name) & (1 << operation)) !== 0) return true;
    }
    return false;
  }

  operations(type: number, name: string): number {
    return this.#allowed(type, name) & (OPERATIONS_OF[type] ?? 0);
  }

  decide(operation: number, type: number, name: string): ReturnType<Permissions['decide']> {
    if (this.#isSuperUser) return { allowed: true, rule: 'SuperUser' };
    const allowed = this.may(operation, type, name);
    const permission = allowed ? Permission.ALLOW : Permission.DENY;
    const entry = this.#applicable(this.#current().acls.covering(type, name)).find(
      (one) => one.permissionType === permission && (operationsIn(one) & (1 << operation)) !== 0,
    );
    if (entry !== undefined) return { allowed, rule: 'MatchingAcl', entry };
    return { allowed, rule: allowed ? 'DefaultAllow' : 'DefaultDeny' };
  }

  explain(operation: number, type: number, name: string): Explanation {
    const covering = this.#current()
      .acls.covering(type, name)
      .flatMap((ofName) => [...ofName.values()].flatMap((entries) => [...entries.values()]));
    return { ...this.decide(operation, type, name), covering, principals: this.#principals.slice(0, -1) };
  }

  #allowed(type: number, name: string): number {
    if (this.#isSuperUser) return EVERY_OPERATION;
    this.#current();
    return this.#cache[type]?.get(name) ?? this.#evaluateAndCache(type, name);
  }

  #evaluateAndCache(type: number, name: string): number {
    const allowed = this.#evaluate(type, name);
    if (name.length > CACHED_LENGTH_MAX) return allowed;
    this.#cache[type] ??= new Map();
    const cache = this.#cache[type];
    if (cache.size === CACHED_NAMES_MAX) cache.clear();
    cache.set(name, allowed);
    return allowed;
  }

  #evaluate(type: number, name: string): number {
    const covering = this.#current().acls.covering(type, name);
    if (covering.length === 0) return this.#authorizer.options.allowIfNoAcl ? EVERY_OPERATION : 0;
    let allowed = 0;
    let denied = 0;
    for (const entry of this.#applicable(covering)) {
      if (entry.permissionType === Permission.ALLOW) allowed |= operationsIn(entry);
      else denied |= operationsIn(entry);
    }
    return allowed & ~denied;
  }

  /** Selects the ACLs that apply to this client's principals and host. */
  #applicable(covering: ReturnType<AclSource['covering']>): AclEntry[] {
    const applicable: AclEntry[] = [];
    for (const ofName of covering) {
      for (const principal of this.#principals) {
        const entries = ofName.get(principal);
        if (entries === undefined) continue;
        for (const entry of entries.values())
          if (entry.host === WILDCARD || coversHost(entry.host, this.host)) applicable.push(entry);
      }
    }
    return applicable;
  }

  #current(): AclSnapshot {
    const snapshot = this.#authorizer.snapshot();
    if (snapshot !== this.#snapshot) {
      const roles = new Set([...this.#identity.roles, ...(snapshot.roles.get(this.principal) ?? [])]);
      this.#snapshot = snapshot;
      this.#principals = [this.principal, ...roles, EVERY_PRINCIPAL];
      this.#cache = [];
    }
    return snapshot;
  }
}

/**
 * Returns the operations that an ACL covers. Allowing Read, Write, Delete or Alter implies Describe, and AlterConfigs
 * implies DescribeConfigs. A Deny implies nothing.
 */
function operationsIn({ operation, permissionType }: AclEntry): number {
  if (operation === ALL) return EVERY_OPERATION;
  const own = 1 << operation;
  if (permissionType !== Permission.ALLOW) return own;
  if (operation === ALTER_CONFIGS) return own | (1 << DESCRIBE_CONFIGS);
  return (own & INCLUDE_DESCRIBE) === 0 ? own : own | (1 << DESCRIBE);
}
