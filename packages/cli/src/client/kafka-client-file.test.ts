import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { clusterAddresses, readKafkaClientFile } from './kafka-client-file.ts';

function read(...lines: string[]): ReturnType<typeof readKafkaClientFile> {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-client-file-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'client.properties'), lines.join('\n'));
  return readKafkaClientFile(join(directory, 'client.properties'), '--source-config');
}

test.each(['SASL_SSL://a:9092', 'SSL://a:9092', 'sasl_ssl://a:9092/', 'kafka+ssl://a:9092', 'https://a:9092,'])(
  '%s names another cluster only with TLS',
  (text) => {
    const secure = read(`bootstrap.servers=${text}`, 'security.protocol=SSL');
    expect(clusterAddresses('source', undefined, secure)).toEqual(['a:9092']);
    expect(clusterAddresses('source', text, secure)).toEqual(['a:9092']);
    expect(() => clusterAddresses('source', undefined, read(`bootstrap.servers=${text}`))).toThrow(
      /^--source-config: bootstrap.servers .* does not turn TLS on/,
    );
    expect(() => clusterAddresses('target', text, undefined)).toThrow(/^--target .* in the --target-config file/);
  },
);

test('the option replaces the addresses of the file, and neither is required', () => {
  expect(clusterAddresses('source', 'INTERNAL://b:1', read('bootstrap.servers=nonsense'))).toEqual(['b:1']);
  expect(clusterAddresses('source', undefined, read())).toEqual([]);
  expect(() => clusterAddresses('source', '', read())).toThrow('HOST:PORT');
});

test('obsolete TLS versions are reported and left out', () => {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const { tls } = read('security.protocol=SSL', 'ssl.enabled.protocols=TLSv1.2,TLSv1.1,TLSv1');
  expect(tls?.protocols).toEqual(['TLSv1.2']);
  expect(stderr.mock.calls.join()).toContain('uses only TLSv1.2, because it does not support TLSv1.1 or TLSv1');
});

const plainLogin = (user: string, password: string) => [
  'security.protocol=SASL_SSL',
  'sasl.mechanism=PLAIN',
  `sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=${user} password=${password};`,
];
const CONNECTION = 'Endpoint=sb://hub.example/;SharedAccessKeyName=Root;SharedAccessKey=a+b/c=';

test.each([
  [
    'Confluent Cloud',
    ['KEY', 'a+b/c'],
    [...plainLogin("'KEY'", "'a+b/c'"), 'client.dns.lookup=use_all_dns_ips', 'session.timeout.ms=45000', 'acks=all'],
  ],
  ['Event Hubs', ['$ConnectionString', CONNECTION], plainLogin('"$ConnectionString"', `"${CONNECTION}"`)],
  [
    'librdkafka',
    ['$ConnectionString', CONNECTION],
    [
      'security.protocol=sasl_ssl',
      'sasl.mechanisms=PLAIN',
      'sasl.username=$ConnectionString',
      `sasl.password=${CONNECTION}`,
    ],
  ],
])('a file in the style of %s gives its login', (_, login, lines) => {
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const { bootstrapServers, sasl, tls } = read('bootstrap.servers=a:9093', ...lines);
  expect([bootstrapServers, tls?.checksHost]).toEqual([['a:9093'], true]);
  expect(sasl).toMatchObject({ mechanism: 'PLAIN', username: login[0] });
  expect(sasl?.password.reveal()).toBe(login[1]);
});

test('a file for IAM is rejected with the mechanisms that exist', () => {
  const lines = [
    'security.protocol=SASL_SSL',
    'sasl.mechanism=AWS_MSK_IAM',
    'sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;',
    'sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler',
  ];
  expect(() => read(...lines)).toThrow(/sasl\.mechanism=AWS_MSK_IAM.*SCRAM-SHA-512/);
});
