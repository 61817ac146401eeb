import { type Offload, Secret } from '@moldau/core';
import {
  type AuthenticationResult,
  NO_TOKEN,
  rejected,
  type ServerExchange,
  textOf,
  userIdentity,
} from './exchange.ts';
import {
  type CredentialSource,
  decoyCredential,
  isSameSecret,
  SALT_PASSWORD,
  type Salting,
  type ScramMechanism,
  scramCredential,
} from './scram-keys.ts';
import { credentialLogin } from './scram-server.ts';

/** What a password that is shown in the clear is compared with. */
export interface Passwords {
  /** From a JAAS text. For these names nothing else counts. */
  readonly listed: ReadonlyMap<string, Secret>;
  readonly credentials: CredentialSource;
  /** Those of its credentials that count, the preferred one first. */
  readonly mechanisms: readonly ScramMechanism[];
  readonly offload: Offload;
}

/** It is held while it waits to be salted. */
const PASSWORD_LENGTH_MAX = 16 * 1024;

/** RFC 4616. */
export function plainServer(passwords: Passwords): ServerExchange {
  return {
    take(token, done) {
      const [actsFor, user, password, ...more] = textOf(token)?.split('\0', 4) ?? [];
      if (!user || !password || more.length > 0) return done(rejected('the message of PLAIN is malformed'));
      if (actsFor !== '' && actsFor !== user) return done(rejected('it wants to act for another', user));
      checkPassword(passwords, user, new Secret(password), done);
    },
  };
}

/** Each refusal costs one salting, so that its time does not tell who exists. */
export function checkPassword(
  { listed, credentials, mechanisms, offload }: Passwords,
  user: string,
  password: Secret,
  done: (verdict: AuthenticationResult) => void,
): void {
  if (password.reveal().length > PASSWORD_LENGTH_MAX) return done(rejected('the password is too long', user));
  const isListed = listed.has(user);
  if (isSameSecret(listed.get(user)?.reveal() ?? '', password.reveal()) && isListed)
    return done({ kind: 'accepted', token: NO_TOKEN, login: { identity: userIdentity(user) } });
  const own = isListed ? undefined : mechanisms.find((name) => credentials.get(user, name) !== undefined);
  const mechanism = own ?? mechanisms.find((name) => credentials.first(name) !== undefined) ?? 'SCRAM-SHA-256';
  const decoy = decoyCredential(credentials, user, mechanism);
  const credential = (own && credentials.get(user, own)) ?? decoy;
  const { salt, iterations } = credential;
  offload.run<Salting, Buffer>(SALT_PASSWORD, { mechanism, password, salt, iterations }, (error, salted) => {
    if (salted === undefined)
      return done({ ...rejected(`the password could not be checked: ${error?.message}`, user), isRetriable: true });
    const fits = isSameSecret(scramCredential(mechanism, salted, salt, iterations).storedKey, credential.storedKey);
    if (own === undefined || !fits) return done(rejected(own || isListed ? 'wrong password' : 'no such user', user));
    done({ kind: 'accepted', token: NO_TOKEN, login: credentialLogin(credentials, user, own, credential) });
  });
}
