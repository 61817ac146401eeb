import { expect, test } from 'vitest';
import { securityFindings } from './security-findings.ts';

const now = new Date('2030-01-01');
const broker = (id: number, lines: string, ...ends: string[]) => ({
  id,
  settings: new Map(lines.split(' ').map((line) => line.split('=') as [string, string])),
  certificateEnds: ends.map((end) => new Date(end)),
});

test.each([
  ['listeners=PLAINTEXT://:9092', 'is open to the network'],
  ['listeners=A://10.0.0.1:1 listener.security.protocol.map=A:SSL', 'does not authenticate or authorize clients'],
  ['listeners=SASL_PLAINTEXT://:1 authorizer.class.name=moldau sasl.enabled.mechanisms=PLAIN', 'PLAIN without TLS'],
  ['listeners=SASL_PLAINTEXT://:1 authorizer.class.name=moldau', 'can read and change records'],
  ['listeners=SASL_SSL://:1', 'every user may do everything'],
  ['listeners=PLAINTEXT://127.0.0.1:1 authorizer.class.name=moldau', 'bypass the authorizer'],
  [
    'listeners=SASL_SSL://:1 authorizer.class.name=moldau allow.everyone.if.no.acl.found=true',
    'resources that have no ACL',
  ],
  ['peer.security.migration=true', 'can act as a node'],
])('%s: %s', (settings, finding) => {
  const found = securityFindings([broker(1, settings), broker(2, settings)], now);
  expect(found).toEqual([expect.stringMatching(`^brokers 1, 2: .*${finding}`)]);
});

test.each([
  'listeners=PLAINTEXT://127.0.0.1:9092,B://[::1]:1',
  'listeners=PLAINTEXT://127.0.0.1:1 authorizer.class.name=moldau security.inter.broker.protocol=SSL',
  'listeners=SSL://:1 listener.name.ssl.ssl.client.auth=required',
  'listeners=SASL_SSL://:1,C://:2 controller.listener.names=C authorizer.class.name=moldau',
])('%s has no findings', (settings) => {
  expect(securityFindings([broker(1, settings, '2030-02-01')], now)).toEqual([]);
});

test('a certificate is reported 30 days before it expires', () => {
  expect(securityFindings([broker(1, '', '2030-01-31', '2030-01-31'), broker(2, '', '2029-12-31')], now)).toEqual([
    expect.stringContaining('broker 1: a certificate expires on 2030-01-31'),
    expect.stringContaining('broker 2: a certificate expired on 2029-12-31'),
  ]);
});
