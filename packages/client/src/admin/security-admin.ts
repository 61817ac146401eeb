import { checkIsList, checkOptions, Errors, invalidCall, MoldauError, type Offload, Secret } from '@moldau/core';
import { type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import {
  type AccountUse,
  type Acl,
  type AclFilterWords,
  aclFromWords,
  aclInWords,
  entityOf,
  entityParts,
  entityText,
  entryFault,
  filterFromWords,
  iterationsFault,
  type NewAcl,
  type Quota,
  type QuotaEntity,
  type QuotaKey,
  quotaKeyFault,
  SALT_PASSWORD,
  type Salting,
  type ScramMechanism,
  saltPassword,
  scramMechanisms,
} from '@moldau/security';
import { type BrokerCallResult, callBroker } from '../cluster/call-broker.ts';
import { addressOf } from '../cluster/cluster-view.ts';
import { errorOf, isTransient } from './admin-answers.ts';
import { type CallOptions, callOptions } from './admin-contract.ts';
import type { GroupAdminParts } from './group-admin.ts';
import { TransactionAdmin } from './transaction-admin.ts';

/** Somebody who can log in with a password. */
export interface User {
  readonly name: string;
  readonly credentials: readonly { readonly mechanism: ScramMechanism; readonly iterations: number }[];
}

/** Entries for `Role:ops` count for the members of the role `ops`. */
export interface Role {
  readonly name: string;
  /** Names of users. */
  readonly members: readonly string[];
}

/** Whether somebody may do something, and why. */
export interface AccessExplanation {
  readonly allowed: boolean;
  /** Kafka's names, and `NoAuthorizer` for a cluster that checks no rights. */
  readonly rule: 'SuperUser' | 'MatchingAcl' | 'DefaultAllow' | 'DefaultDeny' | 'NoAuthorizer';
  /** The one that decided, with `MatchingAcl`. */
  readonly entry: Acl | null;
  /** All that cover the name, for whomever. */
  readonly covering: readonly Acl[];
  /** The principal, then its roles. Those that a token would bring are not known. */
  readonly principals: readonly string[];
}

/** How one account stands on one broker: each counts for itself. */
export interface QuotaUse extends AccountUse {
  readonly broker: number;
}

type CredentialOptions = CallOptions & { readonly mechanisms?: readonly ScramMechanism[] };

type Result = messages.client.ChangeResult;

const ITERATIONS = 8192;
const SALT_BYTES = 32;
const aclFields = {
  permission: true,
  principal: true,
  host: true,
  operation: true,
  resourceType: true,
  resourceName: true,
  pattern: true,
} as const;

/**
 * The part of the administration that is about ACLs, users, roles and quotas. Each call throws a MoldauError when it is
 * refused: UNSUPPORTED_VERSION while a node of the cluster is of an earlier version.
 */
export class SecurityAdmin extends TransactionAdmin {
  readonly #parts: GroupAdminParts;

  constructor(parts: GroupAdminParts) {
    super(parts);
    this.#parts = parts;
  }

  /** Those that fit the filter, sorted by resource and principal. Throws SECURITY_DISABLED without an authoriser. */
  async listAcls(filter: AclFilterWords = {}, options: CallOptions = {}): Promise<Acl[]> {
    checkOptions(options, callOptions);
    const { response } = await this.#ask(methods.Admin.DescribeAcls, { filter: filterToSend(filter) }, options, itself);
    throwFirst([response], 'listing ACLs');
    return sortedAcls(response.entries);
  }

  /** All of them, or none where one is invalid. One that exists already is no error. */
  async addAcls(acls: readonly NewAcl[], options: CallOptions = {}): Promise<void> {
    checkIsList(
      acls,
      "addAcls([{ principal: 'User:alice', operation: 'read', resourceType: 'topic', resourceName: 'web' }])",
    );
    checkOptions(options, callOptions);
    const entries = acls.map((acl) => {
      checkOptions(acl, aclFields);
      const entry = aclFromWords(acl);
      refuse(entryFault(entry));
      return aclInWords(entry);
    });
    const { response } = await this.#ask(methods.Admin.CreateAcls, { entries }, options, ({ results }) => results);
    throwFirst(response.results, 'adding ACLs');
  }

  /** Removes what fits one of the filters, and returns it. The filter `{}` fits everything. */
  async removeAcls(filters: readonly AclFilterWords[], options: CallOptions = {}): Promise<Acl[]> {
    checkIsList(filters, "removeAcls([{ principal: 'User:alice' }])");
    checkOptions(options, callOptions);
    const request = { filters: filters.map(filterToSend) };
    const { response } = await this.#ask(methods.Admin.DeleteAcls, request, options, ({ results }) => results);
    throwFirst(response.results, 'removing ACLs');
    return sortedAcls(response.results.flatMap(({ entries }) => entries));
  }

  /** As a broker would judge now. Without a `host` only entries for every host count. */
  async explainAccess(
    asked: Omit<NewAcl, 'permission' | 'pattern'>,
    options: CallOptions = {},
  ): Promise<AccessExplanation> {
    checkOptions(options, callOptions);
    checkOptions(asked, aclFields);
    const question = aclInWords(aclFromWords(asked));
    const { response } = await this.#ask(methods.Admin.ExplainAccess, { question }, options, itself);
    throwFirst([response], 'explaining access');
    const { allowed, rule, entry = null, covering, principals } = response;
    return { allowed, rule: rule as AccessExplanation['rule'], entry, covering: sortedAcls(covering), principals };
  }

  /** Sorted by name. */
  async listUsers(options: CallOptions = {}): Promise<User[]> {
    checkOptions(options, callOptions);
    const { response } = await this.#ask(methods.Admin.DescribeUsers, {}, options, itself);
    throwFirst([response], 'listing users');
    return response.users as User[];
  }

  /** Makes a user, or changes its password, for both SCRAM mechanisms or only for `mechanisms`. The password itself is not sent. */
  async setUser(
    name: string,
    password: string,
    options: CredentialOptions & { iterations?: number } = {},
  ): Promise<void> {
    checkOptions(options, { ...callOptions, iterations: true, mechanisms: true });
    const { iterations = ITERATIONS } = options;
    refuse(typeof password === 'string' && password !== '' ? undefined : `user ${name} needs a password`);
    refuse(iterationsFault(iterations));
    const { random, offload } = this.#parts.ports;
    const set = await Promise.all(
      mechanismsOf(options).map(async (mechanism) => {
        const salting = { mechanism, iterations, salt: random.bytes(SALT_BYTES) };
        return { ...salting, saltedPassword: await salted({ ...salting, password: new Secret(password) }, offload) };
      }),
    );
    const { response } = await this.#ask(methods.Admin.AlterUser, { name, set, remove: [] }, options, itself);
    throwFirst([response], `user ${name}`);
  }

  /**
   * Removes its credentials, or only those of `mechanisms`, which ends its connections. Its ACLs, roles and quotas stay.
   * Throws RESOURCE_NOT_FOUND.
   */
  async removeUser(name: string, options: CredentialOptions = {}): Promise<void> {
    checkOptions(options, { ...callOptions, mechanisms: true });
    const wanted = mechanismsOf(options);
    const { mechanisms: _, ...call } = options;
    const user = (await this.listUsers(call)).find((other) => other.name === name);
    const remove = wanted.filter((one) => user?.credentials.some(({ mechanism }) => mechanism === one));
    if (remove.length === 0) throw new MoldauError('RESOURCE_NOT_FOUND', `user ${name}`);
    const { response, repeated } = await this.#ask(methods.Admin.AlterUser, { name, set: [], remove }, options, itself);
    if (!repeated || response.error !== Errors.RESOURCE_NOT_FOUND) throwFirst([response], `user ${name}`);
  }

  /** As the cluster's setting `role.members` has them, sorted by name. */
  async listRoles(options: CallOptions = {}): Promise<Role[]> {
    checkOptions(options, callOptions);
    const resources = [{ type: 'broker', name: '' }];
    const { response } = await this.#ask(
      methods.Admin.DescribeConfigs,
      { resources },
      options,
      ({ results }) => results,
    );
    throwFirst(response.results, 'listing roles');
    const { value = '' } = response.results[0]?.entries.find(({ name }) => name === 'role.members') ?? {};
    const pairs = Array.from(value.matchAll(/([^,:]+):([^,]+)/g), ([, role, user]) => [role!.trim(), user!.trim()]);
    const roles = Map.groupBy(pairs.sort(), ([role]) => role!);
    return Array.from(roles, ([name, members]) => ({ name, members: members.map(([, user]) => user!) }));
  }

  /** Gives a user roles, as `ops`, and takes others away. Other members stay as they are. */
  async alterRoles(
    user: string,
    change: { readonly add?: readonly string[]; readonly remove?: readonly string[] },
    options: CallOptions = {},
  ): Promise<void> {
    checkOptions(options, callOptions);
    checkOptions(change, { add: true, remove: true });
    for (const [verb, roles = []] of Object.entries(change)) {
      checkIsList(roles, "alterRoles('alice', { add: ['ops'] })");
      if (roles.length === 0) continue;
      const members = roles.map((role) => `${role.replace(/^Role:/, '')}:${user}`);
      const request = { add: [], remove: [], [verb]: members };
      const { response } = await this.#ask(methods.Admin.AlterRoles, request, options, itself);
      throwFirst([response], `the roles of ${user}`);
    }
  }

  /** Sorted by entity. */
  async listQuotas(options: CallOptions = {}): Promise<Quota[]> {
    checkOptions(options, callOptions);
    const { response } = await this.#ask(methods.Admin.DescribeQuotas, {}, options, itself);
    throwFirst([response], 'listing quotas');
    const quotas = response.quotas.map(({ entity, limits }) => ({
      entity: entityFromParts(entity),
      limits: Object.fromEntries([...limits].sort().map(([key, limit]) => [key, Number(limit)])),
    }));
    return quotas.sort((one, other) => (entityText(one.entity) < entityText(other.entity) ? -1 : 1));
  }

  /** Sets and removes limits of one entity, all or none. A name that is null stands for the default. */
  async alterQuotas(
    entity: QuotaEntity,
    change: { readonly set?: Quota['limits']; readonly remove?: readonly QuotaKey[] },
    options: CallOptions & { validateOnly?: boolean } = {},
  ): Promise<void> {
    checkOptions(options, { ...callOptions, validateOnly: true });
    checkOptions(entity, { user: true, clientId: true, ip: true });
    checkOptions(change, { set: true, remove: true });
    const { set = {}, remove = [] } = change;
    checkIsList(remove, "alterQuotas({ user: 'alice' }, { remove: ['producer_byte_rate'] })");
    refuse(remove.map(quotaKeyFault).find(Boolean));
    const request = {
      entity: entityParts(entity).map(({ entityType: type, entityName: name }) => {
        return { type, name: name ?? '', isDefault: name === null };
      }),
      set: new Map(Object.entries(set).map(([key, limit]) => [key, String(limit)])),
      remove,
      validateOnly: options.validateOnly ?? false,
    };
    const { response } = await this.#ask(methods.Admin.AlterQuotas, request, options, itself);
    throwFirst([response], `the quotas of ${entityText(entity) || 'nobody'}`);
  }

  /** Of all brokers that answer; of each the thousand accounts that are nearest to their limits. */
  async quotaUse(options: CallOptions = {}): Promise<QuotaUse[]> {
    checkOptions(options, callOptions);
    const { timeoutMs = this.#parts.timeoutMs, signal } = options;
    const noTopics = { topics: [], topicIds: [], allTopics: false, createMissing: false, internal: false };
    const { brokers } = (await this.#ask(methods.Admin.Metadata, noTopics, options, () => [])).response;
    const running = brokers.filter(({ state }) => state === 'active');
    const told = running.map(async ({ id: broker, host, port }) => {
      const there = { timeoutMs, signal, address: addressOf(host, port) };
      const asked = await callBroker(this.#parts.brokers, methods.Admin.DescribeQuotaUse, {}, there).catch((error) => {
        if (!(error instanceof MoldauError)) throw error; // else it is gone, or of an older version
      });
      throwFirst(asked ? [asked.response] : [], 'the use of quotas');
      return (asked?.response.accounts ?? []).map(({ key, entity, limit, rate, throttleMs }) => {
        const numbers = { limit: Number(limit), rate: Number(rate), throttleMs };
        return { broker, key: key as QuotaKey, entity: entityFromParts(entity), ...numbers };
      });
    });
    return (await Promise.all(told)).flat();
  }

  /** Asks again while no part of the request was done, and may be in a moment. */
  #ask<Request, Response>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    { timeoutMs = this.#parts.timeoutMs, signal }: CallOptions,
    results: (response: Response) => readonly Result[],
  ): Promise<BrokerCallResult<Response>> {
    const again = (response: Response) => results(response).some(({ error }) => isTransient(error));
    return callBroker(this.#parts.brokers, method, request, { timeoutMs, signal, again });
  }
}

function entityFromParts(parts: readonly messages.client.QuotaEntityPart[]): QuotaEntity {
  return entityOf(
    parts.map(({ type, name, isDefault }) => ({ entityType: type, entityName: isDefault ? null : name })),
  );
}

function itself(response: Result): Result[] {
  return [response];
}

function throwFirst(results: readonly Result[], what: string): void {
  const failed = results.find(({ error }) => error !== Errors.NONE);
  if (failed !== undefined) throw errorOf(failed.error, what, failed.message);
}

function refuse(fault: string | undefined): void {
  if (fault !== undefined) throw invalidCall(fault);
}

function mechanismsOf({ mechanisms }: CredentialOptions): ScramMechanism[] {
  const all = Object.keys(scramMechanisms) as ScramMechanism[];
  if (mechanisms === undefined) return all;
  const isValid = Array.isArray(mechanisms) && mechanisms.length > 0 && mechanisms.every((one) => all.includes(one));
  refuse(isValid ? undefined : `mechanisms must be a list of ${all.join(', ')} or both`);
  return all.filter((one) => mechanisms.includes(one));
}

function salted(salting: Salting, offload: Offload | undefined): Buffer | Promise<Buffer> {
  if (offload === undefined) return saltPassword(salting);
  return new Promise((resolve, reject) =>
    offload.run<Salting, Buffer>(SALT_PASSWORD, salting, (error, key) => {
      if (key !== undefined) resolve(key);
      else reject(new MoldauError('THROTTLING_QUOTA_EXCEEDED', 'salting the password', { detail: error?.message }));
    }),
  );
}

/** A misspelt field would be left out, and so match all. */
function filterToSend(filter: AclFilterWords): Acl {
  checkOptions(filter, aclFields);
  const { principal, host, resourceName, ...numbers } = filterFromWords(filter);
  return aclInWords({ ...numbers, principal: principal ?? '', host: host ?? '', resourceName: resourceName ?? '' });
}

/** Each once. */
function sortedAcls(acls: readonly Acl[]): Acl[] {
  const placeOf = (acl: Acl) =>
    [acl.resourceType, acl.resourceName, acl.pattern, acl.principal, acl.permission, acl.operation, acl.host].join(
      '\0',
    );
  const byPlace = new Map(acls.map((acl) => [placeOf(acl), acl]));
  return [...byPlace.keys()].sort().map((place) => byPlace.get(place)!);
}
