import type { DeadlineScheduler, Expiring, IterationTask, WheelEntry } from '@moldau/core';
import { type ErrorCode, Errors, type Instant, type NodeId, uuidToBytes } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { Partition } from '../partition.ts';
import type { IsrProposal } from './leadership.ts';

/** The way to the active controller, whoever that is. */
export interface IsrController {
  /**
   * Sends the request once, for an answer speaks of one attempt only. `done` comes once, in an event of its own; undefined
   * when there was no answer, or NOT_CONTROLLER: a controller that lost its office meanwhile may have written the change.
   */
  alterPartition(
    request: messages.peer.AlterPartitionRequest,
    done: (response: messages.peer.AlterPartitionResponse | undefined) => void,
  ): void;
}

/** After a refusal or without an answer. */
const RETRY_MS = 100;

type Asked = readonly [partition: Partition, proposal: IsrProposal];

/** Brings the partitions' ISR proposals to the controller: all of a turn in one request, one request at a time. */
export class IsrProposals implements IterationTask, Expiring {
  readonly #broker: { readonly nodeId: NodeId; readonly brokerEpoch: number };
  readonly #controller: IsrController;
  readonly #scheduler: DeadlineScheduler;
  /** Looks at the partition again; it proposes anew if there still is a reason. */
  readonly #review: (partition: Partition, now: Instant) => void;
  #waiting = new Set<Partition>();
  #refused = new Set<Partition>();
  #inFlight = false;
  #pause: WheelEntry | undefined;
  #closed = false;
  /** Accepted changes since the start. */
  readonly accepted = { shrinks: 0, expands: 0 };
  /** Those that were refused or got no answer. */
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
    const asked: Asked[] = [];
    for (const partition of this.#waiting) {
      const proposal = partition.proposal();
      if (proposal !== undefined) asked.push([partition, proposal]);
    }
    this.#waiting.clear();
    if (asked.length === 0) return;
    this.#inFlight = true;
    const request = {
      brokerId: this.#broker.nodeId,
      brokerEpoch: this.#broker.brokerEpoch,
      partitions: asked.map(encode),
    };
    this.#controller.alterPartition(request, (response) => {
      if (!this.#closed) this.#answered(asked, response, this.#scheduler.now());
    });
  }

  expired(now: Instant): void {
    this.#pause = undefined;
    const refused = this.#refused;
    this.#refused = new Set();
    for (const partition of refused) this.#review(partition, now);
    if (this.#waiting.size > 0) this.#scheduler.atIterationEnd(this);
  }

  #answered(asked: Asked[], response: messages.peer.AlterPartitionResponse | undefined, now: Instant): void {
    this.#inFlight = false;
    const holdUntil = (now + RETRY_MS) as Instant;
    if (response?.error === (Errors.NONE satisfies ErrorCode) && response.partitions.length === asked.length) {
      for (const [i, [partition, proposal]] of asked.entries()) {
        const verdict = response.partitions[i]!;
        if (verdict.error === Errors.NONE) this.#count(proposal);
        else this.#refused.add(partition);
        partition.proposalDecided(proposal, verdict, holdUntil);
      }
    } else for (const [partition] of asked) this.#refused.add(partition);
    this.failed += this.#refused.size;
    if (this.#refused.size > 0) this.#pause = this.#scheduler.at(holdUntil, this);
    else if (this.#waiting.size > 0) this.#scheduler.atIterationEnd(this);
  }

  #count({ growth }: IsrProposal): void {
    if (growth < 0) this.accepted.shrinks++;
    if (growth > 0) this.accepted.expands++;
  }
}

function encode([partition, proposal]: Asked): messages.peer.PartitionProposal {
  return {
    topicId: uuidToBytes(partition.topicId),
    partition: partition.partition,
    leaderEpoch: proposal.leaderEpoch,
    partitionEpoch: proposal.partitionEpoch,
    isr: [...proposal.isr],
    recovered: true, // a leader accepts writes at once, so it has nothing left to recover when it asks
  };
}
