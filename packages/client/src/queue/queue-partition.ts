import type { Instant } from '@moldau/core';
import type { GroupPartition } from '../consumer/group/group-member.ts';
import type { ConsumerRecord } from '../record.ts';
import type { Acknowledgement, DeliveryId } from './acknowledgement.ts';

/** A record that the worker has locked, from its delivery until the worker decides about it. */
export interface Lock extends DeliveryId {
  readonly partition: QueuePartition;
  readonly record: ConsumerRecord;
  readonly isSuspect: boolean;
  deliveryCount: number;
  /** `ready`: it waits for a free slot. `lost`: its job still runs, but the record may have gone to another worker. */
  state: 'ready' | 'running' | 'lost' | 'settled';
  expiresAt: Instant;
  renewAt: Instant;
  /** The renewal that no broker has decided yet. */
  renewal: Acknowledgement | undefined;
}

/** What a worker knows about one partition: its leader, its locks and its undecided acknowledgements. */
export class QueuePartition implements GroupPartition {
  readonly topic: string;
  readonly partition: number;
  readonly topicId: Buffer;
  /** The locks that are `ready` or `running`, by offset. */
  readonly locks = new Map<number, Lock>();
  readonly inFlight = new Set<Acknowledgement>();
  unsent: Acknowledgement[] = [];
  isAssigned = true;
  leader = -1;
  leaderEpoch = -1;
  /** The number of errors in quick succession, and the time of the last one. */
  failures = 0;
  failedAt = Number.NEGATIVE_INFINITY;
  backoffUntil = 0 as Instant;

  constructor({ topic, partition, topicId }: GroupPartition) {
    this.topic = topic;
    this.partition = partition;
    this.topicId = topicId;
  }

  get isInUse(): boolean {
    return this.locks.size > 0 || this.hasAcknowledgements;
  }

  get hasAcknowledgements(): boolean {
    return this.inFlight.size > 0 || this.unsent.length > 0;
  }

  /** Takes an acknowledgement out of its request, whose response then no longer applies to it. */
  sendAgain(acknowledgement: Acknowledgement): void {
    this.inFlight.delete(acknowledgement);
    acknowledgement.correlation = 0;
    this.unsent.push(acknowledgement);
  }
}

export function partitionKey({ topicId, partition }: Pick<GroupPartition, 'topicId' | 'partition'>): string {
  return `${topicId.toString('latin1')}${partition}`;
}
