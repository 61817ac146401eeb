// Plans and starts moves of replicas between the log directories of their brokers.
import { type Cluster, MoldauError, type ReplicaLogDir } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { Reassignment } from '@moldau/placement';
import { LogDirLayout, replicaKey } from './log-dir-layout.ts';
import { rejectProblems } from './validate-reassignments.ts';

const POLL_MS = 250;
/** Limits the wait for brokers to create the replicas of reassignments that have just begun. */
const CREATION_POLLS_MAX = 240;

/**
 * Returns those of the wanted moves that change something. Throws an HttpError if a broker would reject one, so that a
 * plan is never applied in part.
 */
export async function planLogDirMoves(
  cluster: Cluster,
  wanted: readonly ReplicaLogDir[],
  reassignments: readonly Reassignment[],
): Promise<ReplicaLogDir[]> {
  if (wanted.length === 0) return [];
  const layout = await LogDirLayout.read(cluster);
  const coming = new Set(reassignments.flatMap((each) => each.adding.map((broker) => replicaKey({ ...each, broker }))));
  rejectProblems(
    wanted.flatMap((move) => {
      const problem = layout.problemOf(move, coming.has(replicaKey(move)));
      return problem === undefined ? [] : `${partitionName(move)}: ${problem}`;
    }),
  );
  return wanted.filter((move) => !layout.isSettled(move));
}

/**
 * Starts the moves, and returns the error of each that did not start. A broker creates a reassigned replica a moment
 * after the reassignment has begun, so its move is repeated until then.
 */
export async function startLogDirMoves(
  cluster: Cluster,
  moves: readonly ReplicaLogDir[],
  pause: (ms: number) => Promise<unknown>,
): Promise<Map<ReplicaLogDir, MoldauError>> {
  const errors = new Map<ReplicaLogDir, MoldauError>();
  for (let [open, polls] = [moves, 0]; ; await pause(POLL_MS)) {
    for (const move of open) {
      errors.delete(move);
      await cluster.admin.alterReplicaLogDir(move).catch((error: unknown) => {
        if (!(error instanceof MoldauError)) throw error;
        errors.set(move, error);
      });
    }
    open = open.filter((move) => errors.get(move)?.error === 'REPLICA_NOT_AVAILABLE');
    if (open.length === 0 || ++polls > CREATION_POLLS_MAX) return errors;
  }
}
