import { HOUR, KiB, MINUTE, SECOND, type Settings } from './setting.ts';

/** Authentication on SASL listeners. None of these settings is dynamic, so none can be changed remotely. */
// biome-ignore format: one line of properties and one line of description per setting
export const saslSettings = {
  'sasl.enabled.mechanisms': { type: 'list', default: ['GSSAPI'], per: 'listener',
    meaning: 'SASL mechanisms that a listener accepts: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER. GSSAPI is not supported, so a SASL listener requires this setting.' },
  'sasl.jaas.config': { type: 'string', default: null, sensitive: true, per: 'mechanism',
    meaning: 'JAAS configuration with the PLAIN users, as user_NAME="password", and the credentials of this node. It applies only with a listener and mechanism prefix.' },
  'java.security.auth.login.config': { type: 'string', default: null,
    meaning: 'JAAS file for listeners without sasl.jaas.config. The node reads its sections NAME.KafkaServer and KafkaServer. The path can also be set in KAFKA_OPTS.' },
  'sasl.plain.requires.tls': { type: 'boolean', default: false, per: 'listener', moldauOnly: true,
    meaning: 'Whether PLAIN authentication is rejected for remote clients that connect without TLS.' },
  'sasl.server.max.receive.size': { type: 'int', default: 512 * KiB, min: KiB, unit: 'bytes', per: 'listener',
    meaning: 'Maximum size of a request before authentication. A larger request closes the connection.' },
  'connections.max.reauth.ms': { type: 'long', default: 0, min: 0, per: 'mechanism',
    meaning: 'Time within which a connection must reauthenticate (KIP-368). With 0 it must do so only when its token expires.' },
  'connection.failed.authentication.delay.ms': { type: 'int', default: 100, min: 0, max: 5 * SECOND,
    meaning: 'Delay before the node responds to a failed authentication.' },
  'sasl.server.callback.handler.class': { type: 'string', default: null, per: 'mechanism',
    meaning: "Kafka's built-in server callback handlers are accepted and ignored. With any other class the node fails to start." },
  'sasl.login.callback.handler.class': { type: 'string', default: null, per: 'mechanism',
    meaning: "Kafka's built-in login callback handlers are accepted and ignored. With any other class the node fails to start." },
  'sasl.oauthbearer.jwt.validator.class': { type: 'string', default: null, per: 'mechanism',
    meaning: "Kafka's built-in JWT validators are accepted and ignored. With any other class the node fails to start." },
  'sasl.oauthbearer.jwks.endpoint.url': { type: 'string', default: null, per: 'mechanism',
    meaning: "URL of the issuer's public keys (JWKS): https, file, or http on this machine. OAUTHBEARER requires it." },
  'sasl.oauthbearer.jwks.endpoint.refresh.ms': { type: 'long', default: HOUR, min: SECOND, max: 24 * 60 * MINUTE, per: 'mechanism',
    meaning: 'Interval between refreshes of the JWKS. If a refresh fails, the previous keys stay in use.' },
  'sasl.oauthbearer.expected.issuer': { type: 'string', default: null, per: 'mechanism',
    meaning: "Required value of a token's `iss` claim." },
  'sasl.oauthbearer.expected.audience': { type: 'list', default: [], per: 'mechanism',
    meaning: "A token's `aud` claim must contain one of these values." },
  'sasl.oauthbearer.allow.unverified.issuer': { type: 'boolean', default: false, per: 'mechanism',
    meaning: 'Whether a node may start without sasl.oauthbearer.expected.issuer.' },
  'sasl.oauthbearer.allow.unverified.audience': { type: 'boolean', default: false, per: 'mechanism',
    meaning: 'Whether a node may start without sasl.oauthbearer.expected.audience.' },
  'sasl.oauthbearer.clock.skew.seconds': { type: 'int', default: 30, min: 0, per: 'mechanism',
    meaning: 'Tolerated difference between the clocks of the issuer and the node.' },
  'sasl.oauthbearer.sub.claim.name': { type: 'string', default: 'sub', per: 'mechanism',
    meaning: 'Claim that contains the user name.' },
  'sasl.oauthbearer.roles.claim.name': { type: 'string', default: null, per: 'mechanism', moldauOnly: true,
    meaning: "Claim that lists the user's roles. Dots select a nested claim, as in realm_access.roles." },
} as const satisfies Settings;

/** SASL authentication of the SDK and the command line. */
// biome-ignore format: one line of properties and one line of description per setting
export const clientSaslSettings = {
  'sasl.mechanism': { type: 'enum', default: null, allowed: ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'],
    meaning: 'SASL mechanism. If unset, it is OAUTHBEARER with a token, PLAIN with a PlainLoginModule, and otherwise SCRAM-SHA-512.' },
  'username': { type: 'string', default: null, moldauOnly: true,
    meaning: 'User name for PLAIN or SCRAM authentication.' },
  'password': { type: 'string', default: null, sensitive: true, moldauOnly: true,
    meaning: 'Password for PLAIN or SCRAM authentication.' },
  'sasl.jaas.config': { type: 'string', default: null, sensitive: true,
    meaning: "JAAS login module with username and password, in the format of Kafka's clients." },
  'sasl.oauthbearer.token.file': { type: 'string', default: null, moldauOnly: true,
    meaning: 'File that contains the OAUTHBEARER token. It is reread for each authentication.' },
} as const satisfies Settings;
