import { createHmac, hash, pbkdf2Sync, timingSafeEqual } from 'node:crypto';
import type { Random, Secret } from '@moldau/core';

/** With Kafka's number for each. */
export const scramMechanisms = {
  'SCRAM-SHA-256': { code: 1, hash: 'sha256', keyBytes: 32 },
  'SCRAM-SHA-512': { code: 2, hash: 'sha512', keyBytes: 64 },
} as const;

export type ScramMechanism = keyof typeof scramMechanisms;

export const SCRAM_ITERATIONS_MIN = 4096;
export const SCRAM_ITERATIONS_MAX = 16_384;

/** What a server keeps of a password (RFC 5802, section 3). It checks a login, and cannot make one. */
export interface ScramCredential {
  readonly salt: Uint8Array;
  readonly storedKey: Uint8Array;
  readonly serverKey: Uint8Array;
  readonly iterations: number;
}

export interface CredentialSource {
  get(user: string, mechanism: ScramMechanism): ScramCredential | undefined;
  /** That of the first user by name. */
  first(mechanism: ScramMechanism): ScramCredential | undefined;
}

/** The task of `Offload` that does what `saltPassword` does. */
export const SALT_PASSWORD = 'salt-password';

export interface Salting {
  readonly mechanism: ScramMechanism;
  readonly password: Secret;
  readonly salt: Uint8Array;
  readonly iterations: number;
}

const SALT_BYTES = 24;

export function isScramMechanism(name: string): name is ScramMechanism {
  return Object.hasOwn(scramMechanisms, name);
}

export function scramMechanismOf(code: number): ScramMechanism | undefined {
  return (Object.keys(scramMechanisms) as ScramMechanism[]).find((name) => scramMechanisms[name].code === code);
}

/** Takes milliseconds. As in Kafka, the password counts as its UTF-8, without SASLprep. */
export function saltPassword({ mechanism, password, salt, iterations }: Salting): Buffer {
  const { hash: digest, keyBytes } = scramMechanisms[mechanism];
  return pbkdf2Sync(password.reveal(), salt, iterations, keyBytes, digest);
}

export function scramCredential(
  mechanism: ScramMechanism,
  saltedPassword: Uint8Array,
  salt: Uint8Array,
  iterations: number,
): ScramCredential {
  const storedKey = storedKeyOf(mechanism, clientKeyOf(mechanism, saltedPassword));
  return { salt, storedKey, serverKey: sign(mechanism, saltedPassword, 'Server Key'), iterations };
}

/** Credentials for passwords that a file names. All are salted at once, so that no later answer is slower for a known user. */
export function passwordCredentials(
  passwords: ReadonlyMap<string, Secret>,
  random: Pick<Random, 'bytes'>,
): CredentialSource {
  const salted = (mechanism: ScramMechanism) =>
    new Map(
      [...passwords].map(([user, password]) => {
        const [salt, iterations] = [random.bytes(SALT_BYTES), SCRAM_ITERATIONS_MIN];
        const key = saltPassword({ mechanism, password, salt, iterations });
        return [user, scramCredential(mechanism, key, salt, iterations)];
      }),
    );
  const all = { 'SCRAM-SHA-256': salted('SCRAM-SHA-256'), 'SCRAM-SHA-512': salted('SCRAM-SHA-512') };
  const [firstUser = ''] = [...passwords.keys()].sort();
  return { get: (user, mechanism) => all[mechanism].get(user), first: (mechanism) => all[mechanism].get(firstUser) };
}

/**
 * Stands in for the credential of an unknown user, and fits no password. Its salt looks like a real one and is the same on
 * every broker, but no outsider can compute it: so an exchange does not tell who exists.
 */
export function decoyCredential(
  credentials: CredentialSource,
  user: string,
  mechanism: ScramMechanism,
): ScramCredential {
  const nothing = Buffer.alloc(scramMechanisms[mechanism].keyBytes);
  const model = credentials.first(mechanism);
  const { storedKey = nothing, iterations = SCRAM_ITERATIONS_MIN } = model ?? {};
  const modelSalt = Buffer.from(model?.salt ?? nothing);
  const drawn = Buffer.alloc(modelSalt.length, sign('SCRAM-SHA-512', storedKey, user));
  const isText = /^[0-9a-z]+$/.test(modelSalt.toString('latin1')); // as Kafka's tools make them
  const salt = isText ? drawn.map((byte) => (byte % 36).toString(36).charCodeAt(0)) : drawn;
  return { salt, storedKey: nothing, serverKey: nothing, iterations };
}

export function clientKeyOf(mechanism: ScramMechanism, saltedPassword: Uint8Array): Buffer {
  return sign(mechanism, saltedPassword, 'Client Key');
}

export function storedKeyOf(mechanism: ScramMechanism, clientKey: Uint8Array): Buffer {
  return hash(scramMechanisms[mechanism].hash, clientKey, 'buffer');
}

export function sign(mechanism: ScramMechanism, key: Uint8Array, text: string): Buffer {
  return createHmac(scramMechanisms[mechanism].hash, key).update(text).digest();
}

export function exclusiveOr(one: Uint8Array, other: Uint8Array): Buffer {
  return Buffer.from(one.map((byte, index) => byte ^ (other[index] ?? 0)));
}

/** Takes as long wherever they differ, and whatever their lengths. */
export function isSameSecret(one: Uint8Array | string, other: Uint8Array | string): boolean {
  return timingSafeEqual(hash('sha256', one, 'buffer'), hash('sha256', other, 'buffer'));
}
