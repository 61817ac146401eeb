import { placeholderIn, type Random, Secret } from '@moldau/core';
import { credentialFault, iterationsFault, passwordFault, userNameFault } from './credential-fault.ts';
import {
  isScramMechanism,
  SCRAM_ITERATIONS_MIN,
  type ScramCredential,
  type ScramMechanism,
  saltPassword,
  scramCredential,
  scramMechanisms,
} from './sasl/scram-keys.ts';

export interface NamedCredential extends ScramCredential {
  readonly name: string;
  readonly mechanism: ScramMechanism;
}

/**
 * An invalid `--add-scram` argument. The message never quotes the input, because any part of it may be a password
 * (W14).
 */
export class ScramArgumentError extends Error {}

const FORM = 'write SCRAM-SHA-512=[name=alice,password=…], with "…" around a value that has a comma or a bracket';
const FIELDS = ['name', 'password', 'iterations', 'salt', 'saltedpassword'];
const OTHER_QUOTES = /^['\u00ab\u00bb\u2018-\u201f].*['\u00ab\u00bb\u2018-\u201f]$/s;
const SALT_BYTES = 32;

/** Parses the syntax of `kafka-storage format --add-scram`. Spaces, commas or semicolons separate credentials. */
export function parseScramArguments(text: Secret, random: Pick<Random, 'bytes'>): NamedCredential[] {
  const argument = /[\s,;]*([\w-]+)=\[((?:"[^"]*"|[^"\]])*)\][\s,;]*/y;
  const whole = text.reveal().trim();
  const credentials: NamedCredential[] = [];
  while (argument.lastIndex < whole.length) {
    const [, mechanism, inside = ''] = argument.exec(whole) ?? [];
    const reject = (why: string): never => {
      throw new ScramArgumentError(`credential ${credentials.length + 1}: ${why}`);
    };
    if (mechanism === undefined) return reject(FORM);
    if (!isScramMechanism(mechanism)) return reject(`the mechanisms are ${Object.keys(scramMechanisms).join(' and ')}`);
    credentials.push(credentialOf(mechanism, fieldsIn(inside, reject), random, reject));
  }
  return credentials;
}

type Reject = (why: string) => never;

function fieldsIn(inside: string, reject: Reject): ReadonlyMap<string, string> {
  const field = /\s*(\w+)\s*=(?:\s*"([^"]*)"\s*|([^",]*))(?:,|$)/y;
  const fields = new Map<string, string>();
  while (field.lastIndex < inside.length) {
    const [, name = '', quoted, padded = ''] = field.exec(inside) ?? reject(FORM);
    const bare = padded.trim();
    if (!FIELDS.includes(name) || fields.has(name))
      reject(`a field is unknown or repeated; the fields are ${FIELDS.join(', ')}`);
    if (OTHER_QUOTES.test(bare))
      reject(`${name} is in single or typographic quotes, which would become part of it; write "…" or no quotes`);
    const placeholder = placeholderIn(quoted ?? bare);
    if (placeholder !== undefined) reject(`${name} contains ${placeholder}, which is not expanded`);
    fields.set(name, quoted ?? bare);
  }
  return fields;
}

function credentialOf(
  mechanism: ScramMechanism,
  fields: ReadonlyMap<string, string>,
  random: Pick<Random, 'bytes'>,
  reject: Reject,
): NamedCredential {
  const bytesOf = (field: string) => {
    const text = fields.get(field);
    if (text !== undefined && !/^[A-Za-z\d+/]*={0,2}$/.test(text)) reject(`${field} must be in base64`);
    return text === undefined ? undefined : Buffer.from(text, 'base64');
  };
  const name = fields.get('name') || reject('it has no name');
  const [password, givenSalt, salted] = [fields.get('password'), bytesOf('salt'), bytesOf('saltedpassword')];
  const mistyped = userNameFault(name) ?? passwordFault(password ?? '');
  if (mistyped !== undefined) reject(mistyped);
  if (!password === !salted) reject('give exactly one of password and saltedpassword');
  if (salted && !givenSalt) reject('a saltedpassword needs its salt');
  if (salted && salted.length !== scramMechanisms[mechanism].keyBytes)
    reject(`a saltedpassword of ${mechanism} must have ${scramMechanisms[mechanism].keyBytes} bytes`);
  const iterations = Number(fields.get('iterations') ?? SCRAM_ITERATIONS_MIN);
  const tooFewOrMany = iterationsFault(iterations);
  if (tooFewOrMany !== undefined) reject(tooFewOrMany);
  const salt = givenSalt ?? random.bytes(SALT_BYTES);
  const saltedPassword = salted ?? saltPassword({ mechanism, password: new Secret(password!), salt, iterations });
  const fault = credentialFault({ salt, saltedPassword, iterations });
  if (fault !== undefined) reject(fault);
  return { name, mechanism, ...scramCredential(mechanism, saltedPassword, salt, iterations) };
}
