import { strayCharacters } from '@moldau/core';
import { SCRAM_ITERATIONS_MAX, SCRAM_ITERATIONS_MIN } from './sasl/scram-keys.ts';

/** The salt's size is limited because it is sent in every SCRAM exchange. */
const SALT_BYTES_MAX = 1024;

export interface SaltedPassword {
  readonly iterations: number;
  readonly salt: Uint8Array;
  readonly saltedPassword: Uint8Array;
}

/** Returns why this is not a valid SCRAM credential, or undefined. */
export function credentialFault({ iterations, salt, saltedPassword }: SaltedPassword): string | undefined {
  if (salt.length === 0 || salt.length > SALT_BYTES_MAX) return `a salt must have 1 to ${SALT_BYTES_MAX} bytes`;
  return iterationsFault(iterations) ?? (saltedPassword.length === 0 ? 'the salted password is empty' : undefined);
}

export function iterationsFault(iterations: number): string | undefined {
  const fits = Number.isInteger(iterations) && iterations >= SCRAM_ITERATIONS_MIN && iterations <= SCRAM_ITERATIONS_MAX;
  return fits
    ? undefined
    : `iterations must be from ${SCRAM_ITERATIONS_MIN} to ${SCRAM_ITERATIONS_MAX}, not ${iterations}`;
}

/** Why a new user with this name could not authenticate as intended, or undefined. */
export function userNameFault(name: string): string | undefined {
  const stray = strayCharacters(name);
  if (stray !== undefined) return `invalid user name: ${stray}`;
  return name.includes('\ufffd') ? 'invalid user name: it contains U+FFFD, so it was not UTF-8' : undefined;
}

/** Returns why a new password is unusable, or undefined. */
export function passwordFault(password: string): string | undefined {
  const isGarbled = password.includes('\0') || password.includes('\ufffd');
  return isGarbled ? 'the password contains NUL or U+FFFD, so it was read in the wrong encoding' : undefined;
}
