import type { Acl } from '@moldau/security';
import { printJson, printTable } from '../terminal/print.ts';

/** For people a table, and nothing where there are none. */
export function printAcls(acls: readonly Acl[], { json }: { readonly json: boolean }): void {
  if (json) return printJson({ acls });
  if (acls.length === 0) return;
  const rows = acls.map(({ resourceType, resourceName, pattern, principal, permission, operation, host }) => [
    resourceType,
    resourceName,
    pattern,
    principal,
    permission,
    operation,
    host,
  ]);
  printTable([['resource', 'name', 'pattern', 'principal', 'permission', 'operation', 'host'], ...rows]);
}
