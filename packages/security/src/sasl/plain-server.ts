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
import { scramAuthentication } from './scram-server.ts';

/** The credentials against which a cleartext password is verified. */
export interface Passwords {
  /** The users from the JAAS configuration. Their SCRAM credentials are ignored. */
  readonly listed: ReadonlyMap<string, Secret>;
  readonly credentials: CredentialSource;
  /** The SCRAM mechanisms whose credentials are used, in order of preference. */
  readonly mechanisms: readonly ScramMechanism[];
  readonly offload: Offload;
}

/** Bounds the memory that a password uses while it waits to be salted. */
const PASSWORD_LENGTH_MAX = 16 * 1024;

/** The server side of PLAIN (RFC 4616). */
export function plainServer(passwords: Passwords): ServerExchange {
  return {
    take(token, done) {
      const [authzid, user, password, ...more] = textOf(token)?.split('\0', 4) ?? [];
      if (!user || !password || more.length > 0) return done(rejected('the message of PLAIN is malformed'));
      if (authzid !== '' && authzid !== user)
        return done(rejected('the authorization id differs from the user name', user));
      checkPassword(passwords, user, new Secret(password), done);
    },
  };
}

/**
 * Verifies a password. A wrong password and an unknown user both cost one salting, so timing does not reveal which
 * users exist.
 */
export function checkPassword(
  { listed, credentials, mechanisms, offload }: Passwords,
  user: string,
  password: Secret,
  done: (result: AuthenticationResult) => void,
): void {
  if (password.reveal().length > PASSWORD_LENGTH_MAX) return done(rejected('the password is too long', user));
  const isListed = listed.has(user);
  if (isSameSecret(listed.get(user)?.reveal() ?? '', password.reveal()) && isListed)
    return done({ kind: 'accepted', token: NO_TOKEN, authentication: { identity: userIdentity(user) } });
  const userMechanism = isListed ? undefined : mechanisms.find((name) => credentials.get(user, name) !== undefined);
  const mechanism =
    userMechanism ?? mechanisms.find((name) => credentials.first(name) !== undefined) ?? 'SCRAM-SHA-256';
  const decoy = decoyCredential(credentials, user, mechanism);
  const credential = (userMechanism && credentials.get(user, userMechanism)) ?? decoy;
  const { salt, iterations } = credential;
  offload.run<Salting, Buffer>(SALT_PASSWORD, { mechanism, password, salt, iterations }, (error, salted) => {
    if (salted === undefined)
      return done({ ...rejected(`the password could not be checked: ${error?.message}`, user), isRetriable: true });
    const matches = isSameSecret(scramCredential(mechanism, salted, salt, iterations).storedKey, credential.storedKey);
    if (userMechanism === undefined || !matches)
      return done(rejected(userMechanism || isListed ? 'wrong password' : 'no such user', user));
    done({
      kind: 'accepted',
      token: NO_TOKEN,
      authentication: scramAuthentication(credentials, user, userMechanism, credential),
    });
  });
}
