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

/** The state after the client-first and server-first messages. */
interface ExchangeState {
  readonly user: string;
  readonly header: string;
  readonly clientNonce: string;
  readonly nonce: string;
  readonly authMessage: string;
  readonly credential: ScramCredential;
  readonly isKnown: boolean;
}

/**
 * The server side of SCRAM (RFC 5802), without channel binding. An unknown user goes through the whole exchange and
 * fails at its end.
 */
export function scramServer(
  mechanism: ScramMechanism,
  credentials: CredentialSource,
  random: Pick<Random, 'bytes'>,
): ServerExchange {
  let state: ExchangeState | undefined;
  const begin = (message: string): ExchangeStep => {
    const [, header, authzid, bare, name = '', clientNonce = '', extensions = ''] = clientFirst.exec(message) ?? [];
    const user = fromSaslName(name);
    if (header === undefined || user === undefined) return rejected('the first message of SCRAM is malformed');
    if (authzid !== undefined && fromSaslName(authzid) !== user)
      return rejected('the authorization id differs from the user name', user);
    if (/,tokenauth=true(?:,|$)/i.test(extensions)) return rejected('there are no delegation tokens', user);
    const decoy = decoyCredential(credentials, user, mechanism); // Also for known users, to equalize timing.
    const known = credentials.get(user, mechanism);
    const credential = known ?? decoy;
    const nonce = clientNonce + random.bytes(NONCE_BYTES).toString('base64url');
    const serverFirst = `r=${nonce},s=${Buffer.from(credential.salt).toString('base64')},i=${credential.iterations}`;
    state = { user, header, clientNonce, nonce, authMessage: `${bare},${serverFirst}`, credential, isKnown: !!known };
    return { kind: 'challenge', token: Buffer.from(serverFirst) };
  };
  return {
    take(token, done) {
      const message = textOf(token) ?? '';
      done(state === undefined ? begin(message) : finish(mechanism, credentials, state, message));
    },
  };
}

/** Returns the authentication of a user whose password matches `credential`. */
export function scramAuthentication(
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

function finish(
  mechanism: ScramMechanism,
  credentials: CredentialSource,
  state: ExchangeState,
  message: string,
): ExchangeStep {
  const { user, credential } = state;
  const [, withoutProof, binding, nonce, proof = ''] = clientFinal.exec(message) ?? [];
  if (withoutProof === undefined) return rejected('the last message of SCRAM is malformed', user);
  // librdkafka before 2.6.1 repeats its own nonce in front. This is safe to accept, because the proof covers it.
  if (nonce !== state.nonce && nonce !== state.clientNonce + state.nonce)
    return rejected('the final SCRAM message has the wrong nonce', user);
  if (binding !== Buffer.from(state.header).toString('base64'))
    return rejected('the final SCRAM message has the wrong GS2 header', user);
  const authMessage = `${state.authMessage},${withoutProof}`;
  const clientKey = exclusiveOr(Buffer.from(proof, 'base64'), sign(mechanism, credential.storedKey, authMessage));
  const matches = isSameSecret(storedKeyOf(mechanism, clientKey), credential.storedKey);
  if (!state.isKnown) return rejected(`no such user with ${mechanism}`, user);
  if (!matches) return rejected('wrong password', user);
  const token = Buffer.from(`v=${sign(mechanism, credential.serverKey, authMessage).toString('base64')}`);
  return { kind: 'accepted', token, authentication: scramAuthentication(credentials, user, mechanism, credential) };
}
