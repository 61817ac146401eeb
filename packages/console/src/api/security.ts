import { placeholderInNewPassword, principalRemarks, pushAll } from '@moldau/core';
import { nodeSetting } from '@moldau/metadata';
import type { AuditTrail, QuotaList, RoleList } from '@moldau/operations';
import {
  aclProblem,
  aclWarnings,
  changeMembers,
  checkIsNotOnlySuperUser,
  explainAccess,
  invalidRequest,
  listRoles,
  listUsers,
  quotaProblem,
  quotaWarning,
  removeUserWithRoles,
} from '@moldau/operations';
import { methods } from '@moldau/rpc';
import type { Acl, NewAcl, QuotaEntity, QuotaKey } from '@moldau/security';
import { aclFromWords, aclInWords, entityKey, passwordFault, userNameFault } from '@moldau/security';
import { waitForImage } from '../cache/visible-cluster.ts';
import { callNode, peersOf } from '../forwarding.ts';
import { slicerOf } from '../time-slicer.ts';
import { FAN_OUT_TIMEOUT_MS } from './cluster.ts';
import { longJson } from './long-json.ts';
import { dictionary, flag, list, nullable, number, object, optional, readBody, readQuery, text } from './read-json.ts';
import type { RequestContext, Route } from './route.ts';

const AUDIT_LINES = 200;
const MEMBERS = 'role.members';

const needsDescribe = ['describe', 'cluster'] as const;
const needsAlter = ['alter', 'cluster'] as const;

export const securityRoutes: readonly Route[] = [
  { method: 'GET', path: 'acls', needs: needsDescribe, handle: listAcls },
  { method: 'POST', path: 'acls', needs: needsAlter, handle: addAcls },
  { method: 'DELETE', path: 'acls', needs: needsAlter, handle: removeAcls },
  { method: 'GET', path: 'acls/explain', needs: needsDescribe, handle: explain },
  {
    method: 'GET',
    path: 'users',
    needs: needsDescribe,
    handle: async ({ node, cluster }) => longJson(node, await listUsers(cluster)),
  },
  { method: 'PUT', path: 'users/:user', needs: needsAlter, handle: setUser },
  { method: 'DELETE', path: 'users/:user', needs: needsAlter, handle: removeUser },
  { method: 'GET', path: 'roles', needs: ['describeConfigs', 'cluster'], handle: roleList },
  { method: 'PUT', path: 'roles/:role', needs: needsAlter, handle: setRole },
  { method: 'GET', path: 'quotas', needs: ['describeConfigs', 'cluster'], handle: listQuotas },
  { method: 'PATCH', path: 'quotas', needs: ['alterConfigs', 'cluster'], handle: alterQuotas },
  { method: 'GET', path: 'audit', needs: needsDescribe, handle: auditTrail },
];

const word = optional(text);
const resourceFields = { topic: word, group: word, transactionalId: word, cluster: flag };
const TEXTS = ['principal', 'operation', 'host', 'topic', 'group', 'transactionalId'];

/** Returns the resource that the query names, or undefined if it names none. */
function resourceIn(given: { readonly [Name in keyof typeof resourceFields]: string | boolean | undefined }) {
  const { topic, group, transactionalId, cluster } = given;
  const named = Object.entries({ topic, group, 'transactional-id': transactionalId, cluster }).filter(
    ([, name]) => name,
  );
  if (named.length > 1)
    throw invalidRequest('the query names several resources', 'give one of topic, group, transactionalId and cluster');
  const [resourceType, name] = named[0] ?? [];
  return resourceType === undefined
    ? undefined
    : { resourceType, ...(typeof name === 'string' && { resourceName: name }) };
}

async function listAcls({ node, cluster, query }: RequestContext): Promise<unknown> {
  const { principal, ...named } = readQuery(query, { principal: word, ...resourceFields }, TEXTS);
  return longJson(node, { acls: await cluster.admin.listAcls({ pattern: 'match', principal, ...resourceIn(named) }) });
}

const acl = object({
  permission: word,
  principal: text,
  host: word,
  operation: text,
  resourceType: text,
  resourceName: word,
  pattern: word,
});

