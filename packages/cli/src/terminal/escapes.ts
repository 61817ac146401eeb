const letters: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', 0: '\0', '\\': '\\' };

/** Returns the character that `t` or `x1f` stands for after a backslash, or undefined for an unknown escape. */
export function escapedCharacter(code: string): string | undefined {
  return /^x./i.test(code) ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : letters[code];
}

/** Expands escapes such as `\t`, which shells pass through unchanged. */
export function withoutEscapes(text: string): string {
  return text.replace(/\\(x[0-7][\da-f]|.)/gis, (typed, code: string) => escapedCharacter(code) ?? typed);
}
