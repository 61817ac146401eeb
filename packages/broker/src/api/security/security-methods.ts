import { Errors, MoldauError } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import { messages, methods } from '@moldau/rpc';
import {
  type Access,
  type AclEntry,
  type AclFilterWords,
  ANY_ACL,
  aclFromWords,
  aclInWords,
  type EntityPart,
  entityParts,
  entryFault,
  filterFromWords,
  filterToRequest,
  isScramMechanism,
  type NewAcl,
  Operation,
  scramMechanismOf,
  scramMechanisms,
} from '@moldau/security';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { ApiBroker } from '../api-broker.ts';

type Result = { readonly errorCode: number; readonly errorMessage: string | null };

/** The list operations of IncrementalAlterConfigs (KIP-339). */
const [APPEND, SUBTRACT] = [2, 3];

const REPORTED_ACCOUNTS_MAX = 1000;

/** The methods of the Admin service for ACLs, users, roles and quotas. */
export function securityMethods(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  return [
    ...aclMethods(clients),
    explainAccess(broker, clients),
    checkOwnAccess(broker, clients),
    ...userMethods(clients),
    ...quotaMethods(clients),
    describeQuotaUse(broker, clients),
  ];
}

function aclMethods(clients: ClientMethods): ServedMethod[] {
  const { DescribeAcls, CreateAcls, DeleteAcls } = methods.Admin;
  const filterOf = (filter?: messages.client.AccessEntry) => filterToRequest(filterFromWords(nonEmptyFields(filter)));
  return [
    clients.unary(DescribeAcls, (request, client, reply) => {
      const filter = parseOrError(() => filterOf(request.filter));
      if ('error' in filter) return reply({ ...filter, entries: [] });
      client.call('describeAcls', filter, (response) => {
        const entries = response.resources.flatMap(({ acls, ...resource }) =>
          acls.map((acl) => aclInWords({ ...resource, ...acl })),
        );
        reply({ ...resultOf(response), entries });
      });
    }),
    clients.unary(CreateAcls, (request, client, reply) => {
      const entries = parseOrError(() => request.entries.map((entry) => aclFromWords(nonEmptyFields(entry) as NewAcl)));
      if ('error' in entries) return reply({ results: request.entries.map(() => entries) });
      const creations = entries.map(({ patternType, ...entry }) => ({ ...entry, resourcePatternType: patternType }));
      client.call('createAcls', { creations }, ({ results }) => reply({ results: results.map(resultOf) }));
    }),
    clients.unary(DeleteAcls, (request, client, reply) => {
      const filters = parseOrError(() => request.filters.map(filterOf));
      if ('error' in filters) return reply({ results: request.filters.map(() => ({ ...filters, entries: [] })) });
      client.call('deleteAcls', { filters }, ({ filterResults }) => {
        reply({
          results: filterResults.map((one) => ({ ...resultOf(one), entries: one.matchingAcls.map(aclInWords) })),
        });
      });
    }),
  ];
}

/**
 * Explains whether a principal may perform an operation, and by which ACL. That reveals as much as DescribeAcls, so the
 * caller is authorized by running a DescribeAcls request that matches nothing.
 */
function explainAccess({ access }: ApiBroker, clients: ClientMethods): ServedMethod {
  const emptyFilter = filterToRequest({ ...ANY_ACL, resourceName: '' });
  return clients.unary(methods.Admin.ExplainAccess, ({ question: query }, client, reply) => {
    client.call('describeAcls', emptyFilter, (response) => {
      const isDenied = response.errorCode !== Errors.NONE && response.errorCode !== Errors.SECURITY_DISABLED;
      const result = isDenied ? resultOf(response) : parseOrError(() => explanationOf(access, query));
      reply(messages.client.ExplainAccessResponse.create(result));
    });
  });
}

/** A client could learn the same by trying the operation, so this needs no permission. */
function checkOwnAccess({ access }: ApiBroker, clients: ClientMethods): ServedMethod {
  return clients.unary(methods.Admin.CheckOwnAccess, ({ question }, { requester }, reply) => {
    const result = parseOrError(() => {
      const { operation, resourceType, resourceName } = parseQuery({
        ...nonEmptyFields(question),
        principal: 'User:*',
      });
      return { allowed: access.permissionsOf(requester).may(operation, resourceType, resourceName) };
    });
    reply(messages.client.CheckOwnAccessResponse.create(result));
  });
}

/** Throws INVALID_REQUEST for an invalid query. */
function parseQuery(words: object): AclEntry {
  const acl = aclFromWords(words as NewAcl);
  const problem =
    acl.operation === Operation.ALL
      ? 'cannot check access for the operation ALL; check one operation at a time'
      : entryFault(acl);
  if (problem !== undefined) throw new MoldauError('INVALID_REQUEST', problem);
  return acl;
}

/** Evaluates the queried access against the ACLs. Throws INVALID_REQUEST for an invalid query. */
function explanationOf(access: Access, query: messages.client.AccessEntry | undefined) {
  const { principal, host, operation, resourceType, resourceName } = parseQuery(nonEmptyFields(query));
  const permissions = access.permissionsOf({ identity: { principal, roles: [] }, remoteAddress: host });
  const { allowed, rule, entry, covering, principals } = permissions.explain(operation, resourceType, resourceName);
  return {
    allowed,
    rule: access.isOn ? rule : 'NoAuthorizer',
    entry: entry && aclInWords(entry),
    covering: covering.map(aclInWords),
    principals: [...principals],
  };
}

