import { MoldauError } from '@moldau/core';
import { CLUSTER_NAME } from './authorization/index.ts';

export type NeededPermission =
  | readonly [operation: 'Read' | 'Write' | 'Delete', type: 'topic' | 'group', name: string]
  | readonly [operation: 'Describe', type: 'cluster'];

/** The SDK's `Admin` has this method. */
interface AccessChecker {
  isAllowed(request: { operation: string; resourceType: string; resourceName: string }): Promise<boolean>;
}

/** Each permission is in words, such as `Read on topic 'orders'`. */
export interface PermissionCheck {
  readonly denied: readonly string[];
  /** A broker of version 0.1.0 cannot check permissions in advance. */
  readonly unchecked: readonly string[];
}

/** Checks the permissions that an operation needs, so that it does not stop halfway. */
export async function checkOwnPermissions(
  admin: AccessChecker,
  needed: readonly NeededPermission[],
): Promise<PermissionCheck> {
  const result: { denied: string[]; unchecked: string[] } = { denied: [], unchecked: [] };
  for (const [operation, resourceType, resourceName = CLUSTER_NAME] of needed) {
    const words = `${operation} on ${resourceType === 'cluster' ? 'the cluster' : `${resourceType} '${resourceName}'`}`;
    try {
      if (!(await admin.isAllowed({ operation: operation.toLowerCase(), resourceType, resourceName })))
        result.denied.push(words);
    } catch (error) {
      if (!(error instanceof MoldauError) || error.error !== 'UNSUPPORTED_VERSION') throw error;
      result.unchecked.push(words);
    }
  }
  return result;
}

/** Returns a warning if there are unchecked permissions. `risk` says what happens if the user lacks one. */
export function uncheckedWarnings(unchecked: readonly string[], risk: string): string[] {
  if (unchecked.length === 0) return [];
  return [`the broker is too old to check whether you have ${unchecked.join(', ')}; if you do not, ${risk}`];
}
