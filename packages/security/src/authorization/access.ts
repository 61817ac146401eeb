import { type ErrorCode, Errors, type Identity } from '@moldau/core';
import { AclResource, denialMessage } from './acl.ts';
import { type AuditLog, FAILURES_AUDITED_MAX } from './audit-log.ts';
import { type Authorizer, allowAllPermissions, type Permissions } from './authorizer.ts';

/** The client whose requests are authorized. */
export interface AccessSubject {
  readonly identity: Identity;
  /** `host:port` */
  readonly remoteAddress: string;
}

/** An authorization error, with the field names of Kafka responses. */
export interface Denial {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string;
}

const errorByResource: Readonly<Record<number, ErrorCode>> = {
  [AclResource.TOPIC]: Errors.TOPIC_AUTHORIZATION_FAILED,
  [AclResource.GROUP]: Errors.GROUP_AUTHORIZATION_FAILED,
  [AclResource.TRANSACTIONAL_ID]: Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
};

/** Whether an error code is an authorization failure. */
export function isDenial(errorCode: number): boolean {
  return (
    errorCode === Errors.CLUSTER_AUTHORIZATION_FAILED || Object.values<number>(errorByResource).includes(errorCode)
  );
}

/** A node's authorizer and audit log. All protocols share them (W10). */
export class Access {
  readonly audit: AuditLog;
  /** Undefined if authorization is disabled. */
  readonly authorizer: Authorizer | undefined;
  readonly #permissions = new WeakMap<AccessSubject, Permissions>();

  constructor(audit: AuditLog, authorizer?: Authorizer) {
    this.audit = audit;
    this.authorizer = authorizer;
  }

  get isOn(): boolean {
    return this.authorizer !== undefined;
  }

  /** Returns the client's permissions. They are cached for as long as the caller reuses the same subject object. */
  permissionsOf(subject: AccessSubject): Permissions {
    let permissions = this.#permissions.get(subject);
    if (permissions === undefined) {
      const { identity, remoteAddress } = subject;
      permissions =
        this.authorizer?.permissionsOf(identity, remoteAddress) ?? allowAllPermissions(identity, remoteAddress);
      this.#permissions.set(subject, permissions);
    }
    return permissions;
  }

  /**
   * Starts authorizing one request, whose API name `request` appears in the audit log. Returns undefined if
   * authorization is disabled.
   */
  forRequest(subject: AccessSubject, request: string): RequestAccess | undefined {
    return this.authorizer && new RequestAccess(this.permissionsOf(subject), this.audit, request);
  }

  /** Authorizes a single operation. Returns the error message if it is denied. */
  check(subject: AccessSubject, request: string, operation: number, type: number, name: string): string | undefined {
    return this.forRequest(subject, request)?.authorize(operation, type, name)?.errorMessage;
  }
}

/** Authorizes and audits the resources of one request. To filter a list without audit lines, use `permissions`. */
export class RequestAccess {
  readonly permissions: Permissions;
  readonly #audit: AuditLog;
  readonly #request: string;
  #denials = 0;

  constructor(permissions: Permissions, audit: AuditLog, request: string) {
    this.permissions = permissions;
    this.#audit = audit;
    this.#request = request;
  }

  /** Checks a permission without auditing a denial. Use it when another permission may still allow the request. */
  tryAuthorize(operation: number, type: number, name: string): boolean {
    if (!this.permissions.may(operation, type, name)) return false;
    if (this.#audit.level === 'all') this.#audit.decision(this.permissions, this.#request, operation, type, name);
    return true;
  }

  /**
   * Returns undefined if the operation is allowed. `shownAs` replaces the name in the error if the client must not
   * learn it.
   */
  authorize(operation: number, type: number, name: string, shownAs = name): Denial | undefined {
    if (this.tryAuthorize(operation, type, name)) return undefined;
    if (this.#denials++ < FAILURES_AUDITED_MAX)
      this.#audit.decision(this.permissions, this.#request, operation, type, name);
    return {
      errorCode: errorByResource[type] ?? Errors.CLUSTER_AUTHORIZATION_FAILED,
      errorMessage: denialMessage(this.permissions.principal, operation, type, shownAs),
    };
  }
}
