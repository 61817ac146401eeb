import type { Acl } from '@moldau/security';
import { printJson, printTable } from '../terminal/print.ts';
import { printable } from '../terminal/printable.ts';

/** For people a table, and nothing where there are none. */
export function printAcls(acls: readonly Acl[], { json }: { readonly json: boolean }): void {
  if (json) return printJson({ acls });
  if (acls.length === 0) return;
  const rows = acls.map(({ resourceType, resourceName, pattern, principal, permission, operation, host }) =>
    [resourceType, resourceName, pattern, principal, permission, operation, host].map(printable),
  );
  printTable([['resource', 'name', 'pattern', 'principal', 'permission', 'operation', 'host'], ...rows]);
}

/** The options that name exactly this entry, for a shell. */
export function aclAsOptions(acl: Acl): string {
  const resource = acl.resourceType === 'cluster' ? ['--cluster'] : [`--${acl.resourceType}`, acl.resourceName];
  return [
    ...[`--${acl.permission}`, acl.principal, '--operation', acl.operation, ...resource],
    ...(acl.pattern === 'prefixed' ? ['--prefixed'] : []),
    ...(acl.host === '*' ? [] : ['--host', acl.host]),
  ]
    .map((word) => (/^[\w:=,./@-]+$/.test(word) ? word : `'${printable(word).replaceAll("'", "'\\''")}'`))
    .join(' ');
}
