import { createHmac, randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Errors, Secret } from '@moldau/core';
import { bearerClient, plainClient, scramClient } from '@moldau/security';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ALL_TOPICS, frameOf, RawClient, sized } from '../kit/raw-client.ts';
import { endingIn } from './issuer.ts';
import { BRIEF_MS, LoginNode, PLANTED, passwordOf } from './login-node.ts';

let node: LoginNode;
const NAMED = { clientSoftwareName: 'raw', clientSoftwareVersion: '1' };
const WRONG = 'Authentication failed: the user is unknown or the password is wrong';

const open = (listener: keyof LoginNode['ports'] = 'CLIENTS') => new RawClient(node.ports[listener]);
const bearer = (token: string) => bearerClient(new Secret(token));

function password(mechanism: 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512', user: string, text = passwordOf(user)) {
  const secret = new Secret(text);
  return mechanism === 'PLAIN'
    ? plainClient(user, secret)
    : scramClient(mechanism, user, secret, { bytes: randomBytes });
}

beforeAll(async () => {
  node = await LoginNode.start();
  for (const user of ['alice', 'bob', 'carol']) await node.addOwner(user);
  await node.addOwner('ops', 'Role:ops');
});
afterAll(() => node[Symbol.asyncDispose]());

describe.each(['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)('%s', (mechanism) => {
  test('a user logs in, and requests act for that user (W9)', async () => {
    using client = open();
    expect(await client.request('apiVersions', NAMED)).toMatchObject({ errorCode: 0 });
    expect(await client.logIn(password(mechanism, 'alice'))).toMatchObject({ errorCode: 0, sessionLifetimeMs: 0 });
    expect(await client.topics()).toEqual(['alice']);
  });

  test('a wrong password and an unknown user hear the same, and only the audit log tells them apart', async () => {
    for (const [user, reason] of [
      ['alice', 'wrong password'],
      ['nobody', 'no such user'],
    ] as const) {
      using client = open();
      expect(await client.logIn(password(mechanism, user, PLANTED))).toMatchObject({
        errorCode: 58,
        errorMessage: WRONG,
      });
      await client.closed;
      expect(node.refusalsOf(user)[0]!.text).toContain(`listener = CLIENTS with mechanism = ${mechanism}: ${reason}`);
    }
  });

  test('after a handshake of version 0 tokens travel bare, and a refusal only closes', async () => {
    for (const [text, topics] of [
      [passwordOf('alice'), ['alice']],
      [PLANTED, 'closed'],
    ] as const) {
      using client = open();
      const exchange = password(mechanism, 'alice', text);
      await client.request('saslHandshake', { mechanism }, 0);
      for (let token: Buffer | undefined = exchange.first; token !== undefined; ) {
        await client.send(sized(token));
        const answer = await client.frame();
        token = answer === 'closed' ? undefined : exchange.next(answer);
      }
      expect(await client.topics()).toEqual(topics);
    }
  });
});

test('PLAIN takes the users of the JAAS text at their own listener only', async () => {
  using here = open();
  using there = open('BRIEF');
  expect(await here.logIn(password('PLAIN', 'paul'))).toMatchObject({ errorCode: 0 });
  expect(await there.logIn(password('PLAIN', 'paul'))).toMatchObject({ errorCode: 58 });
});

test.each([
  [`admin\0alice\0${passwordOf('alice')}`, 58],
  [`alice\0alice\0${passwordOf('alice')}`, 0],
  [`\0alice\0${passwordOf('alice')}\0`, 58],
  [`\0paul\0${passwordOf('paul').slice(0, -1)}`, 58],
  ['\0paul\0', 58],
  ['', 58],
])('PLAIN answers %j with %i', async (message, errorCode) => {
  using client = open();
  expect(await client.logIn({ ...password('PLAIN', ''), first: Buffer.from(message) })).toMatchObject({ errorCode });
});

