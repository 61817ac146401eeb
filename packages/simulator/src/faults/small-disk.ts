import { unmetGoal } from '../checks/goals-at-rest.ts';
import { FittingMoves } from '../checks/image/fitting-moves.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { FAULTS_END } from '../run/party.ts';

export interface SmallDiskOptions {
  readonly node: number;
  /** The space below the balancer's limit that other programs leave. It is negative if they use more than the limit. */
  readonly roomBytes: number;
}

const DISK_BYTES = 200e6;
/** The default of `balancer.disk.max.percent` leaves enough space for all that is written without a move. */
const LIMIT_BYTES = DISK_BYTES * 0.8;
const SAMPLE_MS = 1000;
/** After the faults, the operator enlarges the disk once a repair or a goal has been unfinished for this long. */
const REPAIR_TIMEOUT_MS = 20_000;

/** Gives one node a disk that other programs have filled to about the balancer's limit, and checks the moves to it. */
export function limitDisk(world: ClusterWorld, { node, roomBytes }: SmallDiskOptions): void {
  const { scheduler, members, monitor } = world;
  const member = members[node - 1]!;
  const { disk } = member.machine;
  disk.resize(DISK_BYTES);
  disk.foreignBytes = LIMIT_BYTES - roomBytes;
  const check = new FittingMoves(world, member, LIMIT_BYTES);
  const stopChecking = monitor.onDelta((delta) => check.changed(delta));
  let settledAt = FAULTS_END;
  const sample = () => {
    check.sample();
    if (scheduler.now > settledAt && !(world.waitsFor ?? unmetGoal(members, world.image))) settledAt = scheduler.now;
    if (scheduler.now < settledAt + REPAIR_TIMEOUT_MS)
      return void scheduler.after(SAMPLE_MS, scheduler.world, 'measure a disk', sample);
    stopChecking();
    disk.resize(Number.POSITIVE_INFINITY);
    disk.foreignBytes = 0;
    world.observed('disk enlarged');
  };
  sample();
}
