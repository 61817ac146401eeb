import type { ReplicaLog } from '../replica-log.ts';

/** The backlog that a coordinator's partition may always have, as a fraction of the memory pool `writes`. */
const GUARANTEED = 1 / 512;

/**
 * Whether a coordinator may append. It never waits for producers, which leave a part of the pool to it. If it has used
 * that up too, as on a disk that hangs, its clients get a retriable error.
 */
export function admitsCoordinator({ backlog }: ReplicaLog): boolean {
  if (backlog === undefined) return true;
  const share = backlog.directory.writes;
  if (backlog.bytes <= GUARANTEED * share.limitBytes || share.room(1) > 0) return true;
  share.countWait();
  return false;
}
