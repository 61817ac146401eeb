export * from './acl-requests.ts';
export * from './acl-words.ts';
export * from './credential-fault.ts';
export * from './jaas.ts';
export * from './jaas-placeholders.ts';
export * from './quotas/index.ts';
export * from './rights/index.ts';
export type { JudgeToken } from './sasl/bearer-server.ts';
export * from './sasl/client-exchanges.ts';
export * from './sasl/client-login.ts';
export type { ClientExchange, ExchangeStep, Login, Refusal, ServerExchange, Verdict } from './sasl/exchange.ts';
export { type SaslMechanism, saslMechanisms } from './sasl/exchange.ts';
export * from './sasl/listener-logins.ts';
export * from './sasl/sasl-login.ts';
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
export type { Shown } from './sasl/shown.ts';
export * from './scram-arguments.ts';
