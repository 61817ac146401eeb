export * from './acl-requests.ts';
export * from './acl-words.ts';
export * from './authorization/index.ts';
export * from './credential-fault.ts';
export * from './jaas.ts';
export * from './jaas-placeholders.ts';
export * from './own-permissions.ts';
export * from './quotas/index.ts';
export type { ValidateToken } from './sasl/bearer-server.ts';
export * from './sasl/client-authenticator.ts';
export * from './sasl/client-exchanges.ts';
export type {
  Authentication,
  AuthenticationFailure,
  AuthenticationResult,
  ClientExchange,
  ExchangeStep,
  ServerExchange,
} from './sasl/exchange.ts';
export { type SaslMechanism, saslMechanisms } from './sasl/exchange.ts';
export * from './sasl/listener-authenticator.ts';
export type { PresentedCredential } from './sasl/presented-credential.ts';
export * from './sasl/sasl-session.ts';
export {
  type CredentialSource,
  isSameSecret,
  isScramMechanism,
  passwordCredentials,
  SALT_PASSWORD,
  type Salting,
  SCRAM_ITERATIONS_MAX,
  SCRAM_ITERATIONS_MIN,
  type ScramCredential,
  type ScramMechanism,
  saltPassword,
  scramCredential,
  scramMechanismOf,
  scramMechanisms,
} from './sasl/scram-keys.ts';
export { scramServer } from './sasl/scram-server.ts';
export * from './scram-arguments.ts';
export { SealingKeys } from './sealing-keys.ts';
