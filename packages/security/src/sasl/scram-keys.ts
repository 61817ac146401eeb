import { createHmac, hash, pbkdf2Sync, timingSafeEqual } from 'node:crypto';
import type { Random, Secret } from '@moldau/core';

/** The SCRAM mechanisms, with Kafka's code for each. */
export const scramMechanisms = {
  'SCRAM-SHA-256': { code: 1, hash: 'sha256', keyBytes: 32 },
  'SCRAM-SHA-512': { code: 2, hash: 'sha512', keyBytes: 64 },
} as const;

/** The name of a SCRAM mechanism. */
export type ScramMechanism = keyof typeof scramMechanisms;

export const SCRAM_ITERATIONS_MIN = 4096;
export const SCRAM_ITERATIONS_MAX = 16_384;

/** What a server stores for a password (RFC 5802, section 3). It can verify a client, but not impersonate one. */
export interface ScramCredential {
  readonly salt: Uint8Array;
  readonly storedKey: Uint8Array;
  readonly serverKey: Uint8Array;
  readonly iterations: number;
}

export interface CredentialSource {
  get(user: string, mechanism: ScramMechanism): ScramCredential | undefined;
  /** Returns the credential of the alphabetically first user. */
  first(mechanism: ScramMechanism): ScramCredential | undefined;
}

/** The name of the `Offload` task that runs `saltPassword`. */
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

/** Blocks for several milliseconds. As in Kafka, the password is used as UTF-8, without SASLprep. */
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

/**
 * Creates credentials for passwords from a file. All are salted up front, so that response times do not reveal known
 * users.
 */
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
 * Returns a fake credential for an unknown user, which matches no password. Its salt looks real and is the same on
 * every broker, but an outsider cannot compute it. An exchange therefore does not reveal which users exist.
 */
export function decoyCredential(
  credentials: CredentialSource,
  user: string,
  mechanism: ScramMechanism,
): ScramCredential {
  const zeros = Buffer.alloc(scramMechanisms[mechanism].keyBytes);
  const model = credentials.first(mechanism);
  const { storedKey = zeros, iterations = SCRAM_ITERATIONS_MIN } = model ?? {};
  const modelSalt = Buffer.from(model?.salt ?? zeros);
  const drawn = Buffer.alloc(modelSalt.length, sign('SCRAM-SHA-512', storedKey, user));
  const isText = /^[0-9a-z]+$/.test(modelSalt.toString('latin1')); // Kafka's tools generate such salts.
  const salt = isText ? drawn.map((byte) => (byte % 36).toString(36).charCodeAt(0)) : drawn;
  return { salt, storedKey: zeros, serverKey: zeros, iterations };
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

/** A constant-time comparison, even for different lengths. */
export function isSameSecret(one: Uint8Array | string, other: Uint8Array | string): boolean {
  return timingSafeEqual(hash('sha256', one, 'buffer'), hash('sha256', other, 'buffer'));
}
