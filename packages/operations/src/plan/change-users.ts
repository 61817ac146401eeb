import { type Admin, MoldauError } from '@moldau/client';
import { mapConcurrently } from '@moldau/core';
import { HttpError } from '../http-error.ts';

const CHANGES_AT_ONCE = 16;

/**
 * Removes a user from its `roles`, so that a later user with the same name does not inherit them, and then removes its
 * credentials. In this order, a removal that was interrupted can be repeated. A user with roles needs no credentials,
 * because it may authenticate with a certificate or a token.
 */
export async function removeUserWithRoles(admin: Admin, name: string, roles: readonly string[]): Promise<void> {
  await admin.alterRoles(name, { remove: roles });
  await admin.removeUser(name).catch((error) => {
    if (roles.length === 0 || !(error instanceof MoldauError) || error.error !== 'RESOURCE_NOT_FOUND') throw error;
  });
}

/**
 * Changes a role's members from `current` to `wanted`, removals first. It sends only the differences, so that it undoes
 * no concurrent change of another role or member.
 */
export async function changeMembers(
  admin: Admin,
  role: string,
  current: ReadonlySet<string>,
  wanted: ReadonlySet<string>,
): Promise<void> {
  const [leaving, joining] = [[...current.difference(wanted)], [...wanted.difference(current)]];
  await mapConcurrently(leaving, CHANGES_AT_ONCE, (user) => admin.alterRoles(user, { remove: [role] }));
  await mapConcurrently(joining, CHANGES_AT_ONCE, (user) => admin.alterRoles(user, { add: [role] }));
}

/**
 * Throws if `name` is all of `super.users`. Without it, possibly no user could administer the cluster
 * or create the user again.
 */
export function checkIsNotOnlySuperUser(name: string, superUsers: string): void {
  const principals = new Set(superUsers.split(';').flatMap((principal) => principal.trim() || []));
  if (principals.size === 1 && principals.has(`User:${name}`))
    throw new HttpError(
      409,
      'POLICY_VIOLATION',
      `cannot remove ${name}`,
      'it is the only super user',
      'replace its password instead, or first add another user to super.users',
    );
}
