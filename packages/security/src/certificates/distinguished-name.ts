import { type DerValue, identifierOf, partsOf, readDer, Tag } from './der.ts';

/** The attribute types that RFC 2253 has keywords for, by OID. */
const keywords: Readonly<Record<string, string>> = {
  '2.5.4.3': 'CN',
  '2.5.4.6': 'C',
  '2.5.4.7': 'L',
  '2.5.4.8': 'ST',
  '2.5.4.9': 'STREET',
  '2.5.4.10': 'O',
  '2.5.4.11': 'OU',
  '0.9.2342.19200300.100.1.1': 'UID',
  '0.9.2342.19200300.100.1.25': 'DC',
};

/**
 * The encoding of each ASN.1 string type, by tag. In order: UTF8String, PrintableString, TeletexString, IA5String,
 * GeneralString, BMPString.
 */
const encodings: Readonly<Record<number, BufferEncoding>> = {
  12: 'utf8',
  19: 'latin1',
  20: 'latin1',
  22: 'latin1',
  27: 'latin1',
  30: 'utf16le',
};

/** Formats the subject of a DER certificate as Java does (RFC 2253), because existing ACLs contain that form. */
export function distinguishedName(certificate: Buffer): string {
  return partsOf(subjectIn(certificate))
    .map((part) => partsOf(part, Tag.SET).map(attributeText).join('+'))
    .reverse()
    .join(',');
}

export function subjectIn(certificate: Buffer): DerValue | undefined {
  const fields = partsOf(partsOf(readDer(certificate))[0]);
  const hasVersion = fields[0]?.tag === Tag.NESTED_FIELD;
  return fields[hasVersion ? 5 : 4];
}

function attributeText(attribute: DerValue): string {
  const [type, value] = partsOf(attribute);
  const identifier = identifierOf(type);
  const keyword = keywords[identifier];
  const text = keyword === undefined || value === undefined ? undefined : textOf(value);
  return `${keyword ?? identifier}=${text === undefined ? `#${value?.whole.toString('hex')}` : escaped(text)}`;
}

/** Returns undefined for invalid text, because different bytes must not map to the same name. */
function textOf({ tag, content }: DerValue): string | undefined {
  const encoding = encodings[tag];
  if (encoding === undefined || (encoding === 'utf16le' && content.length % 2 === 1)) return undefined;
  const bytes = encoding === 'utf16le' ? Buffer.from(content).swap16() : content;
  const text = bytes.toString(encoding);
  return Buffer.from(text, encoding).equals(bytes) ? text : undefined;
}

function escaped(text: string): string {
  return text
    .replace(/[,=+<>#;"\\]/g, '\\$&')
    .replaceAll('\0', '\\00')
    .replace(/^[ \r]+|(?<![ \r])[ \r]+$/g, (blanks) => blanks.replace(/./gs, '\\$&'));
}
