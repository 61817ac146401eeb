export { Access, type AccessSubject, type Denial, isDenial, type RequestAccess } from './access.ts';
export * from './acl.ts';
export { AclIndex, type AclSource } from './acl-index.ts';
export {
  type AuditLevel,
  type AuditLine,
  AuditLog,
  type Change,
  FAILURES_AUDITED_MAX,
  type FailedAuthentication,
} from './audit-log.ts';
export {
  type AuthorizationSource,
  Authorizer,
  type AuthorizerOptions,
  allowAllPermissions,
  type Explanation,
  OPERATIONS_OF,
  type Permissions,
} from './authorizer.ts';
export { canMatchHost, clientHost } from './client-host.ts';
export { ROLE } from './roles.ts';
export { type Grant, TEMPLATES, type TemplateName, templateEntries } from './templates.ts';
