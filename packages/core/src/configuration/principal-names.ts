// Principals are compared as text, so one that is mistyped matches no client.

const INVISIBLE = /[\p{Cc}\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff]/u;
const NEXT_PRINCIPAL = /[,;\s](?:User|Role|Group):/i;

/** Whether the text is several principals, as `User:ana,User:bo`. */
export function isPrincipalList(text: string): boolean {
  return NEXT_PRINCIPAL.test(text.trim());
}

/** Returns why this principal cannot match any client, or undefined. */
export function principalProblem(principal: string): string | undefined {
  if (isPrincipalList(principal)) return 'it is a list, and would be read as one name';
  const [, type, name = ''] = /^([^:]*):(.*)$/s.exec(principal) ?? [];
  const stray = strayCharacters(principal) ?? strayCharacters(name);
  if (stray !== undefined) return stray;
  if (name === '' || (type !== 'User' && type !== 'Role')) return 'a principal is User:NAME or Role:NAME';
  if (/^(?:User|Role):/.test(name)) return 'it has two type prefixes, such as User:User:';
  return hasWildcard(name) && principal !== 'User:*' ? 'a * is not a wildcard in a name; only User:* is' : undefined;
}

/** Detects characters that a shell loop over a CRLF file, or a careless paste, leaves in a name. */
export function strayCharacters(name: string): string | undefined {
  if (INVISIBLE.test(name)) return 'it contains a control character or an invisible one';
  return name === name.trim() ? undefined : 'the name begins or ends with white space';
}

/**
 * Whether the name has a `*` that is meant as a wildcard. One in a distinguished name, as in `CN=*.example.com`, is
 * not.
 */
export function hasWildcard(name: string): boolean {
  return name.includes('*') && !name.includes('=');
}
