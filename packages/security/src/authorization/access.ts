import { type ErrorCode, Errors, type Identity } from '@moldau/core';
import { AclResource, denialMessage } from './acl.ts';
import { type AuditLog, FAILURES_AUDITED_MAX } from './audit-log.ts';
import { type Authorizer, allowAllPermissions, type Permissions } from './authorizer.ts';

/** A client as far as rights go. */
export interface AccessSubject {
  readonly identity: Identity;
  /** `host:port` */
  readonly remoteAddress: string;
}

/** The error of a missing right, with the fields that answers have for it. */
export interface Denial {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string;
}

const errorByResource: Readonly<Record<number, ErrorCode>> = {
  [AclResource.TOPIC]: Errors.TOPIC_AUTHORIZATION_FAILED,
  [AclResource.GROUP]: Errors.GROUP_AUTHORIZATION_FAILED,
  [AclResource.TRANSACTIONAL_ID]: Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
};

/** Whether an error says that a right is missing. */
export function isDenial(errorCode: number): boolean {
  return (
    errorCode === Errors.CLUSTER_AUTHORIZATION_FAILED || Object.values<number>(errorByResource).includes(errorCode)
  );
}

/** Access control of one node: the one authoriser behind all its doors (W10), and its audit log. */
export class Access {
  readonly audit: AuditLog;
  /** Undefined: everything is allowed. */
  readonly authorizer: Authorizer | undefined;
  readonly #rights = new WeakMap<AccessSubject, Permissions>();

  constructor(audit: AuditLog, authorizer?: Authorizer) {
    this.audit = audit;
    this.authorizer = authorizer;
  }

  get isOn(): boolean {
    return this.authorizer !== undefined;
  }

  /** Who asks again with the same object gets what was learnt the last time. */
  permissionsOf(by: AccessSubject): Permissions {
    let rights = this.#rights.get(by);
    if (rights === undefined) {
      const { identity, remoteAddress } = by;
      rights = this.authorizer?.permissionsOf(identity, remoteAddress) ?? allowAllPermissions(identity, remoteAddress);
      this.#rights.set(by, rights);
    }
    return rights;
  }

  /** For one request, named as in the audit log. Undefined: there is nothing to judge. */
  forRequest(by: AccessSubject, request: string): RequestAccess | undefined {
    return this.authorizer && new RequestAccess(this.permissionsOf(by), this.audit, request);
  }

  /** The sentence that names the right, if it is missing. */
  check(by: AccessSubject, request: string, operation: number, type: number, name: string): string | undefined {
    return this.forRequest(by, request)?.authorize(operation, type, name)?.errorMessage;
  }
}

/** Judges the things that one request names. What only filters a list asks `rights`, and leaves no line in the audit log. */
export class RequestAccess {
  readonly permissions: Permissions;
  readonly #audit: AuditLog;
  readonly #request: string;
  #refusals = 0;

  constructor(rights: Permissions, audit: AuditLog, request: string) {
    this.permissions = rights;
    this.#audit = audit;
    this.#request = request;
  }

  /** For a right that another one can stand in for: a no is not yet a refusal. */
  tryAuthorize(operation: number, type: number, name: string): boolean {
    if (!this.permissions.may(operation, type, name)) return false;
    if (this.#audit.level === 'all') this.#audit.decision(this.permissions, this.#request, operation, type, name);
    return true;
  }

  /** Undefined: the right is there. `shownAs`: what the client calls the thing, where it must not learn the name. */
  authorize(operation: number, type: number, name: string, shownAs = name): Denial | undefined {
    if (this.tryAuthorize(operation, type, name)) return undefined;
    if (this.#refusals++ < FAILURES_AUDITED_MAX)
      this.#audit.decision(this.permissions, this.#request, operation, type, name);
    return {
      errorCode: errorByResource[type] ?? Errors.CLUSTER_AUTHORIZATION_FAILED,
      errorMessage: denialMessage(this.permissions.principal, operation, type, shownAs),
    };
  }
}
