/**
 * Detects a value that was probably written for a shell or another file format, and returns a warning. `lostBackslash`
 * means that parsing the properties file dropped a backslash from the value.
 */
export function doubtAbout(value: string, lostBackslash = false): string | undefined {
  const text = value.trim();
  if (lostBackslash) return 'a single backslash is dropped; write / or \\\\';
  if (/^(["']).*\1$/s.test(text)) return 'the quotes are part of the value; write it without them';
  if (/\s#/.test(text)) return 'the # and what follows are part of the value; a comment needs a line of its own';
  return undefined;
}

/** Returns why the path of a new directory is probably a mistake, and how to use it anyway. */
export function doubtAboutDirectory(path: string, lostBackslash?: boolean): string | undefined {
  const doubt = doubtAbout(path, lostBackslash) ?? doubtAboutPath(path);
  return doubt === undefined ? undefined : `${doubt}. If you mean a directory of this name, create it first`;
}

function doubtAboutPath(path: string): string | undefined {
  if (/\p{Cc}/u.test(path)) return 'a backslash with a letter means a tab or a new line; write / or \\\\';
  if (path.includes('\\')) return 'a backslash does not separate directories here; write /';
  if (/^["']|["']$/.test(path)) return 'the quote is part of the path; remove it';
  if (/(^|\/)~(\/|$)/.test(path)) return 'only a shell expands ~; write the whole path';
  if (/\$\{?\w|%\w+%/.test(path)) return 'only a shell expands variables; write the whole path';
  return path.includes('\ufffd')
    ? 'it contains a character that could not be decoded; save the file as UTF-8'
    : undefined;
}
