/** The prefix of a role's principal. */
export const ROLE = 'Role:';

/** The roles of each principal, from the pairs of `role.members`: `ops:alice` gives `User:alice` the role `Role:ops`. */
export function rolesByPrincipal(members: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const roles = new Map<string, string[]>();
  for (const member of members) {
    const colon = member.indexOf(':');
    if (colon < 1) continue;
    const principal = `User:${member.slice(colon + 1).trim()}`;
    roles.set(principal, [...(roles.get(principal) ?? []), ROLE + member.slice(0, colon).trim()]);
  }
  return roles;
}
