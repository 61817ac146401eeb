import type { ConnectOptions } from '@moldau/client';
import { type ApacheKafka, KAFKA_USER, type KafkaOptions, startKafka } from '../kit/clusters/apache-kafka.ts';

const BEARER_MODULE =
  'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="kafka";';

/** Starts a secured broker whose SASL listeners also accept the tokens of `unsignedToken`. */
export function startSecuredKafka({ settings, ...options }: KafkaOptions = {}): Promise<ApacheKafka> {
  const bearer = {
    'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER',
    'listener.name.sasl_ssl.oauthbearer.sasl.jaas.config': BEARER_MODULE,
    'listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config': BEARER_MODULE,
  };
  return startKafka({ ...options, secured: true, settings: { ...bearer, ...settings } });
}

/** Kafka's default validator checks the claims of a token, and expects no signature. */
export function unsignedToken(lifetimeMs: number, sub = 'carol'): string {
  const expiresAt = (Date.now() + lifetimeMs) / 1000;
  const parts = [{ alg: 'none' }, { sub, iat: expiresAt - 86_400, exp: expiresAt }];
  return `${parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')}.`;
}

/** The options that reach a listener of the broker, without credentials. */
export function listenerOptions(kafka: ApacheKafka, listener: 'PLAINTEXT' | 'SSL' | 'SASL_SSL' | 'SASL_PLAINTEXT') {
  const trust = listener.endsWith('SSL') && { sslTruststoreLocation: kafka.authority.file };
  return { bootstrap: kafka.addressOf(listener), securityProtocol: listener, ...trust } satisfies ConnectOptions;
}

export function passwordOptions(saslMechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512') {
  return { saslMechanism, ...KAFKA_USER } satisfies ConnectOptions;
}
