import type { Cluster } from '@moldau/client';
import { consequencesOf, type PlannedChange } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';
import { applicationLookup } from './application-lookup.ts';

interface CheckOptions {
  /** Turns a rejection into a warning. */
  readonly onlyWarns?: boolean;
  /** The last line of a rejection. */
  readonly hint?: string;
}

/** Warns of what a change does to applications. Throws a CommandFailure if the change is rejected for that. */
export async function checkOwners(
  cluster: Cluster,
  change: PlannedChange,
  { onlyWarns = false, hint }: CheckOptions = {},
): Promise<void> {
  const consequences = await consequencesOf(applicationLookup(cluster), change);
  const rejections = consequences.flatMap(({ message, isRejected }) => (isRejected && !onlyWarns ? message : []));
  if (rejections.length > 0) throw new CommandFailure('rejected', rejections.concat(hint ?? []));
  for (const { message } of consequences) printNotice(`warning: ${message}`);
}
