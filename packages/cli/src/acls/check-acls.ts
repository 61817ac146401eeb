import { aclProblem, aclWarnings } from '@moldau/operations';
import type { Acl } from '@moldau/security';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';

/** Before ACLs are added. Throws a CommandFailure for one that can match nothing, and warns of those that probably will not. */
export function checkNewAcls(acls: readonly Acl[]): void {
  const problem = acls.map(aclProblem).find(Boolean);
  if (problem !== undefined) throw new CommandFailure('usage', problem);
  for (const doubt of aclWarnings(acls)) printNotice(`warning: ${doubt}`);
}