describe('before the login', () => {
  test('nothing is answered but one good ApiVersions', async () => {
    using stranger = open();
    expect(await stranger.topics()).toBe('closed');
    using client = open();
    expect(await client.request('apiVersions', { ...NAMED, clientSoftwareName: '?' })).toMatchObject({ errorCode: 42 });
    await client.send(sized(Buffer.from([0, 18, 0, 99, 0, 0, 0, 1, 0, 0, 0])));
    expect(await client.response('apiVersions', 0)).toMatchObject({ errorCode: 35 });
    expect(await client.request('apiVersions', NAMED)).toMatchObject({ errorCode: 0 });
    expect(await client.request('apiVersions', NAMED)).toBe('closed');
    using hasty = open();
    expect(await hasty.request('saslAuthenticate', { authBytes: password('PLAIN', 'paul').first })).toBe('closed');
  });

  test('a mechanism that is not offered is answered with those that are', async () => {
    using client = open();
    const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'];
    expect(await client.request('saslHandshake', { mechanism: 'GSSAPI' })).toEqual({ errorCode: 33, mechanisms });
    await client.closed;
  });

  test('a request among the tokens is refused in its own form', async () => {
    using client = open();
    await client.request('saslHandshake', { mechanism: 'PLAIN' });
    const answer = await client.request('listGroups', { statesFilter: [], typesFilter: [] });
    expect(answer).toMatchObject({ errorCode: Errors.ILLEGAL_SASL_STATE, groups: [] });
    await client.closed;
  });

  test.each([
    [passwordOf('alice'), 0, { topics: [{ name: 'alice' }] }],
    [PLANTED, 58, undefined],
  ])('a request behind the last token waits for the verdict (%#)', async (text, errorCode, answer) => {
    using client = open();
    await client.send(
      frameOf('saslHandshake', { mechanism: 'PLAIN' }),
      frameOf('saslAuthenticate', { authBytes: password('PLAIN', 'alice', text).first }),
      frameOf('metadata', ALL_TOPICS),
    );
    await client.response('saslHandshake');
    expect(await client.response('saslAuthenticate')).toMatchObject({ errorCode });
    expect(await client.response('metadata')).toEqual(
      answer ? expect.objectContaining({ topics: [expect.objectContaining(answer.topics[0])] }) : 'closed',
    );
  });

  test('a frame that claims more than 512 KiB closes the connection; after the login it is read', async () => {
    using stranger = open();
    await stranger.send(sized(Buffer.alloc(8), 512 * 1024 + 1));
    await stranger.closed;
    await node.nodes.logged('(read as 524289 bytes)');
    using client = open();
    await client.logIn(password('PLAIN', 'paul'));
    const answer = await client.request('saslAuthenticate', { authBytes: Buffer.alloc(1 << 20) });
    expect(answer).toMatchObject({ errorCode: Errors.ILLEGAL_SASL_STATE });
    expect(await client.request('saslHandshake', { mechanism: 'PLAIN' })).toMatchObject({
      errorCode: Errors.ILLEGAL_SASL_STATE,
    });
    expect(await client.topics()).toEqual([]);
  });

  test('damaged logins get nobody in, and break nothing', async () => {
    const whole = Buffer.concat([
      frameOf('apiVersions', NAMED),
      frameOf('saslHandshake', { mechanism: 'SCRAM-SHA-256' }),
      frameOf('saslAuthenticate', { authBytes: password('SCRAM-SHA-256', 'alice').first }),
      frameOf('saslAuthenticate', { authBytes: Buffer.from('c=biws,r=a,p=AAAA') }),
    ]);
    const damaged = [...whole.keys()].flatMap((at) =>
      [0x00, 0x7f, 0xff].map((byte) => Buffer.from(whole).fill(byte, at, at + 1)),
    );
    for (let begin = 0; begin < damaged.length; begin += 50)
      await Promise.all(
        damaged.slice(begin, begin + 50).map(async (bytes) => {
          using client = open();
          // The filling completes a frame that has become longer; then the size -1 ends what is still open.
          await client.send(bytes, frameOf('metadata', ALL_TOPICS), Buffer.alloc(512, 0xff));
          void sleep(300, client).then((late) => late[Symbol.dispose]());
          for (let frame = await client.frame(); frame !== 'closed'; frame = await client.frame())
            expect(frame.includes('127.0.0.1')).toBe(false);
        }),
      );
    expect(node.nodes.log.filter((line) => line.includes('internal error'))).toEqual([]);
  });
});

