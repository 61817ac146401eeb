import type { Random } from '@moldau/core';
import {
  type Authentication,
  type ExchangeStep,
  fromSaslName,
  rejected,
  type ServerExchange,
  textOf,
  userIdentity,
} from './exchange.ts';
import {
  type CredentialSource,
  decoyCredential,
  exclusiveOr,
  isSameSecret,
  type ScramCredential,
  type ScramMechanism,
  sign,
  storedKeyOf,
} from './scram-keys.ts';

const NONCE_BYTES = 24;

const clientFirst = /^(n,(?:a=([^,]+))?,)(n=([^,\0]+),r=([!-+\--~]+)(,.*)?)$/s;
const clientFinal = /^(c=([^,]+),r=([^,]+)(?:,.*)?),p=([A-Za-z0-9+/]+={0,2})$/s;

/** What the first two messages have settled. */
interface Begun {
  readonly user: string;
  readonly header: string;
  readonly clientNonce: string;
  readonly nonce: string;
  readonly conversation: string;
  readonly credential: ScramCredential;
  readonly isKnown: boolean;
}

/** RFC 5802 without channel binding. An unknown user gets the whole exchange, and fails at its end. */
export function scramServer(
  mechanism: ScramMechanism,
  credentials: CredentialSource,
  random: Pick<Random, 'bytes'>,
): ServerExchange {
  let begun: Begun | undefined;
  const begin = (message: string): ExchangeStep => {
    const [, header, actsFor, bare, name = '', clientNonce = '', extensions = ''] = clientFirst.exec(message) ?? [];
    const user = fromSaslName(name);
    if (header === undefined || user === undefined) return rejected('the first message of SCRAM is malformed');
    if (actsFor !== undefined && fromSaslName(actsFor) !== user) return rejected('it wants to act for another', user);
    if (/,tokenauth=true(?:,|$)/i.test(extensions)) return rejected('there are no delegation tokens', user);
    const decoy = decoyCredential(credentials, user, mechanism); // for known users too: it takes time
    const known = credentials.get(user, mechanism);
    const credential = known ?? decoy;
    const nonce = clientNonce + random.bytes(NONCE_BYTES).toString('base64url');
    const answer = `r=${nonce},s=${Buffer.from(credential.salt).toString('base64')},i=${credential.iterations}`;
    begun = { user, header, clientNonce, nonce, conversation: `${bare},${answer}`, credential, isKnown: !!known };
    return { kind: 'challenge', token: Buffer.from(answer) };
  };
  return {
    take(token, done) {
      const message = textOf(token) ?? '';
      done(begun === undefined ? begin(message) : finish(mechanism, credentials, begun, message));
    },
  };
}

/** Of a user whose password fits `credential`. */
export function credentialLogin(
  credentials: CredentialSource,
  user: string,
  mechanism: ScramMechanism,
  credential: ScramCredential,
): Authentication {
  const isCurrent = () => {
    const present = credentials.get(user, mechanism);
    return present !== undefined && (present === credential || isSameSecret(present.storedKey, credential.storedKey));
  };
  return { identity: userIdentity(user), isCurrent };
}

function finish(mechanism: ScramMechanism, credentials: CredentialSource, begun: Begun, message: string): ExchangeStep {
  const { user, credential } = begun;
  const [, withoutProof, binding, nonce, proof = ''] = clientFinal.exec(message) ?? [];
  if (withoutProof === undefined) return rejected('the last message of SCRAM is malformed', user);
  // librdkafka before 2.6.1 puts its own nonce in front once more. That too is one exact text, and the proof covers it.
  if (nonce !== begun.nonce && nonce !== begun.clientNonce + begun.nonce) return rejected('another nonce', user);
  if (binding !== Buffer.from(begun.header).toString('base64')) return rejected('another header', user);
  const conversation = `${begun.conversation},${withoutProof}`;
  const clientKey = exclusiveOr(Buffer.from(proof, 'base64'), sign(mechanism, credential.storedKey, conversation));
  const fits = isSameSecret(storedKeyOf(mechanism, clientKey), credential.storedKey);
  if (!begun.isKnown) return rejected(`no such user with ${mechanism}`, user);
  if (!fits) return rejected('wrong password', user);
  const token = Buffer.from(`v=${sign(mechanism, credential.serverKey, conversation).toString('base64')}`);
  return { kind: 'accepted', token, login: credentialLogin(credentials, user, mechanism, credential) };
}
