import { expect, test } from 'vitest';
import { resolveClientConfiguration, resolveConfiguration } from './resolve-configuration.ts';

const errorsOf = (properties: string) => resolveConfiguration({ properties }).errors;

test('an unknown security protocol is rejected', () => {
  expect(errorsOf('listener.security.protocol.map=PLAINTEXT:SASL')).toEqual([
    'listener.security.protocol.map: PLAINTEXT:SASL has an unknown security protocol; use one of PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL',
  ]);
});

test('a custom principal builder is rejected on a secured node', () => {
  const builder = 'principal.builder.class=com.example.Builder';
  expect(errorsOf(builder)).toEqual([]);
  expect(errorsOf(`${builder}\nlisteners=SASL_SSL://:9092`)).toEqual([
    expect.stringContaining('Java classes cannot be loaded'),
  ]);
});

test('a placeholder of a provider does not become a password', () => {
  const jaas = `sasl.jaas.config=a.B required user_alice="\${file:/hunter2:alice}";`;
  const secured = `listeners=SASL_SSL://:9092\n${jaas}`;
  expect(errorsOf(`${secured}\nconfig.providers=env, file`)).toEqual([
    'sasl.jaas.config: Java classes cannot be loaded, so the config provider file expands nothing; write the value of sasl.jaas.config itself',
  ]);
  expect(errorsOf(secured)).toEqual([expect.stringContaining('which is not expanded')]);
  expect(errorsOf(`${jaas}\nconfig.providers=file`)).toEqual([]);
});

test('a bare address among secured listeners gets an error with the expected form', () => {
  expect(errorsOf('listeners=SSL://:9092,one:9192')).toEqual([expect.stringContaining('write SSL://one:9192')]);
});

test('the JAAS file of KAFKA_OPTS is used', () => {
  const environment = { KAFKA_OPTS: '-Xmx1g -Djava.security.auth.login.config=/etc/kafka/jaas.conf -Da=b' };
  expect(resolveConfiguration({ environment }).configuration['java.security.auth.login.config']).toBe(
    '/etc/kafka/jaas.conf',
  );
});

test('a sample that names protocols which no listener uses starts', () => {
  const sample = `
process.roles=broker,controller
controller.quorum.voters=1@localhost:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
inter.broker.listener.name=PLAINTEXT
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL
security.inter.broker.protocol=PLAINTEXT
authorizer.class.name=
ssl.keystore.location=/etc/kafka/broker.jks
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
`;
  expect(errorsOf(sample)).toEqual([]);
});

test.each([
  'listeners=A://:9092,CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\nssl.endpoint.identification.algorithm=',
  'listeners=NO_SSL://:9092\nsasl.mechanism.controller.protocol=PLAIN',
  'connections.max.reauth.ms=',
  'connection.failed.authentication.delay.ms=10000',
  'sasl.oauthbearer.clock.skew.seconds=-1',
  'ssl.keystore.locations=/etc/kafka/broker.jks',
])('an open node starts with what it does not use, and says so; a secured one does not: %s', (properties) => {
  const { errors, notes } = resolveConfiguration({ properties });
  expect(errors).toEqual([]);
  expect(notes).toContainEqual(expect.stringContaining('every listener is PLAINTEXT'));
  expect(errorsOf(`${properties}\nsecurity.inter.broker.protocol=SSL`)).not.toEqual([]);
});

test('super users are validated where they apply', () => {
  expect(errorsOf('super.users=admin')).toEqual([]);
  expect(errorsOf('super.users=admin\nauthorizer.class.name=moldau')).toHaveLength(1);
});

test("a client without SASL accepts Kafka's default mechanism", () => {
  const errorsWith = (protocol: string) =>
    resolveClientConfiguration({ properties: `sasl.mechanism=GSSAPI\nsecurity.protocol=${protocol}` }).errors;
  expect(errorsWith('PLAINTEXT')).toEqual([]);
  expect(errorsWith('SASL_SSL')).toHaveLength(1);
});

test('a client does not send in plain text what was to be hidden', () => {
  const errorsOfClient = (properties: string) => resolveClientConfiguration({ properties }).errors;
  expect(errorsOfClient('security.protocol=SASL')).toHaveLength(1);
  expect(errorsOfClient('security.protcol=SSL')).toHaveLength(1);
  expect(resolveClientConfiguration({ properties: 'security.protocol=PLAINTEXT' })).toMatchObject({
    errors: [],
    notes: [],
  });
});
