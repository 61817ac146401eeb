export { Access, type Applicant, type Denial, isDenial, type Judge } from './access.ts';
export * from './acl.ts';
export { AclIndex, type AclSource } from './acl-index.ts';
export {
  type AuditLevel,
  type AuditLine,
  AuditLog,
  type Change,
  FAILURES_AUDITED_MAX,
  type RefusedLogin,
} from './audit-log.ts';
export {
  Authorizer,
  type AuthorizerOptions,
  type Explanation,
  OPERATIONS_OF,
  type Rights,
  type RightsSource,
  unlimitedRights,
} from './authorizer.ts';
export { canMatchHost, clientHost } from './client-host.ts';
export { ROLE } from './roles.ts';
export { type Grant, TEMPLATES, type TemplateName, templateEntries } from './templates.ts';
