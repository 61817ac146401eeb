import { subjectDoubt } from './distinguished-names.ts';
import { isPrincipalList, principalProblem } from './principal-names.ts';

/** The settings that name principals. */
export const PRINCIPAL_SETTINGS: readonly string[] = ['super.users', 'peer.principals', 'role.members'];

export interface PrincipalRemark {
  readonly text: string;
  /** A wrong separator locks out every user of the list, so a node does not start with it. */
  readonly isFatal?: true;
  /** The entry matches no client. Otherwise it is only doubtful. */
  readonly isCertain: boolean;
}

/** What is wrong or doubtful about the principals in the value of a setting. Empty for other settings. */
export function principalRemarks(setting: string, value: string): PrincipalRemark[] {
  if (!PRINCIPAL_SETTINGS.includes(setting)) return [];
  const isRoles = setting === 'role.members';
  return value.split(isRoles ? ',' : ';').flatMap((part) => {
    const entry = part.trim();
    if (entry === '') return [];
    const principal = isRoles ? `User:${entry.slice(entry.indexOf(':') + 1).trim()}` : entry;
    const quoted = JSON.stringify(entry);
    if (!isRoles && isPrincipalList(entry))
      return {
        text: `${quoted} would be one user; separate users with a semicolon, as User:admin;User:bob`,
        isFatal: true,
        isCertain: true,
      };
    if (isRoles && /[;\s][^\s:;]+:/.test(principal))
      return { text: `${quoted} is one member; separate members with a comma, as ops:alice,ops:bob`, isCertain: true };
    const problem = principal === 'User:*' ? 'a * is no wildcard here' : principalProblem(principal);
    if (problem !== undefined) return { text: `${quoted} matches no client: ${problem}`, isCertain: true };
    const doubt = userNameDoubt(principal.slice('User:'.length));
    return doubt === undefined ? [] : { text: `${quoted} may match no client: ${doubt}`, isCertain: false };
  });
}

/** Why a user name that is possible is probably not the one that is meant, or undefined. */
export function userNameDoubt(name: string): string | undefined {
  if (/^["'\u201c\u2018].*["'\u201d\u2019]$/.test(name)) return 'the quotes are part of the name';
  if (/[,;]/.test(name) && !name.includes('=')) return 'it is one name, not a list';
  return subjectDoubt(name);
}
