import type { Identity } from '@moldau/core';
import { type AclEntry, AclResource, EVERY_PRINCIPAL, Operation, Pattern, Permission, WILDCARD } from './acl.ts';
import type { AclSource } from './acl-index.ts';
import { clientHost, coversHost } from './client-host.ts';
import { rolesByPrincipal } from './roles.ts';

/** What a node's own file says. */
export interface AuthorizerOptions {
  readonly superUsers: readonly string[];
  /** allow.everyone.if.no.acl.found */
  readonly allowIfNoAcl: boolean;
}

/** What the cluster says, and may change at any time. */
export interface AuthorizationSource {
  /** Asked at each question, so it must be cheap. The other two are asked again only when it has changed. */
  revision(): number;
  acls(): AclSource;
  /** role.members */
  roleMembers(): readonly string[];
}

/** A verdict and what it rests on. */
export interface Explanation {
  readonly allowed: boolean;
  /** Kafka's names. */
  readonly rule: 'SuperUser' | 'MatchingAcl' | 'DefaultAllow' | 'DefaultDeny';
  /** The one that decided, with MatchingAcl. */
  readonly entry?: AclEntry;
  /** All that cover the name, for whomever. */
  readonly covering: readonly AclEntry[];
  /** The principal, then its roles. */
  readonly principals: readonly string[];
}

/** What one identity may do from one host. It follows the entries: keep it for as long as the connection lasts (W16). */
export interface Permissions {
  readonly principal: string;
  readonly host: string;
  may(operation: number, type: number, name: string): boolean;
  /** Whether there could be a name of this type for which `may` says yes. */
  mayOnSome(operation: number, type: number): boolean;
  /** The bit `1 << operation` for each allowed one of those that this type of resource has (KIP-430). */
  operations(type: number, name: string): number;
  /** Without `covering`, which may be long. */
  decide(operation: number, type: number, name: string): Pick<Explanation, 'allowed' | 'rule' | 'entry'>;
  explain(operation: number, type: number, name: string): Explanation;
}

const { ALL, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;

const bits = (...operations: number[]) => operations.reduce((sum, operation) => sum | (1 << operation), 0);

const EVERY_OPERATION = 0xffff;

/** The operations that each type of resource has. */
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

/** Names whose operations one `Rights` remembers for each type, and how long they may be: no topic has a longer one. */
const KNOWN_NAMES_MAX = 1024;
const KNOWN_LENGTH_MAX = 249;

/** No entry that people write names it, or begins with it. */
const NO_NAME = '\0';

/** Entries and roles at one time. There is a new one when either has changed. */
interface Grounds {
  readonly acls: AclSource;
  readonly changes: number;
  readonly members: string;
  readonly roles: ReadonlyMap<string, readonly string[]>;
}

/** Judges as Kafka's StandardAuthorizer does, with roles beside the principal. */
export class Authorizer {
  readonly options: AuthorizerOptions;
  readonly #source: AuthorizationSource;
  #revision: number | undefined;
  #grounds: Grounds | undefined;

  constructor(options: AuthorizerOptions, source: AuthorizationSource) {
    this.options = options;
    this.#source = source;
  }

  /** `address`: `host:port`, or the host alone. */
  permissionsOf(identity: Identity, address: string): Permissions {
    return new JudgedRights(this, identity, clientHost(address));
  }

  /** The same object for as long as entries and roles stay the same. */
  grounds(): Grounds {
    const revision = this.#source.revision();
    if (revision !== this.#revision) {
      this.#revision = revision;
      this.#grounds = this.#look();
    }
    return this.#grounds!;
  }

  #look(): Grounds {
    const former = this.#grounds;
    const acls = this.#source.acls();
    const pairs = this.#source.roleMembers();
    const members = pairs.join();
    if (former?.acls === acls && former.changes === acls.changes && former.members === members) return former;
    return { acls, changes: acls.changes, members, roles: rolesByPrincipal(pairs) };
  }
}

/** For a node without an authoriser. */
export function allowAllPermissions({ principal }: Identity, address: string): Permissions {
  const verdict = { allowed: true, rule: 'DefaultAllow' } as const;
  return {
    principal,
    host: clientHost(address),
    may: () => true,
    mayOnSome: () => true,
    operations: (type) => OPERATIONS_OF[type] ?? 0,
    decide: () => verdict,
    explain: () => ({ ...verdict, covering: [], principals: [principal] }),
  };
}

class JudgedRights implements Permissions {
  readonly principal: string;
  readonly host: string;
  readonly #authorizer: Authorizer;
  readonly #identity: Identity;
  readonly #isSuperUser: boolean;
  /** What the fields below were made from. */
  #grounds: Grounds | undefined;
  /** Whose entries count: the principal, its roles, everybody. */
  #principals: readonly string[] = [];
  /** The allowed operations, by type and name. */
  #known: (Map<string, number> | undefined)[] = [];

  constructor(authorizer: Authorizer, identity: Identity, host: string) {
    this.principal = identity.principal;
    this.host = host;
    this.#authorizer = authorizer;
    this.#identity = identity;
    this.#isSuperUser = authorizer.options.superUsers.includes(identity.principal);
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
      if ((this.#judge(type, name) & (1 << operation)) !== 0) return true;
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
    const entry = this.#counting(this.#current().acls.covering(type, name)).find(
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
    return this.#known[type]?.get(name) ?? this.#learn(type, name);
  }

  #learn(type: number, name: string): number {
    const allowed = this.#judge(type, name);
    if (name.length > KNOWN_LENGTH_MAX) return allowed;
    this.#known[type] ??= new Map();
    const known = this.#known[type];
    if (known.size === KNOWN_NAMES_MAX) known.clear();
    known.set(name, allowed);
    return allowed;
  }

  #judge(type: number, name: string): number {
    const covering = this.#current().acls.covering(type, name);
    if (covering.length === 0) return this.#authorizer.options.allowIfNoAcl ? EVERY_OPERATION : 0;
    let allowed = 0;
    let denied = 0;
    for (const entry of this.#counting(covering)) {
      if (entry.permissionType === Permission.ALLOW) allowed |= operationsIn(entry);
      else denied |= operationsIn(entry);
    }
    return allowed & ~denied;
  }

  /** Those that are about this client. */
  #counting(covering: ReturnType<AclSource['covering']>): AclEntry[] {
    const counting: AclEntry[] = [];
    for (const ofName of covering) {
      for (const principal of this.#principals) {
        const entries = ofName.get(principal);
        if (entries === undefined) continue;
        for (const entry of entries.values())
          if (entry.host === WILDCARD || coversHost(entry.host, this.host)) counting.push(entry);
      }
    }
    return counting;
  }

  #current(): Grounds {
    const grounds = this.#authorizer.grounds();
    if (grounds !== this.#grounds) {
      const roles = new Set([...this.#identity.roles, ...(grounds.roles.get(this.principal) ?? [])]);
      this.#grounds = grounds;
      this.#principals = [this.principal, ...roles, EVERY_PRINCIPAL];
      this.#known = [];
    }
    return grounds;
  }
}

/** Who may use or change a thing may see it. A Deny includes nothing. */
function operationsIn({ operation, permissionType }: AclEntry): number {
  if (operation === ALL) return EVERY_OPERATION;
  const own = 1 << operation;
  if (permissionType !== Permission.ALLOW) return own;
  if (operation === ALTER_CONFIGS) return own | (1 << DESCRIBE_CONFIGS);
  return (own & INCLUDE_DESCRIBE) === 0 ? own : own | (1 << DESCRIBE);
}