/** Reads ACLs and fills in their defaults, so that each one, used as a filter, matches only itself. */
function aclsIn(body: Buffer): Acl[] {
  const acls = readBody(body, { acls: list(acl) }).acls.map((given) => aclInWords(aclFromWords(given)));
  const isWide = (each: NewAcl) =>
    [each.permission, each.operation, each.resourceType, each.pattern].some((its) => its === 'any' || its === 'match');
  if (acls.length === 0 || acls.some(isWide))
    throw invalidRequest('the ACL list is empty or contains a filter', 'give each ACL as GET acls lists it');
  return acls;
}

async function addAcls({ node, cluster, body }: RequestContext): Promise<object> {
  const acls = aclsIn(body);
  const problem = acls.map(aclProblem).find(Boolean);
  if (problem !== undefined) throw invalidRequest(problem);
  await cluster.admin.addAcls(acls);
  await waitForImage(node, () => acls.every((each) => node.image.acls.idOf(aclFromWords(each)) !== undefined));
  const warnings = aclWarnings(acls);
  return { acls, ...(warnings.length > 0 && { warnings }) };
}

async function removeAcls({ node, cluster, body }: RequestContext): Promise<object> {
  const acls = await cluster.admin.removeAcls(aclsIn(body));
  await waitForImage(node, () => acls.every((each) => node.image.acls.idOf(aclFromWords(each)) === undefined));
  return { acls };
}

function explain({ cluster, query }: RequestContext): Promise<unknown> {
  const { principal, operation, host, ...named } = readQuery(
    query,
    { principal: text, operation: text, host: word, ...resourceFields },
    TEXTS,
  );
  const resource = resourceIn(named);
  if (resource === undefined)
    throw invalidRequest('the query names no resource', 'give one of topic, group, transactionalId and cluster');
  return explainAccess(cluster, { principal, operation, ...resource, host });
}

async function setUser({ node, cluster, params, body }: RequestContext): Promise<object> {
  const name = params.user!;
  const { password } = readBody(body, { password: text });
  if (name.startsWith('User:'))
    throw invalidRequest('a user name must not have the User: prefix', `write ${name.slice('User:'.length)}`);
  const mistyped = userNameFault(name) ?? passwordFault(password);
  if (mistyped !== undefined) throw invalidRequest(mistyped, 'type it again');
  const placeholder = placeholderInNewPassword(password);
  if (placeholder !== undefined)
    throw invalidRequest(`the password contains ${placeholder}, which is not expanded`, 'give the value itself');
  const [previous] = node.image.credentials.of(name);
  await cluster.admin.setUser(name, password);
  await waitForImage(node, () => node.image.credentials.of(name)[0] !== previous);
  return { name };
}

async function removeUser({ node, cluster, params }: RequestContext): Promise<object> {
  const name = params.user!;
  checkIsNotOnlySuperUser(name, node.configuration['super.users']);
  const roles = () => memberships(node).flatMap(({ role, user }) => (user === name ? role : []));
  await removeUserWithRoles(cluster.admin, name, roles());
  await waitForImage(node, () => node.image.credentials.of(name).length + roles().length === 0);
  return { name };
}

/** Reads the roles from this node's image, because a user who may change them need not have DescribeConfigs. */
function memberships({ image, configuration }: RequestContext['node']): { role: string; user: string }[] {
  return nodeSetting(image.configs, configuration, MEMBERS).map((pair) => {
    const colon = pair.indexOf(':');
    return { role: pair.slice(0, colon), user: pair.slice(colon + 1) };
  });
}

async function roleList({ cluster }: RequestContext): Promise<RoleList> {
  return { roles: (await listRoles(cluster)).map(({ name: role, members }) => ({ role, members })) };
}

