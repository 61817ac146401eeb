// Detects unexpanded placeholders in credentials, because they would be easily guessed passwords.
import { Secret } from '../secret.ts';

/**
 * An unexpanded shell variable. A real password may have this form too, such as `$UPER_SECRET`, so messages never quote
 * a match.
 */
const SHELL_VARIABLE = /\$[A-Z][A-Z\d]*(?:_[A-Z\d]+)+/;
const shellVariable = new RegExp(`^${SHELL_VARIABLE.source}$`);
/** The placeholder syntaxes of shells, Java, Kafka's config providers, Kubernetes and template engines. */
const NAMED = [
  /\$\{(?:env:)?[A-Za-z_][\w.-]*\}/,
  /\$\{(?:file|dir|directory):[\w./-]+:\w[\w.-]*\}/,
  /\$\([A-Z_][A-Z\d_]*\)/,
  SHELL_VARIABLE,
  /\{\{ ?[A-Za-z_.][\w.]* ?\}\}/,
]
  .map(({ source }) => source)
  .join('|');
const wholeValue = new RegExp(`^(?:${NAMED})$`);
/** Matches a placeholder that is the whole value of a JAAS option, or the whole password of a URL. */
const wholeField = new RegExp(`=\\s*(?:"(${NAMED})"|'(${NAMED})'|(${NAMED})[;\\s])|//[^:/@]*:(${NAMED})@`);
const UNNAMED = `a \${…} placeholder`;

/**
 * Describes the placeholder in a credential that a node accepts, or returns undefined. The description quotes the placeholder only
 * where it is the whole value, because otherwise it may be part of a real password.
 */
export function placeholderIn(value: string): string | undefined {
  if (shellVariable.test(value.trim())) return 'a placeholder of the form $SOME_NAME';
  if (wholeValue.test(value.trim())) return `the placeholder ${value.trim()}`;
  const start = value.indexOf('${');
  return start >= 0 && value.includes('}', start) ? UNNAMED : undefined;
}

/** Like `placeholderIn`, for a text that contains several credentials. */
export function placeholderInText(text: string): string | undefined {
  const found = wholeField.exec(text)?.slice(1).find(Boolean);
  return placeholderIn(found ?? text);
}

/**
 * Like `placeholderIn`, for a new password. One that merely contains `${…}` is allowed, because it may be generated.
 */
export function placeholderInNewPassword(password: string): string | undefined {
  const text = password.trim();
  const isMeant = wholeValue.test(text) || /^\$\{.*\}$|\$\{(?:env|file|dir|directory):/s.test(text);
  return isMeant ? placeholderIn(text) : undefined;
}

/**
 * Like `placeholderInNewPassword`, for a client credential or a keystore password. It also allows `$SOME_NAME`: that
 * may be the real password, and if it is not, the attempt merely fails.
 */
export function placeholderInClientValue(value: string | Secret | null | undefined): string | undefined {
  const text = (value instanceof Secret ? value.reveal() : (value ?? '')).trim();
  return shellVariable.test(text) ? undefined : placeholderInNewPassword(text);
}

/** Also the notations of Windows, of build tools, of scripts and of manuals. Two hexadecimal digits between `%` are an encoded byte. */
const IN_NAME =
  /\$\{[^}]*\}?|\$\([^)]*\)|\$[A-Za-z_]\w*|\{\{.*?\}\}|[#%]?\{[\w.-]+\}|%[A-Za-z_]\w{2,}%|<[\w .-]+>|<%.*?%>|%\(\w+\)s|@[A-Z][A-Z_]+@|__[A-Z][A-Z_]+__/;

/** Returns the first placeholder in a value that is not secret, such as a URL or the name of a key. */
export function placeholderInName(text: string): string | undefined {
  return IN_NAME.exec(text)?.[0];
}
