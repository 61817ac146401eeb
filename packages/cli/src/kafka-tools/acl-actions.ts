// The actions of `kafka-acls.sh`. They are not translated to `moldau acls`, which applies every operation and host to
// every resource and principal, and so cannot express `--producer` or `--allow-host`.
import { distinctBy, listOf } from '@moldau/core';
import { operationProblem } from '@moldau/operations';
import { type AclFilterWords, aclFromWords, aclInWords, CLUSTER_NAME, type NewAcl } from '@moldau/security';
import { parseOperation, parsePrincipal, storedPrincipal } from '../acls/acl-options.ts';
import { checkNewAcls } from '../acls/check-acls.ts';
import { printAcls } from '../acls/print-acls.ts';
import { connectMoldau } from '../client/connect-options.ts';
import { printNotice } from '../terminal/print.ts';
import { type KafkaOptions, usage } from './kafka-options.ts';
import type { Connection } from './tool.ts';

const NAMED_TYPES = ['topic', 'group', 'transactional-id'];
const PATTERNS = ['literal', 'prefixed', 'any', 'match'];
const CLUSTER = { resourceType: 'cluster', resourceName: CLUSTER_NAME, pattern: 'literal' };

/** The operations that `--producer` and `--consumer` stand for, by resource type. */
const ROLES: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  producer: { topic: ['write', 'describe', 'create'], 'transactional-id': ['write', 'describe'] },
  consumer: { topic: ['read', 'describe'], group: ['read'] },
};

export async function add(connection: Connection, given: KafkaOptions): Promise<void> {
  const pattern = patternOf(given);
  if (pattern !== 'literal' && pattern !== 'prefixed')
    throw usage(`--resource-pattern-type ${pattern} cannot be used with --add; use literal or prefixed`);
  const principals = principalsOf(given, parsePrincipal);
  if (principals.length === 0) throw usage('--allow-principal or --deny-principal is missing');
  const acls = combined(operationsOf(given), principals).map((acl) => aclInWords(aclFromWords(acl as NewAcl)));
  const problem = acls.map(operationProblem).find(Boolean);
  if (problem !== undefined) throw usage(problem);
  checkNewAcls(acls);
  await using cluster = await connectMoldau('moldau acls', connection);
  await cluster.admin.addAcls(acls);
  printAcls(acls, { json: false });
}

/** Removes the matching ACLs. Without a principal, it removes all ACLs of the given resources. */
export async function remove(connection: Connection, given: KafkaOptions): Promise<void> {
  const principals = principalsOf(given, storedPrincipal);
  const narrowing = ['operation', 'producer', 'consumer', 'idempotent'].find((name) => given.has(name));
  if (principals.length === 0 && narrowing !== undefined)
    throw usage(`--${narrowing} needs --allow-principal or --deny-principal`);
  const filters = principals.length === 0 ? requiredResources(given) : combined(operationsOf(given), principals);
  if (!given.has('force')) throw usage('--remove does not prompt for confirmation here; add --force');
  await using cluster = await connectMoldau('moldau acls', connection);
  const removed = await cluster.admin.removeAcls(filters);
  if (removed.length === 0) printNotice('no ACL matches; kafka-acls.sh --list prints all');
  printAcls(removed, { json: false });
}

export async function list(connection: Connection, given: KafkaOptions): Promise<void> {
  const resources = resourcesOf(given);
  const principals = given.all('principal').map((text) => ({ principal: storedPrincipal('principal', text.trim()) }));
  const filters = combined(resources.length > 0 ? resources : [{}], principals.length > 0 ? principals : [{}]);
  await using cluster = await connectMoldau('moldau acls', connection);
  const found = await Promise.all(filters.map((filter) => cluster.admin.listAcls(filter)));
  const acls = distinctBy(found.flat(), (acl) => JSON.stringify(acl));
  printAcls(acls, { json: false });
}

