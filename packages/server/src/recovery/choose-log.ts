import type { messages } from '@moldau/rpc';

type Position = messages.peer.MetadataPosition;

export interface LogCandidate {
  readonly nodeId: number;
  readonly isController: boolean;
  readonly position: Position;
}

/**
 * Chooses the newest metadata log among those that contain the highest position that any survivor knows as committed
 * (R31). The newest log alone may be the branch of a deposed leader, which lacks records that others have applied.
 */
export function chooseLog<Candidate extends LogCandidate>(survivors: readonly Candidate[]): Candidate {
  const { position: furthest } = survivors.reduce((best, next) =>
    next.position.committedOffset > best.position.committedOffset ? next : best,
  );
  const eligible = survivors.filter(({ position }) => containsCommitted(position, furthest));
  return eligible.toSorted(newestFirst)[0]!;
}

/** Whether `log` has every record that `other` knows as committed. */
function containsCommitted(log: Position, other: Position): boolean {
  const { committedOffset } = other;
  if (log.committedOffset >= committedOffset) return true;
  // Two logs that have a record of the same epoch at the same offset are equal up to there.
  return log.endOffset >= committedOffset && epochBefore(log, committedOffset) === epochBefore(other, committedOffset);
}

function epochBefore({ epochs }: Position, offset: number): number | undefined {
  return epochs.find(({ endOffset }) => endOffset >= offset)?.epoch;
}

/** Among equal logs it prefers a controller, and then the lowest id, so that all operators choose the same node. */
function newestFirst(one: LogCandidate, other: LogCandidate): number {
  return (
    other.position.lastEpoch - one.position.lastEpoch ||
    other.position.endOffset - one.position.endOffset ||
    Number(other.isController) - Number(one.isController) ||
    one.nodeId - other.nodeId
  );
}
