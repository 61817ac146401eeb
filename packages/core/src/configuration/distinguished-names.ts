// The principal of a certificate is its subject as Java writes it (RFC 2253). keytool and OpenSSL print other forms.

type Attribute = readonly [type: string, value: string];

const EMAIL = '1.2.840.113549.1.9.1';
const ALIASES: Readonly<Record<string, string>> = { S: 'ST', E: EMAIL, EMAIL, EMAILADDRESS: EMAIL };
const IA5_STRING = 0x16;
const SUBJECT_CHARACTERS_MAX = 1024;

/** Returns why the client with this subject probably has a different user name, or undefined. */
export function subjectDoubt(name: string): string | undefined {
  const attributes = attributesOf(name);
  if (attributes === undefined) return undefined;
  const written = (all: readonly Attribute[]) => all.map(([type, value]) => `${type}=${value}`).join(',');
  const isReversed = attributes.length > 1 && /^(?:C|DC|O|OU)$/.test(attributes[0]![0]) && hasNameLater(attributes);
  if (isReversed)
    return `a certificate's user name has the attributes in the reverse of OpenSSL's order, so it is probably ${written(attributes.toReversed())}; openssl x509 -noout -subject -nameopt RFC2253 prints the order`;
  return written(attributes) === name ? undefined : `the user name of this certificate is ${written(attributes)}`;
}

/** Returns a key that is equal for all spellings and orders of a subject, or undefined if the name is not a subject. */
export function subjectKey(name: string): string | undefined {
  return attributesOf(name)
    ?.map(([type, value]) => `${type}=${value}`.toLowerCase())
    .sort()
    .join();
}

function hasNameLater(attributes: readonly Attribute[]): boolean {
  return attributes.some(([type]) => type === 'CN' || type === 'UID');
}

function attributesOf(name: string): Attribute[] | undefined {
  if (name.length > SUBJECT_CHARACTERS_MAX) return undefined;
  const text = name.replace(/^(?:subject ?[=:]|Owner:) */i, '');
  const parts = text.startsWith('/') ? text.slice(1).split('/') : (text.match(/(?:\\.|"[^"]*"|[^,])+/g) ?? []);
  const attributes = parts.map(attributeOf).filter((attribute) => attribute !== undefined);
  const isSubject = attributes.length === parts.length && attributes.some(([type]) => /^(?:CN|OU?|UID|DC)$/.test(type));
  return isSubject ? attributes : undefined;
}

function attributeOf(part: string): Attribute | undefined {
  const [, typed, text = ''] = /^ *([A-Za-z]+|[\d.]+) *= *(.*)$/.exec(part) ?? [];
  if (typed === undefined) return undefined;
  const type = ALIASES[typed.toUpperCase()] ?? typed.toUpperCase();
  const bare = text.endsWith('\\ ') ? text : text.trimEnd();
  const value = /^".*"$/.test(bare) ? bare.slice(1, -1).replace(/[,=+<>#;]/g, '\\$&') : bare;
  if (type !== EMAIL || value.startsWith('#')) return [type, value];
  // Java has no keyword for an email address, and writes its DER encoding.
  return [type, `#${Buffer.concat([Buffer.of(IA5_STRING, value.length), Buffer.from(value)]).toString('hex')}`];
}
