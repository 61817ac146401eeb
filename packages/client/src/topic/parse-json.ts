import { isUtf8 } from 'node:buffer';

const BYTE_ORDER_MARK = 0xfeff;

/** Formats that are mistaken for JSON, by their first bytes in hexadecimal. */
const FORMATS: readonly (readonly [start: RegExp, cause: string])[] = [
  [/^(?:fffe|feff|(?:00[2-7].){2}|(?:[2-7].00){2})/, 'the text is in UTF-16; write it in UTF-8'],
  [
    /^00.{8}/,
    'the bytes begin with a zero, as the five-byte prefix of a schema registry does; use a codec of moldau/schemas, such as schemas.json()',
  ],
  [
    /^030[05].{32}/,
    "the bytes begin like the prefix of the AWS Glue schema registry; use a codec with that registry's deserializer",
  ],
  [/^1f8b/, 'the bytes are compressed with gzip; use a codec that decompresses them'],
  [/^28b52ffd/, 'the bytes are compressed with zstd; use a codec that decompresses them'],
  [/^4f626a01/, 'the bytes are an Avro file, not JSON; use a codec for Avro'],
  [/^aced0005/, 'the bytes are a serialized Java object, not JSON; let the producer use a JSON serializer'],
];
const START_BYTES = 18;

/** Returns the value and its text, without a byte order mark. An error never quotes the text, as that of `JSON.parse` does. */
export function parseJson(content: Buffer): { readonly source: string; readonly parsed: unknown } {
  if (!isUtf8(content)) throw new TypeError(otherFormat(content) ?? 'the bytes are not valid UTF-8');
  const text = content.toString();
  const source = text.charCodeAt(0) === BYTE_ORDER_MARK ? text.slice(1) : text;
  try {
    return { source, parsed: JSON.parse(source) };
  } catch {
    if (source.trim() !== '') throw new SyntaxError(otherFormat(content) ?? 'the text is not valid JSON');
    const what = content.length === 0 ? 'it has no bytes' : 'it has only white space';
    throw new SyntaxError(
      `${what}, so it is empty and not JSON; to send nothing, a producer writes null, which nullable() allows`,
    );
  }
}

function otherFormat(content: Buffer): string | undefined {
  const hex = content.toString('hex', 0, START_BYTES);
  return FORMATS.find(([start]) => start.test(hex))?.[1];
}
