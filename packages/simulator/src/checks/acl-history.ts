import type { Identity, Offset } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import { type AclEntry, AclResource, CLUSTER_NAME, Operation, Pattern, Permission } from '@moldau/security';
import { fail } from './violation.ts';

const { ALL, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;

/**
 * The users that are subject to ACLs. The name of a resource that one of them creates includes the user name, as in
 * `a-alice-7`, so the checks can see who created it.
 */
export const ACL_USERS: Readonly<Record<string, Identity>> = {
  alice: { principal: 'User:alice', roles: [] },
  bob: { principal: 'User:bob', roles: ['Role:ops'] },
};

export interface RequiredPermission {
  readonly operation: number;
  readonly type: number;
  readonly name: string;
}

const includedIn: Readonly<Record<number, readonly number[]>> = {
  [DESCRIBE]: [READ, WRITE, DELETE, ALTER],
  [DESCRIBE_CONFIGS]: [ALTER_CONFIGS],
};

/** The ACLs at each offset of the committed metadata log, as plain lists. It shares no code with the authorizer. */
export class AclHistory {
  readonly unchanged = { name: 'W15 a refused request changes nothing', compared: 0 };
  readonly newest = { name: 'W16 each request is judged by the newest image', compared: 0 };
  /** Each state applies to images whose end offset is at least `from`. */
  readonly #states = [{ from: 0, entries: new Map<string, AclEntry>() }];

  get entries(): AclEntry[] {
    return [...this.#states.at(-1)!.entries.values()];
  }

  committed(record: MetadataRecord, offset: Offset): void {
    if (record.type === 'AccessControlEntryRecord' || record.type === 'RemoveAccessControlEntryRecord') {
      const entries = new Map(this.#states.at(-1)!.entries);
      if (record.type === 'AccessControlEntryRecord') entries.set(record.id, record);
      else entries.delete(record.id);
      this.#states.push({ from: offset + 1, entries });
    }
    if (record.type === 'ConfigRecord') this.#created(record.resourceName, ALTER_CONFIGS, AclResource.GROUP);
    if (record.type === 'TopicRecord') this.#created(record.name, CREATE, AclResource.TOPIC);
  }

  /**
   * Throws unless the decision matches the ACLs of some metadata image since `since`, which is the end offset of the
   * broker's image when the request was sent.
   */
  responded(user: Identity, required: RequiredPermission, allowed: boolean, since: Offset, what: string): void {
    this.newest.compared++;
    if (!allowed) this.unchanged.compared++;
    const first = this.#states.findLastIndex(({ from }) => from <= since);
    if (this.#states.slice(first).some(({ entries }) => allows([...entries.values()], user, required) === allowed))
      return;
    const decision = `${user.principal} was ${allowed ? 'allowed' : 'denied'} ${what} of ${required.name}`;
    fail(this.newest, `${decision}, contrary to the ACLs ${JSON.stringify(this.entries)}`);
  }

  #created(name: string, operation: number, type: number): void {
    const user = ACL_USERS[name.split('-')[1] ?? ''];
    if (user === undefined) return;
    this.unchanged.compared++;
    const onCluster = { operation, type: AclResource.CLUSTER, name: CLUSTER_NAME };
    if (allows(this.entries, user, { operation, type, name })) return;
    if (operation === CREATE && allows(this.entries, user, onCluster)) return;
    fail(this.unchanged, `${user.principal} created or changed ${name} without permission`);
  }
}

function allows(
  entries: readonly AclEntry[],
  { principal, roles }: Identity,
  { operation, type, name }: RequiredPermission,
): boolean {
  const matching = entries.filter(({ resourceType, resourceName, patternType, ...entry }) => {
    const covers =
      patternType === Pattern.PREFIXED ? name.startsWith(resourceName) : [name, '*'].includes(resourceName);
    return (
      resourceType === type && covers && entry.host === '*' && [principal, 'User:*', ...roles].includes(entry.principal)
    );
  });
  const has = (permission: number, operations: readonly number[]) =>
    matching.some((entry) => entry.permissionType === permission && operations.includes(entry.operation));
  return (
    !has(Permission.DENY, [ALL, operation]) && has(Permission.ALLOW, [ALL, operation, ...(includedIn[operation] ?? [])])
  );
}
