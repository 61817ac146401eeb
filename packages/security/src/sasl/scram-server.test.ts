import { randomBytes } from 'node:crypto';
import { Secret } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { scramClient } from './client-exchanges.ts';
import type { ExchangeStep, ServerExchange } from './exchange.ts';
import {
  clientKeyOf,
  exclusiveOr,
  passwordCredentials,
  type ScramMechanism,
  saltPassword,
  scramCredential,
  sign,
} from './scram-keys.ts';
import { scramServer } from './scram-server.ts';

const random = { bytes: randomBytes };
const password = new Secret('pencil');
const credentials = passwordCredentials(new Map(['alice', 'a,b=ü'].map((user) => [user, password])), random);

function say(server: ServerExchange, message: string | Buffer): ExchangeStep & { text: string } {
  let step!: ExchangeStep;
  server.take(Buffer.from(message), (taken) => {
    step = taken;
  });
  return { ...step, text: step.kind === 'rejected' ? step.reason : step.token.toString() };
}

function authenticate(mechanism: ScramMechanism, user: string, given: Secret) {
  const [client, server] = [scramClient(mechanism, user, given, random), scramServer(mechanism, credentials, random)];
  const challenge = say(server, client.first);
  return { client, challenge, result: say(server, client.next(Buffer.from(challenge.text))!) };
}

/** Alice, who knows her password, and signs whatever last message she makes of the nonce. */
function signed(header: string, last: (nonce: string) => string) {
  const mechanism = 'SCRAM-SHA-256';
  const server = scramServer(mechanism, credentials, random);
  const challenge = say(server, `${header}n=alice,r=own`).text;
  const { salt, iterations, storedKey } = credentials.get('alice', mechanism)!;
  const key = clientKeyOf(mechanism, saltPassword({ mechanism, password, salt, iterations }));
  const message = last(/^r=([^,]+)/.exec(challenge)![1]!);
  const proof = exclusiveOr(key, sign(mechanism, storedKey, `n=alice,r=own,${challenge},${message}`));
  return say(server, `${message},p=${proof.toString('base64')}`);
}

test('both sides say what the example of RFC 7677 says', () => {
  const mechanism = 'SCRAM-SHA-256';
  const drawing = (nonce: string) => ({ bytes: () => ({ toString: () => nonce }) as Buffer });
  const salt = Buffer.from('W22ZaJ0SNY7soEsUEjb6gQ==', 'base64');
  const key = saltPassword({ mechanism, password, salt, iterations: 4096 });
  const credential = () => scramCredential(mechanism, key, salt, 4096);
  const client = scramClient(mechanism, 'user', password, drawing('rOprNGfwEbeRWgbNEkqO'));
  const source = { get: credential, first: credential };
  const server = scramServer(mechanism, source, drawing('%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0'));
  const nonce = 'rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0';
  expect(client.first.toString()).toBe('n,,n=user,r=rOprNGfwEbeRWgbNEkqO');
  const challenge = say(server, client.first).text;
  expect(challenge).toBe(`r=${nonce},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096`);
  const last = client.next(Buffer.from(challenge))!;
  expect(last.toString()).toBe(`c=biws,r=${nonce},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`);
  expect(say(server, last).text).toBe('v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=');
});

describe.each(['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)('%s', (mechanism) => {
  test('a user with commas and equal signs in the name authenticates, and verifies the server', () => {
    const { client, result } = authenticate(mechanism, 'a,b=ü', password);
    expect(result).toMatchObject({ kind: 'accepted', authentication: { identity: { principal: 'User:a,b=ü' } } });
    expect(() => client.next(Buffer.from('v=AAAA'))).toThrow('the server cannot prove that it knows the user');
    expect(client.next(Buffer.from(result.text))).toBeUndefined();
  });

  test('an unknown user has the steps and lengths of a wrong password, and always the same salt', () => {
    const [known, ...unknown] = ['alice', 'mallory', 'mallory', 'trudy'].map((user) =>
      authenticate(mechanism, user, new Secret('pen')),
    );
    for (const { challenge, result } of unknown)
      expect([challenge.text.length, result.kind]).toEqual([known!.challenge.text.length, known!.result.kind]);
    expect(known!.result.kind).toBe('rejected');
    const [first, again, other] = unknown.map(({ challenge }) => challenge.text.replace(/^r=[^,]+/, ''));
    expect(again).toBe(first);
    expect(other).not.toBe(first);
  });
});

test('nonce and header count whole, however good the proof is', () => {
  expect(signed('n,,', (nonce) => `c=biws,r=${nonce}`).kind).toBe('accepted');
  expect(signed('n,,', (nonce) => `c=biws,r=x${nonce}`).text).toBe('the final SCRAM message has the wrong nonce');
  expect(signed('n,,', (nonce) => `c=biws,r=${nonce}x`).text).toBe('the final SCRAM message has the wrong nonce');
  expect(signed('n,a=alice,', (nonce) => `c=biws,r=${nonce}`).text).toBe(
    'the final SCRAM message has the wrong GS2 header',
  );
  expect(signed('n,a=alice,', (nonce) => `c=${btoa('n,a=alice,')},r=${nonce}`).kind).toBe('accepted');
});

test('librdkafka before 2.6.1, which repeats its own nonce, authenticates', () => {
  expect(signed('n,,', (nonce) => `c=biws,r=own${nonce}`).kind).toBe('accepted');
});

test.each([
  ['n,a=admin,n=alice,r=own', 'the authorization id differs from the user name'],
  ['n,,n=alice,r=own,tokenauth=true', 'there are no delegation tokens'],
  ['p=tls-unique,,n=alice,r=own', 'the first message of SCRAM is malformed'],
  ['n,,n=al=ice,r=own', 'the first message of SCRAM is malformed'],
  ['n,,m=must,n=alice,r=own', 'the first message of SCRAM is malformed'],
  [Buffer.from('n,,n=al\xffce,r=own', 'latin1'), 'the first message of SCRAM is malformed'],
])('%s is rejected', (message, reason) => {
  expect(say(scramServer('SCRAM-SHA-256', credentials, random), message)).toMatchObject({ kind: 'rejected', reason });
});

test.each([
  [(nonce: string) => `r=x${nonce},s=AAAA,i=4096`, 'did not return the nonce'],
  [(nonce: string) => `r=${nonce}x,s=AAAA,i=1`, 'requires 1 iterations'],
  [(nonce: string) => `r=${nonce}x,s=AAAA,i=2000000000`, 'requires 2000000000 iterations'],
])('a client gives no proof to a server that makes it cheap or endless (%#)', (challenge, message) => {
  const client = scramClient('SCRAM-SHA-512', 'alice', password, random);
  expect(() => client.next(Buffer.from(challenge(client.first.toString().split('r=')[1]!)))).toThrow(message);
});
