import { listOf } from '@moldau/core';
import { shellWord } from '@moldau/operations/terminal';
import { type AclFilterWords, CLUSTER_NAME, Operation, wordFault } from '@moldau/security';
import { type Arguments, repeatable } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';

export const resourceOptions = {
  topic: { ...repeatable, describe: 'A topic name, or * for all topics' },
  group: { ...repeatable, describe: 'A consumer group id, or * for all groups' },
  'transactional-id': { ...repeatable, describe: 'A transactional id, or * for all ids' },
  cluster: { type: 'boolean', default: false, describe: 'The cluster resource' },
} as const;

/** The options that describe ACLs. A repeated option stands for one ACL per value. */
export const aclOptions = {
  allow: { ...repeatable, describe: 'A principal that the ACL allows, such as User:alice, Role:ops or User:*' },
  deny: { ...repeatable, describe: 'A principal that the ACL denies; a deny ACL overrides every allow ACL' },
  operation: {
    ...repeatable,
    describe: 'An operation, such as read, write, create, delete, alter, describe, describe-configs or all',
  },
  ...resourceOptions,
  prefixed: { type: 'boolean', default: false, describe: 'Match resource names by prefix' },
  host: { ...repeatable, describe: 'The client address or CIDR range that the ACL applies to' },
} as const;

/** The options that filter existing ACLs. */
export const filterOptions = {
  ...aclOptions,
  principal: { ...repeatable, describe: 'Match both the allow and the deny ACLs of this principal' },
} as const;

type Given = Arguments<typeof aclOptions> & { readonly principal?: readonly string[] };

/** Returns one ACL filter for each combination of option values. Fields without an option are omitted. */
export function aclCombinations(args: Given, principalOf = parsePrincipal): AclFilterWords[] {
  const whose = [
    ...args.allow.map((text) => ({ permission: 'allow', principal: principalOf('allow', text) })),
    ...args.deny.map((text) => ({ permission: 'deny', principal: principalOf('deny', text) })),
    ...(args.principal ?? []).map((text) => ({ principal: principalOf('principal', text) })),
  ];
  const operations = args.operation
    .flatMap((text) => (listOf(text).length > 0 ? listOf(text) : text))
    .map(parseOperation);
  const choices: AclFilterWords[][] = [
    whose,
    operations.map((operation) => ({ operation })),
    resourcesOf(args),
    args.host.map((host) => ({ host: filled('host', host) })),
    args.prefixed ? [{ pattern: 'prefixed' }] : [],
  ];
  return choices
    .filter((choice) => choice.length > 0)
    .reduce((all, choice) => all.flatMap((one) => choice.map((more) => ({ ...one, ...more }))), [{}]);
}

export function resourcesOf(args: Arguments<typeof resourceOptions>): { resourceType: string; resourceName: string }[] {
  const named = (['topic', 'group', 'transactional-id'] as const).flatMap((resourceType) =>
    args[resourceType].map((name) => ({ resourceType, resourceName: filled(resourceType, name) })),
  );
  return [...named, ...(args.cluster ? [{ resourceType: 'cluster', resourceName: CLUSTER_NAME }] : [])];
}

/**
 * Like `parsePrincipal`, but accepts anything with a colon: Kafka's API stores such ACLs, so they must be removable.
 */
export function storedPrincipal(option: string, text: string): string {
  return text.includes(':') ? text : parsePrincipal(option, text);
}

/** Rejects a principal without a type or a name, and a type in the wrong letter case. `checkNewAcls` checks the rest. */
export function parsePrincipal(option: string, text: string): string {
  const [, type = 'User', name] = /^(?:(\w+):)?(.*)$/s.exec(text)!;
  const meant = `${/^role$/i.test(type) ? 'Role' : /^user$/i.test(type) ? 'User' : type}:${name}`;
  if (name === '' || meant !== text)
    throw new CommandFailure(
      'usage',
      `--${option} ${text}: write it as ${name ? shellWord(meant) : 'User:NAME or Role:NAME'}`,
    );
  return text;
}

export function parseOperation(text: string): string {
  const fault = wordFault('operation', Operation, text);
  if (fault !== undefined) throw new CommandFailure('usage', `--operation: ${fault}`);
  return text;
}

function filled(option: string, text: string): string {
  if (text === '') throw new CommandFailure('usage', `--${option} is empty; * stands for all`);
  return text;
}
