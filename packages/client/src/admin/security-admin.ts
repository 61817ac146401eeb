import { checkOptions, Errors, invalidCall, joinAddress, MoldauError, type Offload, Secret } from '@moldau/core';
import { type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import {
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
import { type CallOptions, type ChangeOptions, callOptions, type Optional } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { errorOf, isTransient } from './admin-responses.ts';
import { rejectOnKafka } from './reject-on-kafka.ts';
import type {
  AccessExplanation,
  AccessRequest,
  CredentialOptions,
  OwnAccessRequest,
  QuotaChange,
  QuotaUse,
  QuotaUseOptions,
  Role,
  RoleChange,
  SetUserOptions,
  User,
} from './security-contract.ts';
import { withRequestId } from './send-request.ts';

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
 * Implements the methods of `Admin` for ACLs, users, roles and quotas. A change is rejected with UNSUPPORTED_VERSION while
 * the cluster has a node that is too old to support it.
 */
export class SecurityAdmin {
  readonly #parts: AdminParts;

  constructor(parts: AdminParts) {
    this.#parts = parts;
  }

  async listAcls(filter: AclFilterWords, options: CallOptions): Promise<Acl[]> {
    checkOptions(options, callOptions);
    const { response } = await this.#send(
      methods.Admin.DescribeAcls,
      { filter: filterToSend(filter) },
      options,
      asOnlyResult,
    );
    throwFirstError([response], 'listing ACLs');
    return sortedAcls(response.entries);
  }

  async addAcls(acls: readonly NewAcl[], options: CallOptions): Promise<void> {
    checkOptions(options, callOptions);
    const entries = acls.map((acl) => {
      checkOptions(acl, aclFields);
      const entry = aclFromWords(acl);
      throwIfInvalid(entryFault(entry));
      return aclInWords(entry);
    });
    const request = withRequestId(this.#parts, { entries });
    const { response } = await this.#send(methods.Admin.CreateAcls, request, options, ({ results }) => results);
    throwFirstError(response.results, 'adding ACLs');
  }

  async removeAcls(filters: readonly AclFilterWords[], options: CallOptions): Promise<Acl[]> {
    checkOptions(options, callOptions);
    const request = withRequestId(this.#parts, { filters: filters.map(filterToSend) });
    const { response } = await this.#send(methods.Admin.DeleteAcls, request, options, ({ results }) => results);
    throwFirstError(response.results, 'removing ACLs');
    return sortedAcls(response.results.flatMap(({ entries }) => entries));
  }

  async explainAccess(access: AccessRequest, options: CallOptions): Promise<AccessExplanation> {
    checkOptions(options, callOptions);
    checkOptions(access, aclFields);
    const question = aclInWords(aclFromWords(access));
    const { response } = await this.#send(methods.Admin.ExplainAccess, { question }, options, asOnlyResult);
    throwFirstError([response], 'explaining access');
    const { allowed, rule, entry = null, covering, principals } = response;
    return { allowed, rule: rule as AccessExplanation['rule'], entry, covering: sortedAcls(covering), principals };
  }

  async isAllowed(access: OwnAccessRequest, options: CallOptions): Promise<boolean> {
    checkOptions(options, callOptions);
    checkOptions(access, { operation: true, resourceType: true, resourceName: true });
    const question = aclInWords(aclFromWords({ ...access, principal: '' }));
    const { response } = await this.#send(methods.Admin.CheckOwnAccess, { question }, options, asOnlyResult);
    throwFirstError([response], 'checking access');
    return response.allowed;
  }

  async listUsers(options: CallOptions): Promise<User[]> {
    checkOptions(options, callOptions);
    const { response } = await this.#send(methods.Admin.DescribeUsers, {}, options, asOnlyResult);
    throwFirstError([response], 'listing users');
    return response.users as User[];
  }

  async setUser(name: string, password: string, options: SetUserOptions): Promise<void> {
    checkOptions(options, { ...callOptions, iterations: true, mechanisms: true });
    const { iterations = ITERATIONS } = options;
    throwIfInvalid(typeof password === 'string' && password !== '' ? undefined : `user ${name} needs a password`);
    throwIfInvalid(iterationsFault(iterations));
    const { random, offload } = this.#parts.ports;
    const set = await Promise.all(
      mechanismsOf(options).map(async (mechanism) => {
        const salting = { mechanism, iterations, salt: random.bytes(SALT_BYTES) };
        return { ...salting, saltedPassword: await salted({ ...salting, password: new Secret(password) }, offload) };
      }),
    );
    const request = withRequestId(this.#parts, { name, set, remove: [] });
    const { response } = await this.#send(methods.Admin.AlterUser, request, options, asOnlyResult);
    throwFirstError([response], `user ${name}`);
  }

  async removeUser(name: string, options: CredentialOptions): Promise<void> {
    checkOptions(options, { ...callOptions, mechanisms: true });
    const requested = mechanismsOf(options);
    const { mechanisms: _, ...call } = options;
    const user = (await this.listUsers(call)).find((other) => other.name === name);
    const remove = requested.filter((one) => user?.credentials.some(({ mechanism }) => mechanism === one));
    if (remove.length === 0)
      throw new MoldauError(
        'RESOURCE_NOT_FOUND',
        `user ${name} is unknown, or has no ${requested.join(' or ')} credential`,
      );
    const { response, repeated } = await this.#send(
      methods.Admin.AlterUser,
      withRequestId(this.#parts, { name, set: [], remove }),
      options,
      asOnlyResult,
    );
    // An older broker does not recognize a retry.
    if (!repeated || response.error !== Errors.RESOURCE_NOT_FOUND) throwFirstError([response], `user ${name}`);
  }

  async listRoles(options: CallOptions): Promise<Role[]> {
    if (this.#parts.ports.isKafka) await rejectOnKafka(this.#parts, methods.Admin.AlterRoles);
    checkOptions(options, callOptions);
    const resources = [{ type: 'broker', name: '' }];
    const { response } = await this.#send(
      methods.Admin.DescribeConfigs,
      { resources },
      options,
      ({ results }) => results,
    );
    throwFirstError(response.results, 'listing roles');
    const { value = '' } = response.results[0]?.entries.find(({ name }) => name === 'role.members') ?? {};
    const pairs = Array.from(value.matchAll(/([^,:]+):([^,]+)/g), ([, role, user]) => [role!.trim(), user!.trim()]);
    const roles = Map.groupBy(pairs.sort(), ([role]) => role!);
    return Array.from(roles, ([name, members]) => ({ name, members: members.map(([, user]) => user!) }));
  }

  async alterRoles(user: string, change: RoleChange, options: CallOptions): Promise<void> {
    checkOptions(options, callOptions);
    checkOptions(change, { add: true, remove: true });
    for (const [verb, roles = []] of Object.entries<RoleChange['add']>({ ...change })) {
      if (roles.length === 0) continue;
      const members = roles.map((role) => `${role.replace(/^Role:/, '')}:${user}`);
      const request = withRequestId(this.#parts, { add: [], remove: [], [verb]: members });
      const { response } = await this.#send(methods.Admin.AlterRoles, request, options, asOnlyResult);
      throwFirstError([response], `the roles of ${user}`);
    }
  }

  async listQuotas(options: CallOptions): Promise<Quota[]> {
    checkOptions(options, callOptions);
    const { response } = await this.#send(methods.Admin.DescribeQuotas, {}, options, asOnlyResult);
    throwFirstError([response], 'listing quotas');
    const quotas = response.quotas.map(({ entity, limits }) => ({
      entity: entityFromParts(entity),
      limits: Object.fromEntries([...limits].sort().map(([key, limit]) => [key, Number(limit)])),
    }));
    return quotas.sort((one, other) => (entityText(one.entity) < entityText(other.entity) ? -1 : 1));
  }

  async alterQuotas(given: Optional<QuotaEntity>, change: QuotaChange, options: ChangeOptions): Promise<void> {
    const entity = given as QuotaEntity; // Its readers pass over an undefined field.
    checkOptions(options, { ...callOptions, validateOnly: true });
    checkOptions(entity, { user: true, clientId: true, ip: true });
    checkOptions(change, { set: true, remove: true });
    const { set = {}, remove = [] } = change;
    throwIfInvalid(remove.map(quotaKeyFault).find(Boolean));
    const request = withRequestId(this.#parts, {
      entity: entityParts(entity).map(({ entityType: type, entityName: name }) => {
        return { type, name: name ?? '', isDefault: name === null };
      }),
      set: new Map(Object.entries(set).flatMap(([key, limit]) => (limit === undefined ? [] : [[key, String(limit)]]))),
      remove,
      validateOnly: options.validateOnly ?? false,
    });
    const { response } = await this.#send(methods.Admin.AlterQuotas, request, options, asOnlyResult);
    throwFirstError([response], `the quotas of ${entityText(entity) || 'an empty entity'}`);
  }

  async quotaUse(options: QuotaUseOptions): Promise<QuotaUse[]> {
    if (this.#parts.ports.isKafka) await rejectOnKafka(this.#parts, methods.Admin.DescribeQuotaUse);
    checkOptions(options, { ...callOptions, onOmitted: true });
    const { timeoutMs = this.#parts.timeoutMs, signal } = options;
    const noTopics = { topics: [], topicIds: [], allTopics: false, createMissing: false, internal: false };
    const { brokers } = (await this.#send(methods.Admin.Metadata, noTopics, options, () => [])).response;
    const active = brokers.filter(({ state }) => state === 'active');
    const usage = active.map(async ({ id: broker, host, port }) => {
      const atBroker = { timeoutMs, signal, address: joinAddress(host, port), retriesCancelled: true };
      const result = await callBroker(this.#parts.brokers, methods.Admin.DescribeQuotaUse, {}, atBroker).catch(
        (error) => {
          if (!(error instanceof MoldauError)) throw error;
          options.onOmitted?.(broker, error);
        },
      );
      throwFirstError(result ? [result.response] : [], 'describing quota usage');
      return (result?.response.accounts ?? []).map(({ key, entity, limit, rate, throttleMs }) => {
        const numbers = { limit: Number(limit), rate: Number(rate), throttleMs };
        return { broker, key: key as QuotaKey, entity: entityFromParts(entity), ...numbers };
      });
    });
    return (await Promise.all(usage)).flat();
  }

  /** Retries while the response contains a transient error. */
  #send<Request, Response>(
    method: Method<Request, Response>,
    request: Sendable<Request>,
    { timeoutMs = this.#parts.timeoutMs, signal }: CallOptions,
    results: (response: Response) => readonly Result[],
  ): Promise<BrokerCallResult<Response>> {
    const isRetriable = (response: Response) => results(response).some(({ error }) => isTransient(error));
    return callBroker(this.#parts.brokers, method, request, { timeoutMs, signal, again: isRetriable });
  }
}

function entityFromParts(parts: readonly messages.client.QuotaEntityPart[]): QuotaEntity {
  return entityOf(
    parts.map(({ type, name, isDefault }) => ({ entityType: type, entityName: isDefault ? null : name })),
  );
}

function asOnlyResult(response: Result): Result[] {
  return [response];
}

function throwFirstError(results: readonly Result[], what: string): void {
  const failed = results.find(({ error }) => error !== Errors.NONE);
  if (failed !== undefined) throw errorOf(failed.error, what, failed.message);
}

function throwIfInvalid(fault: string | undefined): void {
  if (fault !== undefined) throw invalidCall(fault);
}

function mechanismsOf({ mechanisms }: CredentialOptions): ScramMechanism[] {
  const all = Object.keys(scramMechanisms) as ScramMechanism[];
  if (mechanisms === undefined) return all;
  const isValid = Array.isArray(mechanisms) && mechanisms.length > 0 && mechanisms.every((one) => all.includes(one));
  throwIfInvalid(isValid ? undefined : `mechanisms must be a list of ${all.join(', ')} or both`);
  return all.filter((one) => mechanisms.includes(one));
}

function salted(salting: Salting, offload: Offload | undefined): Buffer | Promise<Buffer> {
  if (offload === undefined) return saltPassword(salting);
  return new Promise((resolve, reject) =>
    offload.run<Salting, Buffer>(SALT_PASSWORD, salting, (error, key) => {
      if (key !== undefined) resolve(key);
      else
        reject(
          new MoldauError('THROTTLING_QUOTA_EXCEEDED', 'salting the password for a SCRAM credential', {
            detail: error?.message,
          }),
        );
    }),
  );
}

/** Rejects unknown fields. A misspelled field would otherwise be ignored, and the filter would match too many ACLs. */
function filterToSend(filter: AclFilterWords): Acl {
  checkOptions(filter, aclFields);
  const { principal, host, resourceName, ...numbers } = filterFromWords(filter);
  return aclInWords({ ...numbers, principal: principal ?? '', host: host ?? '', resourceName: resourceName ?? '' });
}

/** Returns the ACLs without duplicates, sorted by resource and then by principal. */
function sortedAcls(acls: readonly Acl[]): Acl[] {
  const keyOf = (acl: Acl) =>
    [acl.resourceType, acl.resourceName, acl.pattern, acl.principal, acl.permission, acl.operation, acl.host].join(
      '\0',
    );
  const byKey = new Map(acls.map((acl) => [keyOf(acl), acl]));
  return [...byKey.keys()].sort().map((key) => byKey.get(key)!);
}