/** Replaces all members of a role. */
async function setRole({ node, cluster, params, body }: RequestContext): Promise<RoleList['roles'][number]> {
  const role = params.role!.replace(/^Role:/, '');
  const members = [...new Set(readBody(body, { members: list(text) }).members)];
  if (!/^[^\s:,]+$/.test(role)) throw invalidRequest(`role '${role}': a role name must be one word, such as ops`);
  if (
    members.some(
      (member) => member === '' || member !== member.trim() || member.includes(',') || member.startsWith('User:'),
    )
  )
    throw invalidRequest('each member of a role must be a user name, without User:, a comma or surrounding spaces');
  const current = () => new Set(memberships(node).flatMap((each) => (each.role === role ? each.user : [])));
  const [before, wanted] = [current(), new Set(members)];
  const added = Array.from(wanted.difference(before), (member) => `${role}:${member}`);
  const [unmatchable] = principalRemarks(MEMBERS, added.join()).filter(({ isCertain }) => isCertain);
  if (unmatchable !== undefined) throw invalidRequest(unmatchable.text);
  await changeMembers(cluster.admin, role, before, wanted);
  await waitForImage(node, () => current().symmetricDifference(wanted).size === 0);
  return { role, members };
}

async function listQuotas({ node, cluster }: RequestContext): Promise<QuotaList> {
  const silent: number[] = [];
  const [quotas, accounts] = await Promise.all([
    cluster.admin.listQuotas(),
    cluster.admin.quotaUse({ timeoutMs: FAN_OUT_TIMEOUT_MS, onOmitted: (broker) => silent.push(broker) }),
  ]);
  const byEntity = new Map(
    quotas.map((quota) => [entityKey(quota.entity), { ...quota, use: {} as Record<string, number> }]),
  );
  await slicerOf(node).each(accounts, ({ entity, key, rate }) => {
    const quota = quotaCandidates(entity)
      .map((holder) => byEntity.get(entityKey(holder)))
      .find((each) => each?.limits[key] !== undefined);
    if (quota !== undefined) quota.use[key] = Math.max(quota.use[key] ?? 0, rate);
  });
  return { quotas: [...byEntity.values()], silent: silent.sort((one, other) => one - other) };
}

/** Returns the quota entities that may apply to a client, in Kafka's order: the exact one, then those with defaults. */
function quotaCandidates(account: QuotaEntity): QuotaEntity[] {
  const holders = [account];
  for (const part of ['ip', 'clientId', 'user'] as const)
    if (account[part] !== undefined)
      pushAll(
        holders,
        holders.map((holder) => ({ ...holder, [part]: null })),
      );
  return holders;
}

async function alterQuotas({ node, cluster, body }: RequestContext): Promise<object> {
  const name = optional(nullable(text));
  const given = readBody(body, {
    entity: object({ user: name, clientId: name, ip: name }),
    set: optional(dictionary(number)),
    remove: optional(list(text)),
  });
  const { set = {}, remove = [] } = given;
  const entity = Object.fromEntries(Object.entries(given.entity).filter(([, its]) => its !== undefined));
  const isAdding = Object.keys(set).length > 0;
  const [problem, warning] = isAdding ? [quotaProblem(entity), quotaWarning(entity)] : [];
  if (problem !== undefined) throw invalidRequest(problem);
  await cluster.admin.alterQuotas(entity, { set, remove: remove as QuotaKey[] });
  const current = (key: string) => node.image.quotas.of(entity)?.get(key as QuotaKey);
  await waitForImage(
    node,
    () => Object.entries(set).every(([key, limit]) => current(key) === limit) && !remove.some(current),
  );
  return warning === undefined ? {} : { warnings: [warning] };
}

async function auditTrail({ node }: RequestContext): Promise<unknown> {
  const ids = [...new Set([...node.image.brokers.keys(), ...node.voters().map(({ id }) => id)])].sort(
    (one, other) => one - other,
  );
  const fetchLines = (id: number) =>
    callNode(node, peersOf(node), id, methods.Broker.Audit, { count: AUDIT_LINES }, FAN_OUT_TIMEOUT_MS);
  const responses = await Promise.all(ids.map((id) => fetchLines(id).catch(() => undefined)));
  const lines = responses.flatMap((response, index) =>
    (response?.lines ?? []).map(({ at, text: line, count }) => ({
      time: at,
      node: ids[index]!,
      line: count > 1 ? `${line} (${count} times)` : line,
    })),
  );
  const silent = ids.filter((_, index) => responses[index] === undefined);
  return longJson(node, { lines: lines.sort((one, other) => other.time - one.time), silent } satisfies AuditTrail);
}
