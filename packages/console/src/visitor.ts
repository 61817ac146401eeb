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

/** What each kind has. To read a group is to set its offsets. */
const LOOKING: Readonly<Record<Kind, readonly Operation[]>> = {
  cluster: ['describe', 'describeConfigs'],
  topic: ['describe', 'describeConfigs', 'read'],
  group: ['describe', 'describeConfigs'],
};
const CHANGING: Readonly<Record<Kind, readonly Operation[]>> = {
  cluster: ['create', 'alter', 'alterConfigs'],
  topic: ['write', 'create', 'delete', 'alter', 'alterConfigs'],
  group: ['read', 'delete', 'alterConfigs'],
};

/** For whom the console acts. It has no rights of its own. */
export class Visitor {
  readonly identity: Identity;
  /** `host:port` */
  readonly remoteAddress: string;
  /** The name by which it has called this node. */
  readonly calledHost: string;
  /** Visitors with the same key see the same. */
  readonly key: string;
  readonly #node: ConsoleNode;
  readonly #rights: Permissions;

  constructor(node: ConsoleNode, identity: Identity, remoteAddress: string, calledHost: string) {
    this.identity = identity;
    this.remoteAddress = remoteAddress;
    this.calledHost = calledHost;
    this.#node = node;
    this.#rights = node.access.permissionsOf({ identity, remoteAddress });
    this.key = JSON.stringify([identity.principal, identity.roles, node.access.isOn ? this.#rights.host : '']);
  }

  may(operation: Operation, kind: Kind, name = CLUSTER_NAME): boolean {
    return this.#rights.may(operations[operation], types[kind], name) || this.#mayForAll(operation, kind);
  }

  mayOnSome(operation: Operation, kind: Kind): boolean {
    return this.#rights.mayOnSome(operations[operation], types[kind]) || this.#mayForAll(operation, kind);
  }

  /** Throws an HttpError that names the missing right. */
  demand(operation: Operation, kind: Kind, name = CLUSTER_NAME): void {
    if (this.may(operation, kind, name)) return;
    const missing = this.#node.access.check(this, 'Console', operations[operation], types[kind], name);
    const code = `${kind.toUpperCase()}_AUTHORIZATION_FAILED`;
    throw new HttpError(403, code, missing ?? 'a right is missing', '', 'moldau acls add gives it');
  }

  /** What has a button. Without a name: on one of that kind at least. */
  allowed(kind: Kind, name: string | undefined = kind === 'cluster' ? CLUSTER_NAME : undefined): Operation[] {
    const offered = [...LOOKING[kind], ...(this.#node.configuration['console.read.only'] ? [] : CHANGING[kind])];
    return offered.filter((operation) =>
      name === undefined ? this.mayOnSome(operation, kind) : this.may(operation, kind, name),
    );
  }

  /** Create and Delete on the cluster hold for every topic. */
  #mayForAll(operation: Operation, kind: Kind): boolean {
    return kind === 'topic' && (operation === 'create' || operation === 'delete') && this.may(operation, 'cluster');
  }
}
