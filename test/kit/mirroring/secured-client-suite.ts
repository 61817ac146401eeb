import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readKafkaClientFile } from '../../../packages/cli/src/client/kafka-client-file.ts';
import { openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import type { KafkaClient } from '../../../packages/kafka-client/src/index.ts';
import { type Authority, makeAuthority } from '../certificates.ts';
import { KAFKA_USER } from '../clusters/apache-kafka.ts';

/** Brokers with one listener for each protocol, and the user KAFKA_USER. `SSL` requires a client certificate. */
export interface SecuredBrokers {
  readonly directory: string;
  readonly authority: Authority;
  addressOf(listener: 'PLAINTEXT' | 'SSL' | 'SASL_SSL'): string;
}

/** Declares the cases in which the Kafka protocol client reads a client file and connects with TLS and SASL. */
export function securedClientSuite(brokers: () => SecuredBrokers): void {
  const open = (listener: 'PLAINTEXT' | 'SSL' | 'SASL_SSL', lines: readonly string[]): KafkaClient => {
    const file = join(brokers().directory, 'client.properties');
    writeFileSync(file, lines.join('\n'));
    const settings = { ...readKafkaClientFile(file, '--config'), connectionSetupTimeoutMs: 50_000 };
    const client = openKafkaClient({ ...settings, bootstrapServers: [brokers().addressOf(listener)] });
    onTestFinished(() => client.close());
    return client;
  };
  const trust = (authority = brokers().authority) => [
    'ssl.truststore.type=PEM',
    `ssl.truststore.location=${authority.file}`,
  ];
  const stranger = () => makeAuthority(join(brokers().directory, 'stranger'), 'stranger');
  const certificate = (authority: Authority) => `ssl.keystore.location=${authority.issue({ name: 'client' }).keystore}`;
  const login = (mechanism: string, password: string = KAFKA_USER.password) => [
    `sasl.mechanism=${mechanism}`,
    `sasl.jaas.config=org.apache.kafka.common.security.${mechanism === 'PLAIN' ? 'plain.Plain' : 'scram.Scram'}LoginModule required username="${KAFKA_USER.username}" password="${password}";`,
  ];
  const saslSsl = (mechanism: string, password?: string) => [
    'security.protocol=SASL_SSL',
    ...trust(),
    ...login(mechanism, password),
  ];
  const failure = (client: KafkaClient) =>
    client.checkBrokers().then(
      () => new Error('it connected'),
      (error) => error,
    );

  it.each(['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'])('authenticates with %s over TLS', async (mechanism) => {
    expect((await open('SASL_SSL', saslSsl(mechanism)).checkBrokers()).brokers.size).toBe(1);
    expect(await failure(open('SASL_SSL', saslSsl(mechanism, 'wrong-password')))).toMatchObject({
      kind: 'authentication',
      message: `${brokers().addressOf('SASL_SSL')} rejected the ${mechanism} authentication of user 'mover': wrong user name or password`,
    });
  });

  it.each(['TLSv1.2', 'TLSv1.3'])('presents a client certificate with %s', async (version) => {
    const lines = [
      'security.protocol=SSL',
      `ssl.enabled.protocols=${version}`,
      ...trust(),
      certificate(brokers().authority),
    ];
    expect((await open('SSL', lines).checkBrokers()).brokers.size).toBe(1);
  });

  it.each([
    [
      'an unknown CA',
      'SASL_SSL',
      () => ['security.protocol=SASL_SSL', ...trust(stranger()), ...login('PLAIN')],
      /certificate of .* is not trusted .*ssl\.truststore\.location/,
    ],
    ['a missing client certificate', 'SSL', () => ['security.protocol=SSL', ...trust()], /certificate/],
    [
      'an untrusted client certificate',
      'SSL',
      () => ['security.protocol=SSL', ...trust(), certificate(stranger())],
      /certificate/,
    ],
    ['plaintext on a TLS listener', 'SASL_SSL', () => [], /requires TLS/],
    ['TLS on a plaintext listener', 'PLAINTEXT', () => ['security.protocol=SSL', ...trust()], /does not use TLS/],
    ['missing credentials', 'SASL_SSL', () => ['security.protocol=SSL', ...trust()], /may require SASL/],
    [
      'SASL on a listener without it',
      'PLAINTEXT',
      () => ['security.protocol=SASL_PLAINTEXT', ...login('PLAIN')],
      /does not use SASL/,
    ],
  ] as const)('names the cause of %s', async (_, listener, lines, cause) => {
    expect((await failure(open(listener, lines()))).message).toMatch(cause);
  });
}
