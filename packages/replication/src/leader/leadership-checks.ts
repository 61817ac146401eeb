import type { DeadlineScheduler, IterationTask } from '@moldau/core';
import { Errors, NO_EPOCH, type NodeId, uuidToBytes } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { Partition } from '../partition.ts';
import type { ReplicaRole } from '../replica-role.ts';
import type { IsrController } from './isr-proposals.ts';

/** How long the followers have to respond before the controller is queried as well. */
const FOLLOWERS_MS = 100;
/** A check fails after this time, so that the client can look for another leader. */
const TIMEOUT_MS = 1000;

type Deadline = ReturnType<DeadlineScheduler['after']>;

interface CheckedBroker {
  readonly nodeId: NodeId;
  readonly brokerEpoch: number;
  /** Proves the leadership through the in-sync followers. */
  prove(partition: Partition, done: (leads: boolean) => void): void;
}

interface Check {
  readonly partition: Partition;
  /** The partition's role when the check began. The check fails if the role has changed since. */
  readonly role: ReplicaRole;
  /** Ends the check with its result. Only the first call has an effect. */
  finish(leads: boolean): void;
}

/**
 * Confirms that this broker still leads a partition, before it reports where the log ends. A deposed leader does not know
 * what its successor has appended.
 *
 * The in-sync followers confirm it within one round trip. If one of them is unreachable, or the ISR is below
 * `min.insync.replicas`, the controller confirms it instead, with one request for all partitions that wait.
 */
export class LeadershipChecks implements IterationTask {
  readonly #broker: CheckedBroker;
  readonly #controller: IsrController;
  readonly #scheduler: DeadlineScheduler;
  /** The checks for the next request to the controller. A request that was sent before a check began proves nothing. */
  readonly #queued = new Set<Check>();
  #inFlight = false;

  constructor(broker: CheckedBroker, controller: IsrController, scheduler: DeadlineScheduler) {
    this.#broker = broker;
    this.#controller = controller;
    this.#scheduler = scheduler;
  }

  /** Calls `done` once, possibly before returning. True means that this broker led at some time after this call. */
  confirm(partition: Partition, done: (leads: boolean) => void): void {
    const scheduler = this.#scheduler;
    const { role } = partition;
    if (role.kind !== 'leader') return done(false);
    let isFinished = false;
    let timeout: Deadline | undefined;
    let fallback: Deadline | undefined;
    const finish = (leads: boolean) => {
      if (isFinished) return;
      isFinished = true;
      if (timeout !== undefined) scheduler.cancel(timeout);
      if (fallback !== undefined) scheduler.cancel(fallback);
      this.#queued.delete(check);
      done(leads && partition.role === role);
    };
    const queryController = () => {
      if (isFinished) return;
      if (fallback !== undefined) scheduler.cancel(fallback);
      this.#queued.add(check);
      scheduler.atIterationEnd(this);
    };
    const check = { partition, role, finish };
    this.#broker.prove(partition, (leads) => (leads ? finish(true) : queryController()));
    if (isFinished) return; // A partition without followers needs no timers.
    timeout = scheduler.after(TIMEOUT_MS, { expired: () => finish(false) });
    if (!this.#queued.has(check)) fallback = scheduler.after(FOLLOWERS_MS, { expired: queryController });
  }

  onIterationEnd(): void {
    if (this.#inFlight || this.#queued.size === 0) return;
    const byRole = [...Map.groupBy(this.#queued, ({ role }) => role).values()];
    this.#queued.clear();
    this.#inFlight = true;
    const { nodeId: brokerId, brokerEpoch } = this.#broker;
    const partitions = byRole.map(([check]) => leadershipQuery(check!));
    this.#controller.alterPartition({ brokerId, brokerEpoch, partitions }, (response) => {
      this.#inFlight = false;
      this.#scheduler.atIterationEnd(this);
      // Without a response, slow followers can still confirm the leadership before the timeout.
      if (response === undefined) return;
      for (const [index, checks] of byRole.entries())
        for (const check of checks) check.finish(response.partitions[index]?.error === Errors.INVALID_UPDATE_VERSION);
    });
  }
}

/**
 * Builds an AlterPartition entry that only tests leadership. Its partition epoch is invalid, so the controller changes
 * nothing. It responds INVALID_UPDATE_VERSION to the current leader, and another error to a deposed one.
 */
function leadershipQuery({ partition, role }: Check): messages.peer.PartitionProposal {
  return {
    topicId: uuidToBytes(partition.topicId),
    partition: partition.partition,
    leaderEpoch: role.leaderEpoch,
    partitionEpoch: NO_EPOCH,
    isr: [],
    recovered: false,
    successor: undefined,
  };
}