/** The allowed and the denied principals, each with its own hosts. */
function principalsOf(given: KafkaOptions, parse: typeof parsePrincipal): AclFilterWords[] {
  return ['allow', 'deny'].flatMap((permission) => {
    const option = `${permission}-principal`;
    const hosts = given.all(`${permission}-host`).map((host) => ({ host: host.trim() }));
    if (hosts.length > 0 && !given.has(option)) throw usage(`--${permission}-host needs --${option}`);
    const principals = given.all(option).map((text) => ({ permission, principal: parse(option, text.trim()) }));
    return combined(principals, hosts.length > 0 ? hosts : [{ host: '*' }]);
  });
}

/** Returns each combination of a resource and an operation. */
function operationsOf(given: KafkaOptions): AclFilterWords[] {
  const roles = Object.keys(ROLES).filter((role) => given.has(role));
  checkRoles(given, roles);
  const resources = requiredResources(given);
  if (roles.length === 0) {
    const typed = given
      .all('operation')
      .flatMap((text) => (listOf(text).length > 0 ? listOf(text) : text))
      .map(parseOperation);
    return combined(
      resources,
      (typed.length > 0 ? typed : ['all']).map((operation) => ({ operation })),
    );
  }
  const ofRoles = resources.flatMap((resource) => {
    const operations = roles.flatMap((role) => ROLES[role]![resource.resourceType!] ?? []);
    if (operations.length === 0) printNotice(`warning: --${resource.resourceType} has no effect with --${roles[0]}`);
    return operations.map((operation) => ({ ...resource, operation }));
  });
  return given.has('idempotent') ? [...ofRoles, { ...CLUSTER, operation: 'idempotent-write' }] : ofRoles;
}

function checkRoles(given: KafkaOptions, roles: readonly string[]): void {
  const stray = ['operation', 'deny-principal'].find((name) => given.has(name));
  if (roles.length > 0 && stray !== undefined) throw usage(`--${stray} does not apply to --${roles[0]}`);
  if (given.has('producer') && !given.has('topic')) throw usage('--producer needs --topic');
  if (given.has('consumer') && !(given.has('topic') && given.has('group')))
    throw usage('--consumer needs --topic and --group');
  if (given.has('idempotent') && !given.has('producer')) throw usage('--idempotent needs --producer');
}

function requiredResources(given: KafkaOptions): AclFilterWords[] {
  const resources = resourcesOf(given);
  if (resources.length > 0) return resources;
  throw usage('a resource is missing; give --topic, --group, --transactional-id or --cluster');
}

function resourcesOf(given: KafkaOptions): AclFilterWords[] {
  const pattern = patternOf(given);
  const named = given.inOrder(NAMED_TYPES).map(({ name: resourceType, value = '' }) => {
    if (value.trim() === '') throw usage(`--${resourceType} is empty; '*' stands for all`);
    return { resourceType, resourceName: resourceType === 'transactional-id' ? value : value.trim(), pattern };
  });
  if (!given.has('cluster')) return named;
  if (pattern !== 'prefixed') return [...named, { ...CLUSTER, pattern }];
  if (named.length === 0) throw usage('an ACL on --cluster cannot be prefixed; leave out --resource-pattern-type');
  printNotice('warning: --cluster has no effect with --resource-pattern-type prefixed');
  return named;
}

function patternOf(given: KafkaOptions): string {
  const pattern = given.value('resource-pattern-type') ?? 'literal';
  if (PATTERNS.includes(pattern.toLowerCase())) return pattern.toLowerCase();
  throw usage(`--resource-pattern-type ${pattern}: give one of ${PATTERNS.join(', ')}`);
}

function combined(some: readonly AclFilterWords[], others: readonly AclFilterWords[]): AclFilterWords[] {
  const filters = some.flatMap((one) => others.map((other) => ({ ...one, ...other })));
  return distinctBy(filters, (filter) => JSON.stringify(filter));
}
