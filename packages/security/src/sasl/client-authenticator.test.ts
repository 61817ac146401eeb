import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { clientConfiguration, type Instant } from '@moldau/core';
import { expect, test } from 'vitest';
import { clientAuthenticator } from './client-authenticator.ts';

test('a rejected password is sent again after a back-off, and to other brokers at once', async () => {
  let now = 0;
  const authenticate = clientAuthenticator(
    clientConfiguration({ securityProtocol: 'SASL_SSL', username: 'ana', password: 'pw' }),
    {
      random: { bytes: randomBytes },
      clock: { now: () => now as Instant },
      readFile: async () => Buffer.alloc(0),
    },
  )!;
  const first = await authenticate('a:9092');
  if ('first' in first) first.onRejected('wrong password');
  now = 4999;
  expect(await authenticate('a:9092')).toEqual({ rejected: 'wrong password' });
  expect(await authenticate('b:9092')).toHaveProperty('first');
  now = 5000;
  expect(await authenticate('a:9092')).toHaveProperty('first');
});

test('a placeholder in place of the whole JAAS text is named', () => {
  const configuration = clientConfiguration({ securityProtocol: 'SASL_SSL', saslJaasConfig: `\${env:JAAS}` });
  const clock = { now: () => 0 as Instant };
  expect(() => clientAuthenticator(configuration, { random: { bytes: randomBytes }, clock, readFile })).toThrow(
    `sasl.jaas.config contains the placeholder \${env:JAAS}, which is not expanded`,
  );
});
