import type { StoppedPart } from '@moldau/core';
import type { Finding } from '../shapes/index.ts';
import { formatDuration } from '../text/duration.ts';

/** Returns one finding for each kind of part that is stopped on a node. `parts` has the oldest first. */
export function stoppedPartFindings(nodeId: number, parts: readonly StoppedPart[]): Finding[] {
  return Array.from(
    Map.groupBy(parts, ({ part }) => part),
    ([part, [first, ...others]]): Finding => {
      const { subject, reason, stoppedForMs } = first!;
      const subjects = `${subject && ` of ${subject}`}${others.length > 0 ? ` (and ${others.length} more)` : ''}`;
      return {
        severity: 'bad',
        finding: 'part-stopped',
        what: `on node ${nodeId}, the ${part}${subjects} has been stopped for ${formatDuration(stoppedForMs)}`,
        why: reason,
        do: 'the node resumes it when the cause is gone; see "Stopped part" in the runbook',
        command: null,
        link: `#/brokers/${nodeId}`,
      };
    },
  );
}
