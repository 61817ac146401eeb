import {
  type DeadlineScheduler,
  type ErrorCode,
  Errors,
  type Expiring,
  type Instant,
  type IterationTask,
  instantAfter,
  type NodeId,
  uuidToBytes,
  type WheelEntry,
} from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { Partition } from '../partition.ts';
import type { IsrProposal } from './leadership.ts';

/** The channel to the active controller. */
export interface IsrController {
  /**
   * Sends the request without retries, because a response describes only one attempt. `done` is called once and
   * asynchronously. It receives undefined if the outcome is unknown: there was no response, or it was NOT_CONTROLLER,
   * and the deposed controller may have written the change.
   */
  alterPartition(
    request: messages.peer.AlterPartitionRequest,
    done: (response: messages.peer.AlterPartitionResponse | undefined) => void,
  ): void;
}

/** The backoff after a proposal was rejected or got no response. */
const RETRY_MS = 100;

type SentProposal = readonly [partition: Partition, proposal: IsrProposal];

/**
 * Sends ISR proposals to the controller, batched per event-loop iteration, with one AlterPartition request in flight.
 */
export class IsrProposals implements IterationTask, Expiring {
  readonly #broker: { readonly nodeId: NodeId; readonly brokerEpoch: number };
  readonly #controller: IsrController;
  readonly #scheduler: DeadlineScheduler;
  /** Checks the partition's ISR again, which repeats the proposal if it is still needed. */
  readonly #review: (partition: Partition, now: Instant) => void;
  #waiting = new Set<Partition>();
  #rejected = new Set<Partition>();
  #inFlight = false;
  #pause: WheelEntry | undefined;
  #closed = false;
  /** The number of accepted changes since the broker started. */
  readonly accepted = { shrinks: 0, expands: 0 };
  /** The number of proposals that were rejected or got no response. */
  failed = 0;

  constructor(
    broker: { readonly nodeId: NodeId; readonly brokerEpoch: number },
    controller: IsrController,
    scheduler: DeadlineScheduler,
    review: (partition: Partition, now: Instant) => void,
  ) {
    this.#broker = broker;
    this.#controller = controller;
    this.#scheduler = scheduler;
    this.#review = review;
  }

  add(partition: Partition): void {
    this.#waiting.add(partition);
    if (!this.#inFlight && this.#pause === undefined) this.#scheduler.atIterationEnd(this);
  }

  close(): void {
    this.#closed = true;
  }

  onIterationEnd(): void {
    if (this.#inFlight || this.#pause !== undefined || this.#closed) return;
    const sent: SentProposal[] = [];
    for (const partition of this.#waiting) {
      const proposal = partition.proposal();
      if (proposal !== undefined) sent.push([partition, proposal]);
    }
    this.#waiting.clear();
    if (sent.length === 0) return;
    this.#inFlight = true;
    const request = {
      brokerId: this.#broker.nodeId,
      brokerEpoch: this.#broker.brokerEpoch,
      partitions: sent.map(encode),
    };
    this.#controller.alterPartition(request, (response) => {
      if (!this.#closed) this.#handleResponse(sent, response, this.#scheduler.now());
    });
  }

  expired(now: Instant): void {
    this.#pause = undefined;
    const rejected = this.#rejected;
    this.#rejected = new Set();
    for (const partition of rejected) this.#review(partition, now);
    if (this.#waiting.size > 0) this.#scheduler.atIterationEnd(this);
  }

  #handleResponse(
    sent: SentProposal[],
    response: messages.peer.AlterPartitionResponse | undefined,
    now: Instant,
  ): void {
    this.#inFlight = false;
    const holdUntil = instantAfter(now, RETRY_MS);
    if (response?.error === (Errors.NONE satisfies ErrorCode) && response.partitions.length === sent.length) {
      for (const [i, [partition, proposal]] of sent.entries()) {
        const result = response.partitions[i]!;
        if (result.error === Errors.NONE) this.#count(proposal);
        else this.#rejected.add(partition);
        partition.proposalDecided(proposal, result, holdUntil);
      }
    } else for (const [partition] of sent) this.#rejected.add(partition);
    this.failed += this.#rejected.size;
    if (this.#rejected.size > 0) this.#pause = this.#scheduler.at(holdUntil, this);
    else if (this.#waiting.size > 0) this.#scheduler.atIterationEnd(this);
  }

  #count({ growth }: IsrProposal): void {
    if (growth < 0) this.accepted.shrinks++;
    if (growth > 0) this.accepted.expands++;
  }
}

function encode([partition, proposal]: SentProposal): messages.peer.PartitionProposal {
  return {
    topicId: uuidToBytes(partition.topicId),
    partition: partition.partition,
    leaderEpoch: proposal.leaderEpoch,
    partitionEpoch: proposal.partitionEpoch,
    isr: [...proposal.isr],
    recovered: true, // A leader accepts writes immediately, so it has nothing left to recover.
    successor: proposal.successor,
  };
}
