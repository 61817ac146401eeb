import type { Identity } from '@moldau/core';
import type { Operation } from '@moldau/operations';
import { HttpError } from '@moldau/operations';
import { AclResource, CLUSTER_NAME, Operation as Numbers, type Permissions } from '@moldau/security';
import type { ConsoleNode } from './console-node.ts';

export type Kind = 'cluster' | 'topic' | 'group';

const operations: Readonly<Record<Operation, number>> = {
  read: Numbers.READ,
  write: Numbers.WRITE,
  create: Numbers.CREATE,
  delete: Numbers.DELETE,
  alter: Numbers.ALTER,
  describe: Numbers.DESCRIBE,
  describeConfigs: Numbers.DESCRIBE_CONFIGS,
  alterConfigs: Numbers.ALTER_CONFIGS,
};

const types: Readonly<Record<Kind, number>> = {
  cluster: AclResource.CLUSTER,
  topic: AclResource.TOPIC,
  group: AclResource.GROUP,
};

/**
 * The operations that change nothing, per resource kind. Read on a group is a change, because it allows setting
 * offsets.
 */
const READ_OPERATIONS: Readonly<Record<Kind, readonly Operation[]>> = {
  cluster: ['describe', 'describeConfigs'],
  topic: ['describe', 'describeConfigs', 'read'],
  group: ['describe', 'describeConfigs'],
};
const WRITE_OPERATIONS: Readonly<Record<Kind, readonly Operation[]>> = {
  cluster: ['create', 'alter', 'alterConfigs'],
  topic: ['write', 'create', 'delete', 'alter', 'alterConfigs'],
  group: ['read', 'delete', 'alterConfigs'],
};

/** The user on whose behalf the console acts. The console has no permissions of its own. */
export class ConsoleUser {
  readonly identity: Identity;
  /** The user's address, as `host:port`. */
  readonly remoteAddress: string;
  /** The host name by which the user reached this node. */
  readonly calledHost: string;
  /** Users with the same key have the same permissions. */
  readonly key: string;
  readonly #node: ConsoleNode;
  readonly #permissions: Permissions;

  constructor(node: ConsoleNode, identity: Identity, remoteAddress: string, calledHost: string) {
    this.identity = identity;
    this.remoteAddress = remoteAddress;
    this.calledHost = calledHost;
    this.#node = node;
    this.#permissions = node.access.permissionsOf({ identity, remoteAddress });
    this.key = JSON.stringify([identity.principal, identity.roles, node.access.isOn ? this.#permissions.host : '']);
  }

  may(operation: Operation, kind: Kind, name = CLUSTER_NAME): boolean {
    return this.#permissions.may(operations[operation], types[kind], name) || this.#mayForAll(operation, kind);
  }

  mayOnSome(operation: Operation, kind: Kind): boolean {
    return this.#permissions.mayOnSome(operations[operation], types[kind]) || this.#mayForAll(operation, kind);
  }

  /** Throws an HttpError that names the missing permission. */
  authorize(operation: Operation, kind: Kind, name = CLUSTER_NAME): void {
    if (this.may(operation, kind, name)) return;
    const missing = this.#node.access.check(this, 'Console', operations[operation], types[kind], name);
    const code = `${kind.toUpperCase()}_AUTHORIZATION_FAILED`;
    throw new HttpError(403, code, missing ?? 'permission denied', '', 'grant it with moldau acls add');
  }

  /**
   * Returns the operations for which the page shows controls. Without a name, those allowed on at least one resource of
   * the kind.
   */
  allowed(kind: Kind, name: string | undefined = kind === 'cluster' ? CLUSTER_NAME : undefined): Operation[] {
    const offered = [
      ...READ_OPERATIONS[kind],
      ...(this.#node.configuration['console.read.only'] ? [] : WRITE_OPERATIONS[kind]),
    ];
    return offered.filter((operation) =>
      name === undefined ? this.mayOnSome(operation, kind) : this.may(operation, kind, name),
    );
  }

  /** Create and Delete on the cluster apply to every topic. */
  #mayForAll(operation: Operation, kind: Kind): boolean {
    return kind === 'topic' && (operation === 'create' || operation === 'delete') && this.may(operation, 'cluster');
  }
}
