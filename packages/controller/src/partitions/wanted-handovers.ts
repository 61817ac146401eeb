import { type Configuration, type Instant, instantAfter, NEVER, type NodeId, SECOND, uuidToBytes } from '@moldau/core';
import {
  avoidsLeadership,
  type Changed,
  type ClusterImage,
  nodeSetting,
  type PartitionRegistration,
  SAFEGUARDS_VERSION,
  supportedLevel,
} from '@moldau/metadata';
import { type Decision, type HandOverEffect, joinAll, type Outcome } from '../decision.ts';
import { keyOf } from './leaderless-partitions.ts';
import { inElectionOrder } from './partition-change.ts';
import { completedReassignment } from './reassignment.ts';

/** How long an intent is pursued. The balancer renews its intents, and an operator's request fails by then. */
const INTENT_MS = 10 * SECOND;
/**
 * After this time without progress, the remaining leaderships of a broker that shuts down move without a handover. It
 * covers a slow flush of a successor, and is below the time after which the broker stops without approval.
 */
const SHUTDOWN_MS = 4 * SECOND;
/** The time between two requests for one partition, as a multiple of the time for which one may hold its writes. */
const RETRY_FACTOR = 4;
/** The multiples of `leader.handover.timeout.ms` for the attempts of a reassignment. The last one is repeated. */
const TIMEOUT_FACTORS = [1, 1, 2, 4, 8];
/** The most partitions that one decision covers. */
const DECISION_MAX = 1_000;

/** A leader change that the image does not show, so that a controller failover forgets it. */
export type Intent =
  /** This replica should lead, unless it avoids leadership by then. */
  | { readonly to: NodeId }
  /** The leader is about to lose its replica, and one of these should lead. */
  | { readonly staying: readonly NodeId[] };

interface Wanted {
  partition: PartitionRegistration;
  intent: (Intent & { readonly until: Instant }) | undefined;
  /** When the leader gets the next request. */
  due: Instant;
  /** Since when the leader is known to shut down. */
  leavingSince: Instant | undefined;
  /** The requests so far for a reassignment that waits to remove the leader. */
  attempts: number;
}

/** The share of a request's timeout that it waits for handovers, so that the results still reach the client. */
const TIMEOUT_SHARE = 0.8;

/** Puts off the decision of an operator's request until these partitions have other leaders. */
export function afterHandovers<Response>(
  partitions: readonly PartitionRegistration[],
  request: { readonly timeoutMs: number },
): Decision<Response> {
  const timeoutMs = request.timeoutMs > 0 ? Math.min(request.timeoutMs * TIMEOUT_SHARE, INTENT_MS) : INTENT_MS;
  return { records: [], whenCommitted: [{ type: 'await-handovers', partitions, timeoutMs }] };
}

/** The error message for a request whose wait has ended without a new leader. */
export function notHandedOver({ leader }: PartitionRegistration): string {
  return `broker ${leader} still leads, because its successor did not reach the log end in time; try again, or raise leader.handover.timeout.ms`;
}

/**
 * The planned leader changes that wait for their leaders (P29). The controller sends each leader requests, until that
 * proposes its successor with AlterPartition. This is soft state. Shutdowns and reassignments follow from the image, so
 * a new controller continues them.
 */
export class WantedHandovers {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  readonly #available: (id: NodeId) => boolean;
  readonly #wanted = new Map<string, Wanted>();
  /** When each broker last reported that the handovers of its shutdown make progress. */
  readonly #progressedAt = new Map<NodeId, Instant>();
  #due: Instant | undefined;

  constructor(image: ClusterImage, configuration: Configuration, available: (id: NodeId) => boolean) {
    this.#image = image;
    this.#configuration = configuration;
    this.#available = available;
  }

  get #timeoutMs(): number {
    return nodeSetting(this.#image.configs, this.#configuration, 'leader.handover.timeout.ms');
  }

  /** Whether this broker hands over its leaderships. If not, they move at once. */
  isUsedBy(id: NodeId): boolean {
    const broker = this.#image.brokers.get(id);
    return broker?.fenced === false && supportedLevel(broker.features, SAFEGUARDS_VERSION) > 0 && this.#timeoutMs > 0;
  }

  /** Whether the leader is shutting down. It stays in the ISR, although unavailable, until it has handed over. */
  isLeaving({ leader }: PartitionRegistration): boolean {
    const broker = this.#image.brokers.get(leader);
    return broker?.shuttingDown === true && !broker.fenced;
  }

  /** Adds an intent, or renews it. */
  intend(partition: PartitionRegistration, intent: Intent, now: Instant): void {
    this.#track(partition, now).intent = { ...intent, until: instantAfter(now, INTENT_MS) };
  }

  /** Drops the partition's intent. A proposal for it is then rejected. */
  dropIntent(partition: PartitionRegistration): void {
    const wanted = this.#wanted.get(keyOf(partition));
    if (wanted !== undefined) wanted.intent = undefined;
  }

