// A PKCS12 reader (RFC 7292). The `pfx` option of Node.js is not enough: it cannot read a truststore, and it trusts
// every CA that a keystore contains.
import { createDecipheriv, createHmac, hash, pbkdf2Sync, timingSafeEqual } from 'node:crypto';
import {
  contentOf,
  type DerValue,
  identifierOf,
  integerOf,
  MalformedDer,
  partsOf,
  readDer,
  Tag,
} from '../certificates/der.ts';

/** The DER contents. A key may still be encrypted, and Node.js decrypts it later. */
export interface Pkcs12 {
  readonly certificates: readonly Buffer[];
  readonly keys: readonly Buffer[];
}

export class WrongPassword extends Error {}

const Id = {
  data: '1.2.840.113549.1.7.1',
  encryptedData: '1.2.840.113549.1.7.6',
  keyBag: '1.2.840.113549.1.12.10.1.1',
  shroudedKeyBag: '1.2.840.113549.1.12.10.1.2',
  certificateBag: '1.2.840.113549.1.12.10.1.3',
  pbes2: '1.2.840.113549.1.5.13',
  pbkdf2: '1.2.840.113549.1.5.12',
  tripleDes: '1.2.840.113549.1.12.1.3',
} as const;

/** The digests by OID, both plain and as the HMAC of PBKDF2. */
const digests: Readonly<Record<string, string>> = {
  '1.3.14.3.2.26': 'sha1',
  '2.16.840.1.101.3.4.2.1': 'sha256',
  '2.16.840.1.101.3.4.2.2': 'sha384',
  '2.16.840.1.101.3.4.2.3': 'sha512',
  '1.2.840.113549.2.7': 'sha1',
  '1.2.840.113549.2.9': 'sha256',
  '1.2.840.113549.2.10': 'sha384',
  '1.2.840.113549.2.11': 'sha512',
};

const ciphers: Readonly<Record<string, readonly [name: string, keyBytes: number]>> = {
  '2.16.840.1.101.3.4.1.2': ['aes-128-cbc', 16],
  '2.16.840.1.101.3.4.1.22': ['aes-192-cbc', 24],
  '2.16.840.1.101.3.4.1.42': ['aes-256-cbc', 32],
};

/** Limited because key derivation blocks the event loop. Common tools use 2,048 to 600,000 iterations. */
const ITERATIONS_MAX = 1_000_000;
const Purpose = { key: 1, iv: 2, mac: 3 } as const;

/** Throws a WrongPassword, or a MalformedDer that says what cannot be read. */
export function readPkcs12(bytes: Buffer, password: string): Pkcs12 {
  const [, safes, mac] = partsOf(readDer(bytes));
  const checked = contentOf(inside(safes), Tag.OCTET_STRING);
  if (mac !== undefined) checkMac(mac, checked, password);
  const bags = partsOf(readDer(checked)).flatMap((safe) => partsOf(readDer(open(safe, password))));
  const of = (...kinds: string[]) => bags.filter((bag) => kinds.includes(identifierOf(partsOf(bag)[0]))).map(inside);
  return {
    certificates: of(Id.certificateBag).map((bag) => contentOf(inside(bag), Tag.OCTET_STRING)),
    keys: of(Id.keyBag, Id.shroudedKeyBag).map(({ whole }) => whole),
  };
}

/** Returns the value of a (type, value) pair. */
function inside(pair: DerValue | undefined): DerValue {
  return readDer(contentOf(partsOf(pair)[1], Tag.NESTED_FIELD));
}

function checkMac(mac: DerValue, checked: Buffer, password: string): void {
  const [info, salt, count] = partsOf(mac);
  const [algorithm, value] = partsOf(info);
  const digest = known(digests, algorithm);
  const kdf = {
    digest,
    password,
    salt: contentOf(salt, Tag.OCTET_STRING),
    iterations: count ? iterations(count) : 1,
  };
  const found = createHmac(digest, derive(kdf, Purpose.mac)).update(checked).digest();
  const expected = contentOf(value, Tag.OCTET_STRING);
  if (expected.length !== found.length || !timingSafeEqual(expected, found)) throw new WrongPassword();
}

