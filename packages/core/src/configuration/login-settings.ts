import { HOUR, KiB, MINUTE, SECOND, type Settings } from './setting.ts';

/** How clients log in at listeners with SASL. Each changes at a restart only: none of them can be set from afar. */
// biome-ignore format: a row of facts, a row of meaning
export const loginSettings = {
  'sasl.enabled.mechanisms': { type: 'list', default: ['GSSAPI'], per: 'listener',
    meaning: 'Any of PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 and OAUTHBEARER. There is no GSSAPI, so a listener with SASL needs this.' },
  'sasl.jaas.config': { type: 'string', default: null, sensitive: true, per: 'mechanism',
    meaning: 'The users of PLAIN, as user_NAME="password", and the own login of this node. Counts only for one mechanism of one listener.' },
  'java.security.auth.login.config': { type: 'string', default: null,
    meaning: 'A JAAS file for listeners without sasl.jaas.config; also taken from KAFKA_OPTS. Its sections NAME.KafkaServer and KafkaServer count.' },
  'sasl.plain.requires.tls': { type: 'boolean', default: false, per: 'listener',
    meaning: 'Whether PLAIN is refused to clients that come without TLS from beyond this machine.' },
  'sasl.server.max.receive.size': { type: 'int', default: 512 * KiB, min: KiB, unit: 'bytes', per: 'listener',
    meaning: 'A larger request before the login closes its connection.' },
  'connections.max.reauth.ms': { type: 'long', default: 0, min: 0, per: 'mechanism',
    meaning: 'A connection has to log in again within this time; 0: only when its token ends.' },
  'connection.failed.authentication.delay.ms': { type: 'int', default: 100, min: 0, max: 5 * SECOND,
    meaning: 'A refused login is answered after this time.' },
  'sasl.server.callback.handler.class': { type: 'string', default: null, per: 'mechanism',
    meaning: "Kafka's own handlers are accepted, and change nothing. Another class refuses the start." },
  'sasl.login.callback.handler.class': { type: 'string', default: null, per: 'mechanism',
    meaning: 'The same for the handler with which a node of Kafka logs in.' },
  'sasl.oauthbearer.jwt.validator.class': { type: 'string', default: null, per: 'mechanism',
    meaning: 'The same for the class that judges tokens.' },
  'sasl.oauthbearer.jwks.endpoint.url': { type: 'string', default: null, per: 'mechanism',
    meaning: 'Where the public keys of the issuer are: https, file, or http on this machine. OAUTHBEARER needs it.' },
  'sasl.oauthbearer.jwks.endpoint.refresh.ms': { type: 'long', default: HOUR, min: SECOND, max: 24 * 60 * MINUTE, per: 'mechanism',
    meaning: 'How often the keys are read anew. The former ones count while that fails.' },
  'sasl.oauthbearer.expected.issuer': { type: 'string', default: null, per: 'mechanism',
    meaning: 'The iss that a token must have.' },
  'sasl.oauthbearer.expected.audience': { type: 'list', default: [], per: 'mechanism',
    meaning: 'The aud of a token must name one of these.' },
  'sasl.oauthbearer.allow.unverified.issuer': { type: 'boolean', default: false, per: 'mechanism',
    meaning: 'Whether a node starts without an expected issuer.' },
  'sasl.oauthbearer.allow.unverified.audience': { type: 'boolean', default: false, per: 'mechanism',
    meaning: 'Whether a node starts without an expected audience.' },
  'sasl.oauthbearer.clock.skew.seconds': { type: 'int', default: 30, min: 0, per: 'mechanism',
    meaning: 'How far the clocks of issuer and node may differ.' },
  'sasl.oauthbearer.sub.claim.name': { type: 'string', default: 'sub', per: 'mechanism',
    meaning: 'The claim that names the user.' },
  'sasl.oauthbearer.roles.claim.name': { type: 'string', default: null, per: 'mechanism',
    meaning: 'The claim that lists roles of the user; dots lead into objects, as in realm_access.roles.' },
} as const satisfies Settings;

/** How the SDK and the command line log in. */
// biome-ignore format: a row of facts, a row of meaning
export const clientLoginSettings = {
  'sasl.mechanism': { type: 'enum', default: null, allowed: ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'],
    meaning: 'How to log in; unset: OAUTHBEARER with a token, PLAIN with a PlainLoginModule, else SCRAM-SHA-512.' },
  'username': { type: 'string', default: null,
    meaning: 'Who logs in.' },
  'password': { type: 'string', default: null, sensitive: true,
    meaning: 'The password of that user.' },
  'sasl.jaas.config': { type: 'string', default: null, sensitive: true,
    meaning: "Both as Kafka's clients take them: a login module with username and password." },
  'sasl.oauthbearer.token.file': { type: 'string', default: null,
    meaning: 'A file that holds the token to log in with. It is read anew for each login.' },
} as const satisfies Settings;