  /** Looks at this partition in the next run, unless its leader has just had a request. */
  #track(partition: PartitionRegistration, now: Instant): Wanted {
    const wanted = this.#wanted.get(keyOf(partition)) ?? {
      partition,
      intent: undefined,
      due: now,
      leavingSince: undefined,
      attempts: 0,
    };
    this.#wanted.set(keyOf(partition), wanted);
    this.#wakeAt(wanted.due);
    return wanted;
  }

  /** Sends the leader a request in the next run. */
  hurry(partition: PartitionRegistration, now: Instant): void {
    this.#track(partition, now).due = now;
    this.#wakeAt(now);
  }

  /** Gives all handovers of a broker that shuts down more time, because they share its successors' disks and links. */
  progressed(id: NodeId, now: Instant): void {
    this.#progressedAt.set(id, now);
  }

  /** Applies a partition change. It has invalidated the leader's proposal, if there was one. */
  observe({ before, after }: Changed<PartitionRegistration>, now: Instant): void {
    const key = this.#wanted.size === 0 ? '' : keyOf((after ?? before)!);
    const known = this.#wanted.get(key);
    const isSame = known !== undefined && known.partition.leaderEpoch === after?.leaderEpoch;
    if (isSame && String(known.partition.replicas) !== String(after.replicas)) known.intent = undefined;
    if (isSame) known.partition = after;
    else this.#wanted.delete(key);
    if (after !== undefined && (isSame || this.#isRequired(after))) this.hurry(after, now);
  }

  /** The replicas to which the leader should hand over, in order of preference. Empty if it should stay. */
  successorsOf(partition: PartitionRegistration, now: Instant): readonly NodeId[] {
    const avoids = (id: NodeId) => avoidsLeadership(this.#image, id);
    const among = (replicas: readonly NodeId[]) =>
      inElectionOrder(replicas, { avoidsLeadership: avoids }).filter(
        (id) => id !== partition.leader && partition.isr.includes(id) && this.#available(id),
      );
    if (this.#isRequired(partition)) return among((completedReassignment(partition) ?? partition).replicas);
    const intent = this.#wanted.get(keyOf(partition))?.intent;
    if (intent === undefined || now >= intent.until) return [];
    return among('staying' in intent ? intent.staying : [intent.to].filter((id) => !avoids(id)));
  }

  /** Whether a reassignment's handover has failed even with the longest timeout. */
  isStuck(partition: PartitionRegistration): boolean {
    return (this.#wanted.get(keyOf(partition))?.attempts ?? 0) > TIMEOUT_FACTORS.length;
  }

  due(): Instant | undefined {
    return this.#due;
  }

  /** Calls the leaders that are due. `moveAtOnce` makes a required change for which no handover is possible. */
  run(now: Instant, moveAtOnce: (partition: PartitionRegistration) => Outcome): Decision {
    const outcomes: Outcome[] = [];
    const calls = new Map<string, HandOverEffect>();
    let left = DECISION_MAX;
    this.#due = undefined;
    for (const [key, wanted] of this.#wanted) {
      if (wanted.due > now || left-- <= 0) {
        this.#wakeAt(wanted.due);
        continue;
      }
      const { topicId, partition: index, leader, leaderEpoch, partitionEpoch } = wanted.partition;
      const successors = [...this.successorsOf(wanted.partition, now)];
      const isLeaving = this.isLeaving(wanted.partition);
      const deadline = isLeaving ? this.#shutdownDeadline(wanted, now) : NEVER;
      if (successors.length === 0 || !this.isUsedBy(leader) || now >= deadline) {
        this.#wanted.delete(key);
        if (this.#isRequired(wanted.partition)) outcomes.push(moveAtOnce(wanted.partition));
        continue;
      }
      // A slow leader is a usual reason for a decommission, so its writes pause longer rather than keep it forever.
      const isRemoved = !isLeaving && this.#isRequired(wanted.partition);
      const factor = isRemoved ? TIMEOUT_FACTORS[Math.min(wanted.attempts++, TIMEOUT_FACTORS.length - 1)]! : 1;
      const timeoutMs = factor * this.#timeoutMs;
      const call = calls.get(`${leader}/${factor}`) ?? {
        type: 'hand-over',
        leader,
        request: { partitions: [], timeoutMs },
      };
      calls.set(`${leader}/${factor}`, call);
      const epochs = { leaderEpoch, partitionEpoch };
      call.request.partitions.push({
        topicId: uuidToBytes(topicId),
        partition: index,
        ...epochs,
        successors,
        isLeaving,
      });
      wanted.due = Math.min(now + (isLeaving ? 1 : RETRY_FACTOR) * timeoutMs, deadline) as Instant;
      this.#wakeAt(wanted.due);
    }
    const { records, reports } = joinAll(outcomes);
    return { records, whenCommitted: [...reports, ...calls.values()] };
  }

  #shutdownDeadline(wanted: Wanted, now: Instant): Instant {
    wanted.leavingSince ??= now;
    const progressedAt = this.#progressedAt.get(wanted.partition.leader) ?? wanted.leavingSince;
    return instantAfter(Math.max(wanted.leavingSince, progressedAt), SHUTDOWN_MS);
  }

  /** Whether the image alone calls for another leader: this one shuts down, or a reassignment waits to remove it. */
  #isRequired(partition: PartitionRegistration): boolean {
    const isRemoved = partition.removing.includes(partition.leader) && completedReassignment(partition) !== undefined;
    return isRemoved || this.isLeaving(partition);
  }

  #wakeAt(at: Instant): void {
    if (this.#due === undefined || at < this.#due) this.#due = at;
  }
}
