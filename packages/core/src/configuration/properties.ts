export interface Property {
  readonly value: string;
  /** Whether the value had a backslash that escapes nothing, as in `C:\data`. Java drops such a backslash. */
  readonly lostBackslash: boolean;
  /** The number of the line on which the value ends, from 1. */
  readonly lastLine: number;
  /** Whether the last line ends with a backslash followed by white space, which does not continue the line. */
  readonly hasSpaceAfterBackslash: boolean;
}

/**
 * Parses a Java `.properties` file. `#` and `!` start comments, and a trailing backslash continues a line. A name ends
 * at the first unescaped `=`, `:` or space. If a name occurs twice, the last value wins.
 */
export function parseProperties(text: string): Map<string, Property> {
  const properties = new Map<string, Property>();
  for (const [line, lastLine] of logicalLines(text)) {
    const end = /(?<!\\)(?:\\\\)*(?=[=:\s])/.exec(line);
    const nameEnd = end === null ? line.length : end.index + end[0].length;
    const value = line.slice(nameEnd).replace(/^\s*[=:]?\s*/, '');
    const lostBackslash = /\\(?![tnrf\s:=#!]|[uU][0-9a-fA-F]{4})./.test(value.replaceAll('\\\\', ''));
    const hasSpaceAfterBackslash = line !== line.trimEnd() && line.trimEnd().endsWith('\\');
    properties.set(withoutEscapes(line.slice(0, nameEnd)), {
      value: withoutEscapes(value),
      lostBackslash,
      lastLine,
      hasSpaceAfterBackslash,
    });
  }
  return properties;
}

/** Skips comments and blank lines, and joins continued lines. */
function* logicalLines(text: string): Generator<[line: string, lastLine: number]> {
  let joined = '';
  const lines = text.split(/\r\n|\r|\n/);
  for (const [index, line] of lines.entries()) {
    const part = line.trimStart();
    if (joined === '' && /^([#!]|$)/.test(part)) continue;
    const slashes = /\\*$/.exec(part)?.[0].length ?? 0;
    if (slashes % 2 === 1) {
      joined += part.slice(0, -1);
      continue;
    }
    yield [joined + part, index + 1];
    joined = '';
  }
  if (joined !== '') yield [joined, lines.length];
}

const escapes: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

function withoutEscapes(text: string): string {
  return text.replace(/\\(?:u([0-9a-f]{4})|(.))/gis, (_, code: string | undefined, letter: string) =>
    code === undefined ? (escapes[letter] ?? letter) : String.fromCharCode(Number.parseInt(code, 16)),
  );
}
