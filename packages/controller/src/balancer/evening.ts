import { balanceLeaders, evenOut, relieveDisk, type Steps } from '@moldau/placement';
import type { Plan, PlannedPartition } from './plan.ts';
import type { Wait } from './wait-list.ts';

/** Replicas leave a disk that is this many points above `balancer.disk.max.percent`. */
const DISK_MARGIN_PERCENT = 5;
/** How many replicas one round takes from a full disk. More could not start anyway. */
const DISK_MOVES_MAX = 50;
/** A broker is even while its replicas differ from its share by at most this fraction, or by one. */
const TOLERANCE = 0.1;
/** How many leaderships one round shifts. */
const LEADER_CHANGES_MAX = 200;

/** Priority 3: moves replicas away from full disks. */
export function* relieveFullDisks(plan: Plan): Steps {
  const { conditions, placement, sizes, waits } = plan;
  if (!plan.allows('disk')) return;
  for (const [id, projectedBytes] of plan.projectedBytes) {
    const limitPercent = conditions.settings.diskMaxPercent + DISK_MARGIN_PERCENT;
    let excessBytes = projectedBytes - (sizes.brokers.get(id)!.totalBytes * limitPercent) / 100;
    if (excessBytes <= 0 || !conditions.isUp(id) || placement.load(id) === 0) continue;
    const { isPaused, absent } = conditions;
    if (isPaused) waits.add(undefined, { reason: 'disk', brokers: [id], cause: 'paused', awaited: absent });
    for (let moves = 0; !isPaused && excessBytes > 0 && moves < DISK_MOVES_MAX; moves++) {
      const moved = yield* relieveDisk(placement, id, excessBytes, (partition) => plan.isMovable(partition));
      if (moved === undefined) {
        waits.add(undefined, { reason: 'disk', brokers: [id], cause: 'no-space' });
        break;
      }
      plan.add(moved, 'disk');
      excessBytes -= moved.bytes ?? 0;
    }
  }
}

/**
 * Priorities 4 and 5: evens out the replicas, and once they no longer move, the preferred leaders. Returns the
 * partitions whose replicas it has reordered.
 */
export function* evenOutLoad(plan: Plan): Steps<PlannedPartition[]> {
  const isBusy = plan.planned.length > 0 || plan.moving.some(({ reason }) => reason !== 'replica-count');
  if (!plan.allows('replica-count') || isBusy) return [];
  const hold = unsettledBrokers(plan);
  const moved = yield* evenOutReplicas(plan);
  for (const partition of moved) {
    yield 2;
    if (hold === undefined) plan.add(partition, 'replica-count');
    else plan.waits.add(partition, { reason: 'replica-count', ...hold });
  }
  if (moved.length > 0 || plan.moving.length > 0 || plan.conditions.unsettled.length > 0) return [];

  yield* balanceLeaders(plan.partitions, (partition) => plan.isMovable(partition), LEADER_CHANGES_MAX);
  const reordered: PlannedPartition[] = [];
  for (const partition of plan.partitions) {
    yield 1;
    if (!plan.isMovable(partition) || partition.replicas[0] === partition.state.replicas[0]) continue;
    if (hold === undefined) reordered.push(partition);
    else plan.waits.add(partition, { reason: 'leader-count', ...hold });
  }
  return reordered;
}

function* evenOutReplicas(plan: Plan): Steps<PlannedPartition[]> {
  const { placement } = plan;
  const brokers = placement.eligibleBrokers();
  const share = brokers.reduce((sum, id) => sum + placement.load(id), 0) / brokers.length;
  const tolerance = Math.max(1, share * TOLERANCE);
  const moved = new Set<PlannedPartition>();
  yield* evenOut(placement, {
    mayMove: (partition) => plan.isMovable(partition) && !moved.has(partition),
    isWorthwhile: (from, to) => placement.load(from) > share + tolerance || placement.load(to) < share - tolerance,
    onMoved: (partition) => moved.add(partition),
  });
  return [...moved];
}

function unsettledBrokers({ conditions }: Plan): Omit<Wait, 'reason'> | undefined {
  const { unsettled: awaited, stableInMs: remainingMs } = conditions;
  if (awaited.length > 0)
    return { cause: 'unsettled', awaited, isBlocked: awaited.some((id) => conditions.isLost(id)) };
  return remainingMs > 0 ? { cause: 'delay', remainingMs } : undefined;
}
