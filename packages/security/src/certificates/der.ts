// The subset of ASN.1 DER that certificates and PKCS12 files need.

export const Tag = {
  BOOLEAN: 0x01,
  INTEGER: 0x02,
  BIT_STRING: 0x03,
  OCTET_STRING: 0x04,
  OBJECT_IDENTIFIER: 0x06,
  UTF8_STRING: 0x0c,
  UTC_TIME: 0x17,
  GENERALIZED_TIME: 0x18,
  SEQUENCE: 0x30,
  SET: 0x31,
  /** Context-specific tags, primitive and constructed. Add the field number. */
  FIELD: 0x80,
  NESTED_FIELD: 0xa0,
} as const;

export class MalformedDer extends Error {}

export interface DerValue {
  readonly tag: number;
  readonly content: Buffer;
  /** The complete encoding, including tag and length. */
  readonly whole: Buffer;
}

/** Reads the first value in `bytes` and checks its length. It does not parse the content. */
export function readDer(bytes: Buffer): DerValue {
  const [tag, first] = bytes;
  if (tag === undefined || first === undefined)
    throw new MalformedDer('the DER data of the certificate or key ends too early');
  const lengthBytes = first < 0x80 ? 0 : first - 0x80;
  if (first === 0x80 || lengthBytes > 4 || 2 + lengthBytes > bytes.length)
    throw new MalformedDer('a DER value of the certificate or key has no valid length');
  const end = 2 + lengthBytes + (lengthBytes === 0 ? first : bytes.readUIntBE(2, lengthBytes));
  if (end > bytes.length) throw new MalformedDer('the DER data of the certificate or key ends too early');
  return { tag, content: bytes.subarray(2 + lengthBytes, end), whole: bytes.subarray(0, end) };
}

/** Returns the content of a value. Throws if the value is missing or has another tag. */
export function contentOf(value: DerValue | undefined, tag: number): Buffer {
  if (value?.tag !== tag)
    throw new MalformedDer('a DER value of the certificate or key is missing or has the wrong type');
  return value.content;
}

export function partsOf(value: DerValue | undefined, tag: number = Tag.SEQUENCE): DerValue[] {
  const parts: DerValue[] = [];
  for (let rest = contentOf(value, tag); rest.length > 0; rest = rest.subarray(parts.at(-1)!.whole.length))
    parts.push(readDer(rest));
  return parts;
}

/** Decodes an object identifier, such as `2.5.4.3`. */
export function identifierOf(value: DerValue | undefined): string {
  const bytes = contentOf(value, Tag.OBJECT_IDENTIFIER);
  if (bytes.length > 128)
    throw new MalformedDer('an object identifier in the certificate or key is longer than 128 bytes');
  const numbers: bigint[] = [];
  let number = 0n;
  for (const byte of bytes) {
    number = (number << 7n) | BigInt(byte & 0x7f);
    if (byte >= 0x80) continue;
    numbers.push(number);
    number = 0n;
  }
  const [first = 0n, ...rest] = numbers;
  const root = first < 80n ? first / 40n : 2n;
  return [root, first - root * 40n, ...rest].join('.');
}

export function integerOf(value: DerValue | undefined): number {
  const bytes = contentOf(value, Tag.INTEGER);
  if (bytes.length === 0 || bytes.length > 6)
    throw new MalformedDer('an integer in the certificate or key is empty or longer than 6 bytes');
  return bytes.readUIntBE(0, bytes.length);
}

/** Encodes one value of up to 65,535 bytes. */
export function writeDer(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
}

export function writeIdentifier(identifier: string): Buffer {
  const [root = 0, second = 0, ...rest] = identifier.split('.').map(Number);
  const bytes = [root * 40 + second, ...rest].flatMap((number) => {
    const digits = [number & 0x7f];
    for (let left = number >> 7; left > 0; left >>= 7) digits.unshift(0x80 | (left & 0x7f));
    return digits;
  });
  return writeDer(Tag.OBJECT_IDENTIFIER, Buffer.from(bytes));
}
