import { randomBytes } from 'node:crypto';
import { type Instant, type Offload, type Random, Secret, type Timestamp } from '@moldau/core';
import { expect, test } from 'vitest';
import { plainClient } from './client-exchanges.ts';
import type { SaslMechanism } from './exchange.ts';
import { type AuthenticationResponse, ListenerAuthenticator } from './listener-authenticator.ts';
import { passwordCredentials, type Salting, saltPassword } from './scram-keys.ts';

const FAR = { address: '192.0.2.1:5000', isEncrypted: false };
const password = new Secret('hers');
const credentialsOf = (secret: Secret) => passwordCredentials(new Map([['alice', secret]]), { bytes: randomBytes });

/** `meanwhile` happens while a password is salted. */
function listener({
  plainNeedsTls = false,
  isOverloaded = false,
  meanwhile = () => {},
  also = [] as SaslMechanism[],
} = {}) {
  const seen = { credentials: credentialsOf(password), saltings: [] as number[], delays: [] as number[] };
  const offload: Offload = {
    run(_task, input, done) {
      seen.saltings.push((input as Salting).iterations);
      meanwhile();
      if (isOverloaded) done({ code: 'EAGAIN', message: 'too many wait' });
      else done(null, saltPassword(input as Salting) as never);
    },
  };
  const authenticator = new ListenerAuthenticator({
    listener: 'CLIENTS',
    mechanisms: ['PLAIN', ...also],
    listed: new Map([['paul', password]]),
    credentials: { get: (...what) => seen.credentials.get(...what), first: (name) => seen.credentials.first(name) },
    validateToken: undefined,
    reauthMs: () => 0,
    failureDelayMs: 100,
    plainNeedsTls,
    messageBytesMax: 1024,
    audit() {},
    clock: { now: () => 0 as Instant, wall: () => 0 as Timestamp },
    timers: {
      at(deadline, callback) {
        seen.delays.push(deadline);
        callback();
        return { cancel() {} };
      },
    },
    random: { bytes: randomBytes } as unknown as Random,
    offload,
  });
  const plain = (user: string, secret: Secret, from = FAR) =>
    new Promise<AuthenticationResponse>((resolve) =>
      authenticator.exchange('PLAIN', from, () => undefined)(plainClient(user, secret).first, resolve),
    );
  return { authenticator, seen, plain };
}

test('each wrong password costs the same salting and the same wait, whether or not the user exists', async () => {
  const { plain, seen } = listener();
  const responses = await Promise.all(['alice', 'paul', 'unknown'].map((user) => plain(user, new Secret('wrong'))));
  expect(responses).toEqual(
    Array(3).fill({ kind: 'rejected', message: 'the user is unknown or the password is wrong' }),
  );
  expect(seen).toMatchObject({ saltings: [4096, 4096, 4096], delays: [100, 100, 100] });
});

test('a remote cleartext password is accepted by PLAIN unless that is forbidden, and never in a header', async () => {
  const { authenticator, plain } = listener({ plainNeedsTls: true });
  const origins = [
    FAR,
    { ...FAR, isEncrypted: true },
    { ...FAR, address: '127.0.0.1:5000' },
    { ...FAR, address: '[::1]:5000' },
  ];
  const inHeader = (from: typeof FAR) =>
    new Promise<AuthenticationResponse>((resolve) =>
      authenticator.check(new Secret(`Basic ${btoa('alice:hers')}`), from, resolve),
    );
  for (const authenticate of [inHeader, (from: typeof FAR) => plain('alice', password, from)])
    expect((await Promise.all(origins.map(authenticate))).map(({ kind }) => kind)).toEqual([
      'rejected',
      'accepted',
      'accepted',
      'accepted',
    ]);
  expect(await listener().plain('alice', password)).toMatchObject({ kind: 'accepted' });
});

test('a password that is changed while it is checked does not count', async () => {
  const { plain, seen } = listener({
    meanwhile() {
      seen.credentials = credentialsOf(new Secret('new'));
    },
  });
  expect(await plain('alice', password)).toMatchObject({ kind: 'rejected' });
});

test('a password that could not be checked is not called wrong', async () => {
  expect(await listener({ isOverloaded: true }).plain('alice', password)).toMatchObject({
    kind: 'rejected',
    isRetriable: true,
  });
});

test('a password is compared with the credential of the mechanism that the listener offers', async () => {
  const { seen, plain } = listener({ also: ['SCRAM-SHA-512'] });
  const changed = new Secret('her new one');
  const byMechanism = { 'SCRAM-SHA-256': credentialsOf(password), 'SCRAM-SHA-512': credentialsOf(changed) };
  seen.credentials = {
    get: (user, mechanism) => byMechanism[mechanism].get(user, mechanism),
    first: (mechanism) => byMechanism[mechanism].first(mechanism),
  };
  expect([await plain('alice', password), await plain('alice', changed)]).toMatchObject([
    { kind: 'rejected' },
    { kind: 'accepted' },
  ]);
});
