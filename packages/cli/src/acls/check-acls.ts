import { aclProblem, aclWarnings } from '@moldau/operations';
import type { Acl } from '@moldau/security';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';

/** Throws a CommandFailure for a new ACL that can match nothing, and warns of ACLs that probably match nothing. */
export function checkNewAcls(acls: readonly Acl[]): void {
  const problem = acls.map(aclProblem).find(Boolean);
  if (problem !== undefined) throw new CommandFailure('usage', problem);
  for (const doubt of aclWarnings(acls)) printNotice(`warning: ${doubt}`);
}
