import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { type ClientOptions, clientConfiguration, type Instant } from '@moldau/core';
import { expect, test } from 'vitest';
import { clientAuthenticator, type TokenSource } from './client-authenticator.ts';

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

const OAUTH = 'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required';

function authenticatorWith(options: ClientOptions, token?: TokenSource) {
  const ports = { random: { bytes: randomBytes }, clock: { now: () => 0 as Instant }, readFile };
  return clientAuthenticator(clientConfiguration({ securityProtocol: 'SASL_SSL', ...options }), { ...ports, token })!;
}

test('extensions come from the JAAS configuration, the setting and the token function, and the later one wins', async () => {
  const options = {
    saslJaasConfig: `${OAUTH} clientId="me" extension_a="1,2" extension_b="jaas";`,
    saslOauthbearerExtensions: ['b=x=y', 'c=setting'],
  };
  const authenticate = authenticatorWith(options, async () => ({ token: 't', extensions: { c: 'function' } }));
  expect(await authenticate('a:9092')).toMatchObject({
    first: Buffer.from('n,,\x01auth=Bearer t\x01a=1,2\x01b=x=y\x01c=function\x01\x01'),
  });
});

test('a rejected token is sent again at once with other extensions', async () => {
  const extensions = { pool: 'wrong' };
  const authenticate = authenticatorWith({}, () => ({ token: 't', extensions }));
  const first = await authenticate('a:9092');
  if ('first' in first) first.onRejected('unknown pool');
  expect(await authenticate('a:9092')).toEqual({ rejected: 'unknown pool' });
  extensions.pool = 'right';
  expect(await authenticate('a:9092')).toHaveProperty('first');
});

test.each<[ClientOptions, string]>([
  [{ saslOauthbearerExtensions: ['logicalCluster'] }, 'must be NAME=VALUE pairs'],
  [{ saslOauthbearerExtensions: ['auth=x'] }, "'auth' cannot be the name"],
  [{ saslOauthbearerExtensions: [`pool=\${POOL}`] }, 'is not expanded'],
  [{ saslJaasConfig: `${OAUTH} extension_pool_id="x";` }, "'pool_id' cannot be the name"],
  [{ saslJaasConfig: `${OAUTH} extension_pool="";` }, 'pool has no valid value'],
])('an invalid extension is rejected: %o', (options, message) => {
  expect(() => authenticatorWith(options, 't')).toThrow(message);
});

test.each(['a\x01auth=b', undefined])('the token function cannot return the extension %j', async (pool) => {
  const authenticate = authenticatorWith({}, () => ({ token: 't', extensions: { pool: pool! } }));
  await expect(authenticate('a:9092')).rejects.toThrow('pool has no valid value');
});

test.each([[new Map([['pool', 'a']])], [['pool=a']], ['pool=a'], [Promise.resolve({ pool: 'a' })], [5]])(
  'extensions as %o are rejected',
  async (extensions) => {
    const authenticate = authenticatorWith({}, () => ({ token: 't', extensions: extensions as never }));
    await expect(authenticate('a:9092')).rejects.toThrow('not a plain object');
  },
);

test('a token with extensions needs a function', () => {
  expect(() => authenticatorWith({}, { token: 't', extensions: {} } as never)).toThrow(
    'must be a string or a function',
  );
});

test('extensions are rejected with a password, which cannot send them', () => {
  const login = { username: '$ConnectionString', password: 'Endpoint=sb://a/;SharedAccessKey=b=' };
  expect(authenticatorWith(login)).toBeDefined();
  expect(() => authenticatorWith({ ...login, saslOauthbearerExtensions: ['a=b'] })).toThrow('the client has no token');
});
