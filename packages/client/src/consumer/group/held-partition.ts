import type { TopicPartition } from '../../record.ts';
import { DeliveredRecords } from './delivered-records.ts';
import { UnfinishedRecords } from './unfinished-records.ts';

export const NO_TOPIC_ID: Buffer = Buffer.alloc(0);

/** A partition as the group coordinator identifies it. */
export interface GroupPartition extends TopicPartition {
  /** The 16-byte topic id. If it is empty, the topic that currently has this name is meant. */
  readonly topicId: Buffer;
}

/** The state of an assigned partition, from its assignment until its revocation. */
export class HeldPartition implements GroupPartition {
  readonly topic: string;
  readonly partition: number;
  /** For a partition that the application has named, it is empty until the client has the topic's metadata. */
  topicId: Buffer;
  /** `taking`: being assigned. `held`: delivering records. `releasing`: being revoked. `gone`: revoked or lost. */
  state: 'taking' | 'held' | 'releasing' | 'gone' = 'taking';
  /** True once the committed offset has been fetched, just before `onAssigned` is called. */
  isAnnounced = false;
  records = new UnfinishedRecords();
  delivered: DeliveredRecords = new DeliveredRecords(this);
  /**
   * The committed offset at the time that this member got the partition back after losing it. A commit below it would
   * undo another member's progress. It is -1 for a first assignment and after a seek.
   */
  regainedAt = -1;
  /** `commitLater` has marked everything below this offset as processed, even if some of it is unfinished. */
  doneTo = -1;
  /** The group's committed offset as far as this member knows, or -1 if there is none. */
  committed = -1;
  /**
   * The number of open transactions that commit an offset of this partition. Automatic commits skip the partition
   * meanwhile, because they would override the transaction's offset.
   */
  transactions = 0;

  constructor({ topic, partition, topicId }: GroupPartition) {
    this.topic = topic;
    this.partition = partition;
    this.topicId = topicId;
  }

  /** Called when a poll has delivered the records with offsets `first` to `last`. */
  deliver(first: number, last: number): void {
    this.delivered.add(first, last);
    this.regainedAt = Math.min(this.regainedAt, first); // An offset reset may have moved the position back.
  }

  /** Forgets all records delivered before the seek. */
  seek(): void {
    this.records = new UnfinishedRecords();
    this.delivered = new DeliveredRecords(this);
    this.doneTo = this.regainedAt = -1;
  }

  /** Prepares for the redelivery of the records from this offset on. */
  rewind(offset: number): void {
    this.records = new UnfinishedRecords();
    this.delivered.rewind(offset);
    if (this.doneTo > offset) this.doneTo = -1;
  }
}
