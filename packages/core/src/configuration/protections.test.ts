import { expect, test } from 'vitest';
import { resolveClientConfiguration, resolveConfiguration } from './resolve-configuration.ts';

const errorsOf = (properties: string) => resolveConfiguration({ properties }).errors;

test.each([
  'security.inter.broker.protocol=SASL_SSL',
  'listeners=sasl_ssl://:9092',
  'listeners=CLIENTS://:9092\nlistener.security.protocol.map=clients:sasl_ssl',
  'listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT',
  'listeners=PLAINTEXT://:9092,CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\nlistener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
  'controller.listener.names=CONTROLLER\nlistener.security.protocol.map=CONTROLLER:SASL_SSL',
  'advertised.listeners=PLAINTEXT://a:9092,SASL_SSL://a:9093',
  'inter.broker.listener.name=INSIDE\nlistener.security.protocol.map=INSIDE:SASL_SSL',
])('%j is refused, for data would lie open', (properties) => {
  const errors = errorsOf(properties);
  expect(errors).toHaveLength(1);
  const names = properties.split('\n').map((line) => line.slice(0, line.indexOf('=')));
  expect(names).toContain(errors[0]!.slice(0, errors[0]!.indexOf(':')));
  expect(errors[0]).toContain(' yet');
});

test('whatever protects beside it is named as well', () => {
  const beside = 'ssl.client.auth=required\nsasl.enabled.mechanisms=PLAIN\nsuper.users=User:admin\n';
  expect(errorsOf(beside)).toEqual([]);
  expect(errorsOf(`${beside}listeners=SASL_SSL://:9092\nauthorizer.class.name=moldau`)).toEqual([
    'listeners: listener SASL_SSL is to speak SASL_SSL; only PLAINTEXT or SSL is there yet',
    'sasl.enabled.mechanisms: there is no login yet; take this setting out to go on without',
  ]);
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

test('a client does not send in plain text what was to be hidden', () => {
  const errorsOfClient = (properties: string) => resolveClientConfiguration({ properties }).errors;
  for (const protocol of ['SASL_PLAINTEXT', 'sasl_ssl'])
    expect(errorsOfClient(`security.protocol=${protocol}`)).toEqual([
      'security.protocol: there is no login yet; take this setting out to go on without',
    ]);
  expect(errorsOfClient('security.protcol=SSL')).toHaveLength(1);
  expect(resolveClientConfiguration({ properties: 'security.protocol=PLAINTEXT' })).toMatchObject({
    errors: [],
    notes: [],
  });
});
