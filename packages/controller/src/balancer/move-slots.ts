import { MiB, NO_LEADER, type NodeId } from '@moldau/core';
import type { RunningMove, Steps } from '@moldau/placement';
import { isReassigning, startedReassignment, targetReplicas } from '../partitions/reassignment.ts';
import { possibleLeaders } from './healing.ts';
import type { Plan, PlannedPartition } from './plan.ts';

/** This many partitions below `SMALL_BYTES` move without a slot (O8). */
const SMALL_MOVES_MAX = 50;
const SMALL_BYTES = MiB;

const urgentReasons: readonly string[] = ['decommission', 'lost'];
/** Moves for these reasons give up their slots to urgent ones. */
const yieldingReasons: readonly string[] = ['rack', 'disk', 'replica-count'];

export interface Schedule {
  /** The partitions whose reassignment starts, changes or is canceled now. */
  readonly changed: PlannedPartition[];
  /** The moves that copy once these changes are made. */
  readonly moves: RunningMove[];
  bytesLeft: number;
}

/** Counts the copies that each broker sends and receives. */
class MoveSlots {
  readonly #plan: Plan;
  readonly #sending = new Map<number, number>();
  readonly #receiving = new Map<number, number>();
  #small = 0;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  /** The brokers that have no slot for these copies. A move that needs more slots than a broker has runs alone. */
  busyBrokers(partition: PlannedPartition, targets: readonly number[]): { source?: number; targets: number[] } {
    const full = targets.filter((id) => !this.#plan.guards.hasSpaceNow(id, partition.bytes));
    if (this.#isSmall(partition) || targets.length === 0) return { targets: full };
    const limit = this.#plan.conditions.settings.movesPerBroker;
    const source = partition.state.leader;
    const sending = this.#sending.get(source) ?? 0;
    return {
      ...(sending > 0 && sending + targets.length > limit && { source }),
      targets: targets.filter((id) => full.includes(id) || (this.#receiving.get(id) ?? 0) >= limit),
    };
  }

  take(partition: PlannedPartition, targets: readonly number[]): void {
    if (targets.length === 0) return;
    if (this.#isSmall(partition)) {
      this.#small++;
      return;
    }
    const { leader } = partition.state;
    this.#sending.set(leader, (this.#sending.get(leader) ?? 0) + targets.length);
    for (const id of targets) this.#receiving.set(id, (this.#receiving.get(id) ?? 0) + 1);
  }

  #isSmall({ bytes }: PlannedPartition): boolean {
    return bytes !== undefined && bytes < SMALL_BYTES && this.#small < SMALL_MOVES_MAX;
  }
}

/** Decides which of the planned moves start now. */
export function* scheduleMoves(plan: Plan): Steps<Schedule> {
  const slots = new MoveSlots(plan);
  const schedule: Schedule = { changed: [], moves: [], bytesLeft: 0 };
  for (const partition of plan.moving) {
    yield 5;
    const continued = copiesOf(plan, partition).filter((id) => partition.state.adding.includes(id));
    slots.take(partition, continued);
  }
  const [started, queued] = [new Set<PlannedPartition>(), new Set<PlannedPartition>()];
  const contested = { sources: new Set<number>(), targets: new Set<number>() };
  for (const partition of stalledLast(plan)) {
    yield 10;
    const reason = partition.reason as RunningMove['reason'];
    const hold = plan.guards.holdOf(partition.state, copiesOf(plan, partition));
    if (hold !== undefined) {
      queued.add(partition);
      plan.waits.add(partition, { reason, brokers: leavingBrokers(plan, partition), ...hold });
      continue;
    }
    const fresh = copiesOf(plan, partition).filter((id) => !partition.state.adding.includes(id));
    const { source, targets } = slots.busyBrokers(partition, fresh);
    const mustYield = yieldingReasons.includes(reason) && contested.sources.size + contested.targets.size > 0;
    if (source === undefined && targets.length === 0 && !mustYield) {
      slots.take(partition, fresh);
      for (const id of fresh) plan.guards.expectBytes(id, partition.bytes);
      started.add(partition);
      continue;
    }
    queued.add(partition);
    plan.waits.add(partition, { reason, cause: 'slot' });
    schedule.bytesLeft += (partition.bytes ?? 0) * fresh.length;
    if (!urgentReasons.includes(reason)) continue;
    if (source !== undefined) contested.sources.add(source);
    for (const id of targets) contested.targets.add(id);
  }
  for (const partition of new Set([...plan.moving, ...started])) {
    yield 10;
    const { state } = partition;
    if (queued.has(partition)) keepTarget(plan, partition);
    const isInTheWay = (id: NodeId) => contested.sources.has(state.leader) || contested.targets.has(id);
    if (yieldingReasons.includes(partition.reason) && copiesOf(plan, partition).some(isInTheWay))
      cancel(plan, partition);
    if (String(partition.replicas) !== String(targetReplicas(state))) schedule.changed.push(partition);
    describeMove(plan, partition, schedule);
  }
  return schedule;
}

/** The planned replicas that are being copied. One that is in sync or down holds no slot (O8). */
function copiesOf({ conditions }: Plan, { state, replicas }: PlannedPartition): NodeId[] {
  if (state.leader === NO_LEADER) return [];
  const { adding } = startedReassignment(state, replicas as NodeId[]);
  return adding.filter((id) => !state.isr.includes(id) && conditions.isUp(id));
}

/** A partition whose copy has stalled before must not keep the slots from the others. */
function stalledLast({ planned, guards }: Plan): PlannedPartition[] {
  const stalled = new Set(planned.filter(({ state }) => guards.hasStalledBefore(state)));
  return stalled.size === 0 ? planned : [...planned.filter((partition) => !stalled.has(partition)), ...stalled];
}

/** The brokers that the reason of the planned move is about. */
function leavingBrokers({ conditions }: Plan, { state, replicas, reason }: PlannedPartition): NodeId[] {
  const { removing } = startedReassignment(state, replicas as NodeId[]);
  const decommissioned = removing.filter((id) => conditions.is(id, 'isDecommissioning'));
  return reason === 'decommission' && decommissioned.length > 0 ? decommissioned : [...removing];
}

function keepTarget(plan: Plan, partition: PlannedPartition): void {
  partition.replicas = plan.heldReplicas(partition.state);
  partition.reason = partition.state.moveReason;
}

function cancel(plan: Plan, partition: PlannedPartition): void {
  const { state } = partition;
  if (!plan.mayDrop(state, state.adding)) return;
  const removing = [...state.removing];
  partition.replicas = targetReplicas(state).flatMap((id) => (state.adding.includes(id) ? removing.splice(0, 1) : id));
}

function describeMove(plan: Plan, partition: PlannedPartition, schedule: Schedule): void {
  const { state, topic, bytes } = partition;
  const assignment = startedReassignment(state, partition.replicas as NodeId[]);
  if (!isReassigning(assignment)) return;
  const { adding, removing } = assignment;
  const reason = partition.reason as RunningMove['reason'];
  const copies = copiesOf(plan, partition);
  if (state.leader === NO_LEADER) {
    const awaited = possibleLeaders(state, plan.conditions);
    plan.waits.add(partition, {
      reason,
      brokers: removing,
      cause: 'no-leader',
      awaited,
      isBlocked: awaited.length > 0,
    });
  } else if (copies.length === 0) {
    const awaited = partition.replicas.filter((id) => !state.isr.includes(id as NodeId));
    if (awaited.length === 0 && removing.includes(state.leader))
      plan.waits.add(partition, {
        reason,
        brokers: removing,
        cause: 'handover',
        awaited: [state.leader],
        isBlocked: plan.handovers.isStuck(state),
      });
    else plan.waits.add(partition, { reason, brokers: removing, cause: 'out-of-sync', awaited });
  } else {
    const left = copies.reduce((sum, id) => sum + Math.max(0, (bytes ?? 0) - plan.sizes.ofReplica(id, state)), 0);
    schedule.bytesLeft += left;
    const bytesLeft = bytes === undefined ? -1 : left;
    const isLeaving = (id: NodeId) => plan.conditions.is(id, 'isDecommissioning') || plan.conditions.isLost(id);
    const isReasonPast = (reason === 'decommission' || reason === 'lost') && !removing.some(isLeaving);
    schedule.moves.push({ topic, partition: state.partition, reason, adding, removing, bytesLeft, isReasonPast });
  }
}
