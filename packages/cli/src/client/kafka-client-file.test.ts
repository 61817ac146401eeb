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
