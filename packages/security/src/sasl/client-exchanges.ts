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

/** The last salting of each password: all brokers name the same salt, so a client pays for it once. */
const salted = new WeakMap<Secret, { readonly how: string; readonly key: Buffer }>();

/** RFC 5802. The password stays here, and the server has to prove that it knows the user too. */
export function scramClient(
  mechanism: ScramMechanism,
  user: string,
  password: Secret,
  random: Pick<Random, 'bytes'>,
): ClientExchange {
  const ownNonce = random.bytes(NONCE_BYTES).toString('base64url');
  const bare = `n=${saslName(user)},r=${ownNonce}`;
  let wanted: string | undefined;
  const prove = (message: string): Buffer => {
    const [, nonce = '', salt64 = '', count] = /^r=([^,]+),s=([^,]*),i=(\d+)(?:,|$)/.exec(message) ?? [];
    const [salt, iterations] = [Buffer.from(salt64, 'base64'), Number(count)];
    if (!nonce.startsWith(ownNonce) || nonce === ownNonce) throw distrust('does not answer with the nonce it was sent');
    if (iterations < SCRAM_ITERATIONS_MIN || iterations > SCRAM_ITERATIONS_MAX)
      throw distrust(`asks for ${iterations} iterations, not ${SCRAM_ITERATIONS_MIN} to ${SCRAM_ITERATIONS_MAX}`);
    const key = saltOnce({ mechanism, password, salt, iterations });
    const { storedKey, serverKey } = scramCredential(mechanism, key, salt, iterations);
    const withoutProof = `c=biws,r=${nonce}`;
    const conversation = `${bare},${message},${withoutProof}`;
    wanted = `v=${sign(mechanism, serverKey, conversation).toString('base64')}`;
    const proof = exclusiveOr(clientKeyOf(mechanism, key), sign(mechanism, storedKey, conversation));
    return Buffer.from(`${withoutProof},p=${proof.toString('base64')}`);
  };
  return {
    mechanism,
    first: Buffer.from(`n,,${bare}`),
    next(token) {
      if (wanted === undefined) return prove(token.toString());
      if (!isSameSecret(token, wanted)) throw distrust('cannot prove that it knows the user');
      return undefined;
    },
  };
}

/** RFC 4616. */
export function plainClient(user: string, password: Secret): ClientExchange {
  return { mechanism: 'PLAIN', first: Buffer.from(`\0${user}\0${password.reveal()}`), next: () => undefined };
}

/** RFC 7628. A server that refuses the token says so first, and wants that confirmed. */
export function bearerClient(token: Secret): ClientExchange {
  return {
    mechanism: 'OAUTHBEARER',
    first: Buffer.from(`n,,\x01auth=Bearer ${token.reveal()}\x01\x01`),
    next: (answer) => (answer.length === 0 ? undefined : Buffer.from('\x01')),
  };
}

function saltOnce(salting: Salting): Buffer {
  const { mechanism, password, salt, iterations } = salting;
  const how = `${mechanism} ${iterations} ${Buffer.from(salt).toString('base64')}`;
  if (salted.get(password)?.how !== how) salted.set(password, { how, key: saltPassword(salting) });
  return salted.get(password)!.key;
}

function distrust(what: string): MoldauError {
  return new MoldauError('SASL_AUTHENTICATION_FAILED', `the server ${what}`);
}
