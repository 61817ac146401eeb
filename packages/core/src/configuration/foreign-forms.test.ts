import { expect, test } from 'vitest';
import { resolveClientConfiguration, resolveConfiguration } from './resolve-configuration.ts';

const JAAS = 'listener.name.sasl_ssl.plain.sasl.jaas.config';
const node = (mechanisms: string) =>
  resolveConfiguration({
    properties: `listeners=SASL_SSL://:9092\nsasl.enabled.mechanisms=${mechanisms}\n${JAAS}=a.B required \\\n a=b \\ \n user_ana="x";`,
  });

test("a node's JAAS text that ends early is an error where its mechanism is enabled", () => {
  expect(node('PLAIN').errors).toEqual([
    expect.stringMatching(/jaas.config: the value ends at line 4 .* a space follows/),
  ]);
  expect(node('SCRAM-SHA-512').errors).toEqual([]);
});

test.each(['"-D%=/etc/jaas.conf"', '-D%="/etc/jaas.conf"', "-D%=='/etc/jaas.conf'"])('KAFKA_OPTS=%s', (form) => {
  const KAFKA_OPTS = form.replace('%', 'java.security.auth.login.config');
  const { configuration, notes } = resolveConfiguration({ environment: { KAFKA_OPTS } });
  expect([configuration['java.security.auth.login.config'], notes]).toEqual(['/etc/jaas.conf', []]);
});

test("librdkafka's names are read, and yield to the Java client's with a note", () => {
  const { configuration, notes, errors } = resolveClientConfiguration({
    properties: `security.protocol=ssl\nssl.certificate.location=tls.crt\nssl.key.location=tls.key
ssl.ca.location=ca.crt\nssl.truststore.location=trust.p12\nsasl.username=ana`,
  });
  expect(configuration).toMatchObject({
    'ssl.keystore.location': 'tls.crt',
    'ssl.keystore.key.location': 'tls.key',
    'ssl.truststore.location': 'trust.p12',
    username: null,
  });
  expect([errors, notes]).toEqual([
    [],
    [
      'ssl.ca.location: no effect, because ssl.truststore.location is set',
      'sasl.username: no effect, because security.protocol has no SASL',
    ],
  ]);
});

test('a placeholder in place of a JAAS text is not reported as a missing semicolon', () => {
  const properties = `listeners=SASL_SSL://:9092\nsasl.enabled.mechanisms=PLAIN\n${JAAS}=\${file:/etc/secrets:jaas}`;
  expect(resolveConfiguration({ properties }).errors).toEqual([expect.stringContaining('which is not expanded')]);
});
