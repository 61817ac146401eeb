import type { Cluster, ReplicasDescription } from '@moldau/client';
import type { Reassignment } from '@moldau/placement';
import type { ReassignmentRow } from '../shapes/index.ts';

/** Of one move: bytes its new replicas have and lack. Estimated from offsets, as if all records were of one size. */
export interface CopyProgress {
  readonly copied: number;
  readonly left: number;
}

type Moving = Pick<Reassignment, 'topic' | 'partition' | 'adding'>;

/** In the order asked; undefined where no leader answers. Partitions without one are not asked for: it would take long. */
export async function copyProgress(cluster: Cluster, moves: readonly Moving[]): Promise<(CopyProgress | undefined)[]> {
  const { topics } = await cluster.admin.metadata({ topics: [...new Set(moves.map(({ topic }) => topic))] });
  const led = new Set(
    topics.flatMap(({ name, partitions }) =>
      partitions.filter(({ leader }) => leader >= 0).map(({ partition }) => `${name}-${partition}`),
    ),
  );
  const places = moves.filter(({ topic, partition }) => led.has(`${topic}-${partition}`));
  const states = await cluster.admin.describeReplicas(places.map(({ topic, partition }) => ({ topic, partition })));
  const known = new Map(places.map((move, index) => [move, states[index]!]));
  return moves.map((move) => {
    const state = known.get(move);
    return state === undefined || state.error !== undefined ? undefined : progressOf(state, move.adding);
  });
}

/** As `--json` shows moves that have not begun. */
export async function plannedRows(cluster: Cluster, moves: readonly Reassignment[]): Promise<ReassignmentRow[]> {
  const progress = await copyProgress(cluster, moves);
  return moves.map(({ topic, partition, target, adding, removing }, index) => ({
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
