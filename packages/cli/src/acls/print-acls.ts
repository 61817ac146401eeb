import type { Acl } from '@moldau/security';
import { printJson, printTable } from '../terminal/print.ts';

/** Prints JSON or a table. An empty table is omitted. */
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