describe('OAUTHBEARER', () => {
  test('a token names the user and the roles, and ends the session with it', async () => {
    using client = open();
    const answer = await client.logIn(bearer(node.issuer.token({ realm: { roles: ['ops'] } })));
    expect(answer).toMatchObject({ errorCode: 0, sessionLifetimeMs: expect.closeTo(3_600_000, -5) });
    expect([...(await client.topics())].sort()).toEqual(['carol', 'ops']);
  });

  const byPublicKey = (signed: string) => createHmac('sha256', node.issuer.keySet).update(signed).digest();
  test.each<[string, () => string]>([
    ['is not signed with a private key', () => node.issuer.token({}, { alg: 'none' }, () => Buffer.alloc(0))],
    ['is not signed with a private key', () => node.issuer.token({}, { alg: 'HS256' }, byPublicKey)],
    ['signature of the token is wrong', () => node.issuer.token({}, {}, () => randomBytes(64))],
    ['has ended', () => node.issuer.token(endingIn(-2))],
    ["has no valid 'exp'", () => node.issuer.token({ exp: undefined })],
    ['is not valid yet', () => node.issuer.token({ nbf: Date.now() / 1000 + 600 })],
    [
      'is from another issuer than sasl.oauthbearer.expected.issuer',
      () => node.issuer.token({ iss: 'https://other.example' }),
    ],
    ['is for another audience than sasl.oauthbearer.expected.audience', () => node.issuer.token({ aud: 'other' })],
    ["names no user in 'sub'", () => node.issuer.token({ sub: undefined })],
    ['is malformed', () => PLANTED],
  ])('a token is refused after its status: %s', async (reason, token) => {
    using client = open();
    await client.request('saslHandshake', { mechanism: 'OAUTHBEARER' });
    const told = await client.request('saslAuthenticate', { authBytes: bearer(token()).first });
    expect(told).toMatchObject({ errorCode: 0, authBytes: Buffer.from('{"status":"invalid_token"}') });
    expect(await client.request('saslAuthenticate', { authBytes: Buffer.from([1]) })).toMatchObject({ errorCode: 58 });
    await node.nodes.logged('mechanism = OAUTHBEARER', reason);
  });

  test("the header may name the token's user, and no other", async () => {
    for (const [name, errorCode] of [
      ['carol', 0],
      ['admin', 58],
    ] as const) {
      using client = open();
      const first = Buffer.from(`n,a=${name},\x01host=a\x01auth=Bearer ${node.issuer.token()}\x01\x01`);
      expect(await client.logIn({ ...bearer(''), first })).toMatchObject({ errorCode });
    }
  });

  test('an unknown key is looked up once a minute, and only a key that the issuer lacks is a final rejection', async () => {
    const before = node.issuer.keysAsked;
    node.issuer.rotate();
    const rejected = expect.objectContaining({ errorCode: 58 });
    for (const [header, outcome] of [
      [{ kid: 'a' }, rejected],
      [{}, expect.objectContaining({ errorCode: 0 })],
      [{ kid: 'a' }, rejected],
      [{ kid: 'b' }, 'closed'],
    ] as const) {
      using client = open();
      expect(await client.logIn(bearer(node.issuer.token({}, header)))).toEqual(outcome);
    }
    expect(node.issuer.keysAsked - before).toBe(1);
  });
});

describe('a session', () => {
  test('can be prolonged, but not at once again, and by the same user only; after its end nothing else is served', async () => {
    const [prolonging, idle, late, other, turncoat] = Array.from({ length: 5 }, () => open('BRIEF')) as [
      RawClient,
      RawClient,
      RawClient,
      RawClient,
      RawClient,
    ];
    for (const client of [prolonging, idle, late, other, turncoat])
      expect(await client.logIn(password('SCRAM-SHA-256', 'alice'))).toMatchObject({ sessionLifetimeMs: BRIEF_MS });
    const again = frameOf('saslHandshake', { mechanism: 'SCRAM-SHA-256' });
    await prolonging.logIn(password('SCRAM-SHA-256', 'alice'));
    await prolonging.send(again);
    expect(await prolonging.response('saslHandshake')).toMatchObject({ errorCode: Errors.ILLEGAL_SASL_STATE });
    expect(await other.logIn(password('SCRAM-SHA-256', 'bob'))).toMatchObject({ errorCode: 58 });
    expect(await turncoat.logIn(password('PLAIN', 'alice'))).toMatchObject({ errorCode: 58 });
    await expect.poll(() => prolonging.topics(), { timeout: 20_000 }).toBe('closed');
    expect(await idle.topics()).toBe('closed');
    expect(await late.logIn(password('SCRAM-SHA-256', 'alice'))).toMatchObject({ errorCode: 0 });
    expect(await late.topics()).toEqual(['alice']);
  });

  test('that was prolonged by a token about to end can be prolonged again within the second', async () => {
    using client = open();
    await client.logIn(bearer(node.issuer.token()));
    await client.logIn(bearer(node.issuer.token({ exp: Date.now() / 1000 + 0.9 })));
    await sleep(500); // half of that session
    expect(await client.logIn(bearer(node.issuer.token()))).toMatchObject({ errorCode: 0 });
  });

  test("ends with its user's credential, and others stay", async () => {
    const [scram, plain, alice] = [open(), open(), open()];
    await scram.logIn(password('SCRAM-SHA-512', 'bob'));
    await plain.logIn(password('PLAIN', 'bob'));
    await alice.logIn(password('SCRAM-SHA-512', 'alice'));
    await node.admin.admin.setUser('bob', `new-${PLANTED}`);
    await Promise.all([scram.closed, plain.closed]);
    expect(await alice.topics()).toEqual(['alice']);
    await node.admin.admin.removeUser('alice');
    await alice.closed;
  });
});

test('no password and no token is in the log (W14)', () => {
  expect(node.nodes.log.length).toBeGreaterThan(20);
  expect(node.nodes.log.filter((line) => line.includes(PLANTED) || line.includes('eyJ'))).toEqual([]);
});