function userMethods(clients: ClientMethods): ServedMethod[] {
  const { DescribeUsers, AlterUser, AlterRoles } = methods.Admin;
  return [
    clients.unary(DescribeUsers, (_request, client, reply) => {
      client.call('describeUserScramCredentials', { users: null }, (response) => {
        const users = response.results.map(({ user: name, credentialInfos }) => ({
          name,
          credentials: credentialInfos.map((info) => ({ ...info, mechanism: scramMechanismOf(info.mechanism) ?? '' })),
        }));
        reply({ ...resultOf(response), users });
      });
    }),
    clients.unary(AlterUser, ({ name, set, remove }, client, reply) => {
      const codeOf = (mechanism: string) => (isScramMechanism(mechanism) ? scramMechanisms[mechanism].code : 0);
      const upsertions = set.map((credential) => ({ ...credential, name, mechanism: codeOf(credential.mechanism) }));
      const deletions = remove.map((mechanism) => ({ name, mechanism: codeOf(mechanism) }));
      client.call('alterUserScramCredentials', { upsertions, deletions }, ({ results }) => reply(resultOf(results[0])));
    }),
    clients.unary(AlterRoles, ({ add, remove }, client, reply) => {
      if ([...add, ...remove].some((member) => member.includes(',')))
        return reply({ error: Errors.INVALID_REQUEST, message: 'role names and members must not contain a comma' });
      const change = (configOperation: number, members: readonly string[]) =>
        members.length === 0 ? [] : [{ name: 'role.members', configOperation, value: members.join() }];
      const configs = [...change(APPEND, add), ...change(SUBTRACT, remove)];
      const resources = [{ resourceType: ResourceType.BROKER, resourceName: '', configs }];
      client.call('incrementalAlterConfigs', { resources, validateOnly: false }, ({ responses }) =>
        reply(resultOf(responses[0])),
      );
    }),
  ];
}

function quotaMethods(clients: ClientMethods): ServedMethod[] {
  const { DescribeQuotas, AlterQuotas } = methods.Admin;
  return [
    clients.unary(DescribeQuotas, (_request, client, reply) => {
      client.call('describeClientQuotas', { components: [], strict: false }, (response) => {
        const quotas = (response.entries ?? []).map(({ entity, values }) => ({
          entity: entity.map(partToSend),
          limits: new Map(values.map(({ key, value }) => [key, String(value)])),
        }));
        reply({ ...resultOf(response), quotas });
      });
    }),
    clients.unary(AlterQuotas, (request, client, reply) => {
      const entity = request.entity.map((part) => ({
        entityType: part.type,
        entityName: part.isDefault ? null : part.name,
      }));
      const ops = [
        ...Array.from(request.set, ([key, limit]) => ({ key, value: Number(limit), remove: false })),
        ...request.remove.map((key) => ({ key, value: 0, remove: true })),
      ];
      const { validateOnly } = request;
      client.call('alterClientQuotas', { entries: [{ entity, ops }], validateOnly }, ({ entries }) =>
        reply(resultOf(entries[0])),
      );
    }),
  ];
}

/**
 * Reports the clients that use the largest share of their quotas. Kafka has no such API, so the caller is authorized by
 * running a DescribeClientQuotas request that matches nothing.
 */
function describeQuotaUse({ quotas }: ApiBroker, clients: ClientMethods): ServedMethod {
  return clients.unary(methods.Admin.DescribeQuotaUse, (_request, client, reply) => {
    client.call('describeClientQuotas', { components: [], strict: true }, (response) => {
      if (response.errorCode !== Errors.NONE) return reply({ ...resultOf(response), accounts: [] });
      const fullest = quotas.use().sort((one, other) => other.rate / other.limit - one.rate / one.limit);
      const accounts = fullest.slice(0, REPORTED_ACCOUNTS_MAX).map(({ key, entity, limit, rate, throttleMs }) => {
        return {
          key,
          entity: entityParts(entity).map(partToSend),
          limit: String(limit),
          rate: String(rate),
          throttleMs,
        };
      });
      reply({ ...resultOf(undefined), accounts });
    });
  });
}

function partToSend({ entityType: type, entityName: name }: EntityPart): messages.client.QuotaEntityPart {
  return { type, name: name ?? '', isDefault: name === null };
}

/** Drops empty fields, because Protobuf cannot distinguish them from omitted ones. */
function nonEmptyFields(entry: messages.client.AccessEntry | undefined): AclFilterWords {
  return Object.fromEntries(Object.entries(entry ?? {}).filter(([, word]) => word !== ''));
}

/** Returns the result of `read`, or an error result if it throws a MoldauError, as for a misspelled operation. */
function parseOrError<Parsed>(read: () => Parsed): Parsed | messages.client.ChangeResult {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    return { error: error.code, message: error.message };
  }
}

/** Converts a Kafka result to a gRPC result. Undefined, as for a request without items, counts as success. */
function resultOf(result: Result | undefined): messages.client.ChangeResult {
  return { error: result?.errorCode ?? Errors.NONE, message: result?.errorMessage ?? '' };
}
