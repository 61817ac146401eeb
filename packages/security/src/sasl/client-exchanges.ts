import { MoldauError, type Random, type Secret } from '@moldau/core';
import { type ClientExchange, saslName } from './exchange.ts';
import {
  clientKeyOf,
  exclusiveOr,
  isSameSecret,
  type Salting,
  SCRAM_ITERATIONS_MAX,
  SCRAM_ITERATIONS_MIN,
  type ScramMechanism,
  saltPassword,
  scramCredential,
  sign,
} from './scram-keys.ts';

const NONCE_BYTES = 24;
/** A word that has this many consecutive characters of a token counts as a part of it. */
const TOKEN_PART_LENGTH = 8;

/** Caches the salted form of each password. All brokers send the same salt, so a client computes it once. */
const salted = new WeakMap<Secret, { readonly parameters: string; readonly key: Buffer }>();

/**
 * The client side of SCRAM (RFC 5802). The password is never sent, and the server must prove that it has the credential
 * too.
 */
export function scramClient(
  mechanism: ScramMechanism,
  user: string,
  password: Secret,
  random: Pick<Random, 'bytes'>,
): ClientExchange {
  const clientNonce = random.bytes(NONCE_BYTES).toString('base64url');
  const bare = `n=${saslName(user)},r=${clientNonce}`;
  let serverSignature: string | undefined;
  const prove = (message: string): Buffer => {
    const [, nonce = '', salt64 = '', count] = /^r=([^,]+),s=([^,]*),i=(\d+)(?:,|$)/.exec(message) ?? [];
    const [salt, iterations] = [Buffer.from(salt64, 'base64'), Number(count)];
    if (!nonce.startsWith(clientNonce) || nonce === clientNonce)
      throw untrustedServer('did not return the nonce that it was sent');
    if (iterations < SCRAM_ITERATIONS_MIN || iterations > SCRAM_ITERATIONS_MAX)
      throw untrustedServer(
        `requires ${iterations} iterations, not ${SCRAM_ITERATIONS_MIN} to ${SCRAM_ITERATIONS_MAX}`,
      );
    const key = saltOnce({ mechanism, password, salt, iterations });
    const { storedKey, serverKey } = scramCredential(mechanism, key, salt, iterations);
    const withoutProof = `c=biws,r=${nonce}`;
    const authMessage = `${bare},${message},${withoutProof}`;
    serverSignature = `v=${sign(mechanism, serverKey, authMessage).toString('base64')}`;
    const proof = exclusiveOr(clientKeyOf(mechanism, key), sign(mechanism, storedKey, authMessage));
    return Buffer.from(`${withoutProof},p=${proof.toString('base64')}`);
  };
  return {
    mechanism,
    first: Buffer.from(`n,,${bare}`),
    next(token) {
      if (serverSignature === undefined) return prove(token.toString());
      if (!isSameSecret(token, serverSignature)) throw untrustedServer('cannot prove that it knows the user');
      return undefined;
    },
  };
}

/** The client side of PLAIN (RFC 4616). */
export function plainClient(user: string, password: Secret): ClientExchange {
  return { mechanism: 'PLAIN', first: Buffer.from(`\0${user}\0${password.reveal()}`), next: () => undefined };
}

/**
 * The client side of OAUTHBEARER (RFC 7628). A server that rejects the token first sends an error, which the client
 * must acknowledge.
 */
export function bearerClient(token: Secret, extensions: Readonly<Record<string, string>> = {}): ClientExchange {
  const pairs = Object.entries(extensions).map(([name, value]) => `${name}=${value}\x01`);
  return {
    mechanism: 'OAUTHBEARER',
    first: Buffer.from(`n,,\x01auth=Bearer ${token.reveal()}\x01${pairs.join('')}\x01`),
    next: (challenge) => (challenge.length === 0 ? undefined : Buffer.from('\x01')),
    redact: (message) => withoutToken(message, token.reveal()),
  };
}

/** A server may also quote a part of the token, such as its beginning or its claims. */
function withoutToken(message: string, token: string): string {
  return message.replaceAll(token, '[token]').replace(/[\w.~+/=-]+/g, (word) => {
    for (let end = TOKEN_PART_LENGTH; end <= word.length; end++)
      if (token.includes(word.slice(end - TOKEN_PART_LENGTH, end))) return '[token]';
    return word;
  });
}

function saltOnce(salting: Salting): Buffer {
  const { mechanism, password, salt, iterations } = salting;
  const parameters = `${mechanism} ${iterations} ${Buffer.from(salt).toString('base64')}`;
  if (salted.get(password)?.parameters !== parameters) salted.set(password, { parameters, key: saltPassword(salting) });
  return salted.get(password)!.key;
}

function untrustedServer(what: string): MoldauError {
  return new MoldauError('SASL_AUTHENTICATION_FAILED', `during SCRAM authentication, the server ${what}`);
}
