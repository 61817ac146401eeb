import { type ErrorCode, Errors, type Identity } from '@moldau/core';
import { AclResource, missingRight } from './acl.ts';
import { type AuditLog, FAILURES_AUDITED_MAX } from './audit-log.ts';
import { type Authorizer, type Rights, unlimitedRights } from './authorizer.ts';

/** A client as far as rights go. */
export interface Applicant {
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
  readonly #rights = new WeakMap<Applicant, Rights>();

  constructor(audit: AuditLog, authorizer?: Authorizer) {
    this.audit = audit;
    this.authorizer = authorizer;
  }

  get isOn(): boolean {
    return this.authorizer !== undefined;
  }

  /** Who asks again with the same object gets what was learnt the last time. */
  rightsOf(by: Applicant): Rights {
    let rights = this.#rights.get(by);
    if (rights === undefined) {
      const { identity, remoteAddress } = by;
      rights = this.authorizer?.rightsOf(identity, remoteAddress) ?? unlimitedRights(identity, remoteAddress);
      this.#rights.set(by, rights);
    }
    return rights;
  }

  /** For one request, named as in the audit log. Undefined: there is nothing to judge. */
  judge(by: Applicant, request: string): Judge | undefined {
    return this.authorizer && new Judge(this.rightsOf(by), this.audit, request);
  }

  /** The sentence that names the right, if it is missing. */
  check(by: Applicant, request: string, operation: number, type: number, name: string): string | undefined {
    return this.judge(by, request)?.demand(operation, type, name)?.errorMessage;
  }
}

/** Judges the things that one request names. What only filters a list asks `rights`, and leaves no line in the audit log. */
export class Judge {
  readonly rights: Rights;
  readonly #audit: AuditLog;
  readonly #request: string;
  #refusals = 0;

  constructor(rights: Rights, audit: AuditLog, request: string) {
    this.rights = rights;
    this.#audit = audit;
    this.#request = request;
  }

  /** For a right that another one can stand in for: a no is not yet a refusal. */
  permits(operation: number, type: number, name: string): boolean {
    if (!this.rights.may(operation, type, name)) return false;
    if (this.#audit.level === 'all') this.#audit.verdict(this.rights, this.#request, operation, type, name);
    return true;
  }

  /** Undefined: the right is there. `shownAs`: what the client calls the thing, where it must not learn the name. */
  demand(operation: number, type: number, name: string, shownAs = name): Denial | undefined {
    if (this.permits(operation, type, name)) return undefined;
    if (this.#refusals++ < FAILURES_AUDITED_MAX) this.#audit.verdict(this.rights, this.#request, operation, type, name);
    return {
      errorCode: errorByResource[type] ?? Errors.CLUSTER_AUTHORIZATION_FAILED,
      errorMessage: missingRight(this.rights.principal, operation, type, shownAs),
    };
  }
}