function open(safe: DerValue, password: string): Buffer {
  const kind = identifierOf(partsOf(safe)[0]);
  if (kind === Id.data) return contentOf(inside(safe), Tag.OCTET_STRING);
  if (kind !== Id.encryptedData)
    throw new MalformedDer('the keystore is encrypted by a method other than a password, which is not supported');
  const [, algorithm, encrypted] = partsOf(partsOf(inside(safe))[1]);
  const [cipher, key, iv] = secretsOf(algorithm, password);
  const bytes = contentOf(encrypted, Tag.FIELD);
  try {
    const decipher = createDecipheriv(cipher, key, iv);
    return Buffer.concat([decipher.update(bytes), decipher.final()]);
  } catch {
    throw new WrongPassword();
  }
}

function secretsOf(algorithm: DerValue | undefined, password: string): [cipher: string, key: Buffer, iv: Buffer] {
  const [kind, parameters] = partsOf(algorithm);
  const [first, second] = partsOf(parameters);
  if (identifierOf(kind) === Id.tripleDes) {
    const kdf = {
      digest: 'sha1',
      password,
      salt: contentOf(first, Tag.OCTET_STRING),
      iterations: iterations(second),
    };
    return ['des-ede3-cbc', derive(kdf, Purpose.key, 24), derive(kdf, Purpose.iv, 8)];
  }
  if (identifierOf(kind) !== Id.pbes2 || identifierOf(partsOf(first)[0]) !== Id.pbkdf2)
    throw new MalformedDer('the keystore is encrypted with RC2 or another old cipher');
  const [salt, count, ...more] = partsOf(partsOf(first)[1]);
  const hmac = more.find(({ tag }) => tag === Tag.SEQUENCE);
  const [cipher, keyBytes] = known(ciphers, second);
  const digest = hmac === undefined ? 'sha1' : known(digests, hmac);
  const key = pbkdf2Sync(password, contentOf(salt, Tag.OCTET_STRING), iterations(count), keyBytes, digest);
  return [cipher, key, contentOf(partsOf(second)[1], Tag.OCTET_STRING)];
}

function known<Entry>(table: Readonly<Record<string, Entry>>, algorithm: DerValue | undefined): Entry {
  const identifier = identifierOf(partsOf(algorithm)[0]);
  const entry = table[identifier];
  if (entry === undefined)
    throw new MalformedDer(`the keystore uses the algorithm ${identifier}, which is not supported`);
  return entry;
}

function iterations(value: DerValue | undefined): number {
  const count = integerOf(value);
  if (count < 1 || count > ITERATIONS_MAX)
    throw new MalformedDer(
      `the keystore requires ${count} iterations to derive its key, but 1 to ${ITERATIONS_MAX} are supported`,
    );
  return count;
}

interface KdfParameters {
  readonly digest: string;
  readonly password: string;
  readonly salt: Buffer;
  readonly iterations: number;
}

/** The key derivation of RFC 7292, appendix B.2. `length` defaults to the size of the digest. */
function derive({ digest, password, salt, iterations }: KdfParameters, purpose: number, length?: number): Buffer {
  const blockBytes = digest === 'sha1' || digest === 'sha256' ? 64 : 128;
  const repeated = (bytes: Buffer) =>
    bytes.length === 0 ? bytes : Buffer.alloc(blockBytes * Math.ceil(bytes.length / blockBytes), bytes);
  const input = Buffer.concat([repeated(salt), repeated(Buffer.from(`${password}\0`, 'utf16le').swap16())]);
  let output = Buffer.alloc(0);
  do {
    let piece: Buffer = Buffer.concat([Buffer.alloc(blockBytes, purpose), input]);
    for (let round = 0; round < iterations; round++) piece = hash(digest, piece, 'buffer');
    output = Buffer.concat([output, piece]);
    for (let block = 0; block < input.length; block += blockBytes)
      for (let at = blockBytes - 1, carry = 1; at >= 0; at--, carry >>= 8) {
        carry += input[block + at]! + piece[at % piece.length]!;
        input[block + at] = carry & 0xff;
      }
  } while (output.length < (length ?? 0));
  return output.subarray(0, length);
}
