import type { Cluster, ReplicasDescription } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { Reassignment } from '@moldau/placement';
import type { ReassignmentRow } from '../shapes/index.ts';

/**
 * The bytes that a reassignment's new replicas have copied and still lack. Estimated from offsets, assuming records of
 * equal size.
 */
export interface CopyProgress {
  readonly copied: number;
  readonly left: number;
}

type Moving = Pick<Reassignment, 'topic' | 'partition' | 'adding'>;

/**
 * Returns the progress of each reassignment in order, or undefined if its leader does not respond. Leaderless
 * partitions are skipped, because their requests would only time out.
 */
export async function copyProgress(
  cluster: Cluster,
  reassignments: readonly Moving[],
): Promise<(CopyProgress | undefined)[]> {
  const { topics } = await cluster.admin.metadata({ topics: [...new Set(reassignments.map(({ topic }) => topic))] });
  const led = new Set(
    topics.flatMap(({ name, partitions }) =>
      partitions.filter(({ leader }) => leader >= 0).map(({ partition }) => `${name}-${partition}`),
    ),
  );
  const places = reassignments.filter((each) => led.has(partitionName(each)));
  const states = await cluster.admin.describeReplicas(places.map(({ topic, partition }) => ({ topic, partition })));
  const known = new Map(places.map((reassignment, index) => [reassignment, states[index]!]));
  return reassignments.map((reassignment) => {
    const state = known.get(reassignment);
    return state === undefined || state.error !== undefined ? undefined : progressOf(state, reassignment.adding);
  });
}

/** Returns the `--json` rows for reassignments that have not started. */
export async function plannedRows(
  cluster: Cluster,
  reassignments: readonly Reassignment[],
): Promise<ReassignmentRow[]> {
  const progress = await copyProgress(cluster, reassignments);
  return reassignments.map(({ topic, partition, target, adding, removing }, index) => ({
    topic,
    partition,
    replicas: [...target, ...removing],
    adding,
    removing,
    bytesLeft: progress[index]?.left ?? null,
    rate: 0,
  }));
}

export function progressOf(
  { logStartOffset, logEndOffset, bytes, replicas }: Omit<ReplicasDescription, 'error'>,
  adding: readonly number[],
): CopyProgress {
  const records = logEndOffset - logStartOffset;
  const shares = adding.map((id) => {
    const end = replicas.find((replica) => replica.id === id)?.logEndOffset ?? logStartOffset;
    return records <= 0 ? 1 : Math.min(Math.max(end - logStartOffset, 0) / records, 1);
  });
  const copied = shares.reduce((sum, share) => sum + Math.round(share * bytes), 0);
  return { copied, left: adding.length * bytes - copied };
}
