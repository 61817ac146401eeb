import { STATUS_SUFFIX } from '@moldau/core';
import { type AclEntry, AclResource, CLUSTER_NAME, Operation, Pattern, Permission, WILDCARD } from './acl.ts';

/** The ACL templates for common use cases, with their descriptions. */
export const TEMPLATES = {
  reader: 'reads a topic, as a member of a group if one is named',
  writer: 'writes to a topic and may create it, in transactions if a transactional id is named',
  sink: 'reads a topic as the group of a sink, and reports the status of that sink',
  owner: 'does everything with the topics, groups and transactional ids of a name or prefix',
  operator: 'manages topics, groups and settings, but cannot read records',
  auditor: 'describes everything, but cannot read records or make changes',
} as const;

export type TemplateName = keyof typeof TEMPLATES;

/** The parameters of a template. A name that ends in `*` is a prefix, and `*` alone matches everything. */
export interface Grant {
  readonly principal: string;
  readonly topic?: string | undefined;
  readonly group?: string | undefined;
  readonly transactionalId?: string | undefined;
  readonly host?: string | undefined;
  /**
   * Lets an operator reassign partitions. This requires ALTER on the cluster, which also allows changing ACLs and
   * users.
   */
  readonly moves?: boolean | undefined;
}

type Row = readonly [type: number, name: string | undefined, ...operations: number[]];

const { ALL, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;
const { TOPIC, GROUP, CLUSTER, TRANSACTIONAL_ID } = AclResource;

const rowsOf: Readonly<Record<TemplateName, (grant: Grant) => Row[]>> = {
  reader: ({ topic, group }) => [
    [TOPIC, topic, READ, DESCRIBE],
    [GROUP, group, READ],
  ],
  writer: ({ topic, transactionalId }) => [
    [TOPIC, topic, WRITE, DESCRIBE, CREATE],
    [TRANSACTIONAL_ID, transactionalId, WRITE, DESCRIBE],
  ],
  sink: (grant) => [...rowsOf.reader(grant), [TOPIC, grant.group + STATUS_SUFFIX, WRITE, DESCRIBE, CREATE]],
  owner: ({ topic, group = topic, transactionalId = topic }) => [
    [TOPIC, topic, ALL],
    [GROUP, group, ALL],
    [TRANSACTIONAL_ID, transactionalId, ALL],
  ],
  operator: ({ topic = WILDCARD, group = WILDCARD, moves }) => [
    [CLUSTER, CLUSTER_NAME, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS, CREATE, ...(moves ? [ALTER] : [])],
    [TOPIC, topic, DESCRIBE, DESCRIBE_CONFIGS, ALTER, ALTER_CONFIGS, CREATE, DELETE],
    [GROUP, group, DESCRIBE, DELETE],
  ],
  auditor: ({ topic = WILDCARD, group = WILDCARD, transactionalId = WILDCARD }) => [
    [CLUSTER, CLUSTER_NAME, DESCRIBE, DESCRIBE_CONFIGS],
    [TOPIC, topic, DESCRIBE, DESCRIBE_CONFIGS],
    [GROUP, group, DESCRIBE, DESCRIBE_CONFIGS],
    [TRANSACTIONAL_ID, transactionalId, DESCRIBE],
  ],
};

/** Expands a template into ACLs. A parameter that the template does not use is rejected rather than ignored. */
export function templateEntries(template: TemplateName, grant: Grant): AclEntry[] | { readonly error: string } {
  const { principal, host = WILDCARD } = grant;
  if (template === 'sink' && (grant.topic === undefined || (grant.group ?? WILDCARD).endsWith(WILDCARD)))
    return { error: "sink needs a topic, and the sink's whole name as the group" };
  const rows = rowsOf[template](grant);
  const has = (type: number) => rows.some((row) => row[0] === type && row[1] !== undefined);
  if (!has(TOPIC)) return { error: `${template} needs a topic: a name, a prefix as web*, or * for all` };
  if (grant.group !== undefined && !has(GROUP)) return { error: `${template} takes no group; grant reader as well` };
  if (grant.transactionalId !== undefined && !has(TRANSACTIONAL_ID))
    return { error: `${template} takes no transactional id; grant writer as well` };
  if (grant.moves && template !== 'operator') return { error: 'only the operator template can reassign partitions' };
  return rows.flatMap(([resourceType, name, ...operations]) => {
    if (name === undefined) return [];
    const entry = { resourceType, ...patternOf(name), principal, host, permissionType: Permission.ALLOW };
    return operations.map((operation) => ({ ...entry, operation }));
  });
}

function patternOf(name: string): Pick<AclEntry, 'resourceName' | 'patternType'> {
  if (name === WILDCARD || !name.endsWith(WILDCARD)) return { resourceName: name, patternType: Pattern.LITERAL };
  return { resourceName: name.slice(0, -1), patternType: Pattern.PREFIXED };
}
