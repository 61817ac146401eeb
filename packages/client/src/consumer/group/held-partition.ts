import type { TopicPartition } from '../../record.ts';
import { DeliveredRecords } from './delivered-records.ts';
import { UnfinishedRecords } from './unfinished-records.ts';

/** A partition as a coordinator names it. */
export interface GroupPartition extends TopicPartition {
  /** Of 16 bytes. Empty: the topic that has the name now. */
  readonly topicId: Buffer;
}

/** A partition from the moment a member is told to take it until it is given up. */
export class HeldPartition implements GroupPartition {
  readonly topic: string;
  readonly partition: number;
  readonly topicId: Buffer;
  /** Only while it is `held` are its records given out. */
  state: 'taking' | 'held' | 'releasing' | 'gone' = 'taking';
  /** The user has been told that it is here. */
  isAnnounced = false;
  records = new UnfinishedRecords();
  delivered: DeliveredRecords = new DeliveredRecords(this);
  /** If this member had the partition before: the committed offset at which it got it back, until the application seeks. */
  regainedAt = -1;
  /** Up to here the user has said that all is done, whatever is unfinished. */
  doneTo = -1;
  /** Where the group goes on, as far as this member knows; -1: nowhere yet. */
  committed = -1;
  /** Open transactions that commit an offset of it. A plain commit that is written behind theirs would count instead. */
  transactions = 0;

  constructor({ topic, partition, topicId }: GroupPartition) {
    this.topic = topic;
    this.partition = partition;
    this.topicId = topicId;
  }

  /** A poll has delivered the records from `first` to `last`. */
  deliver(first: number, last: number): void {
    this.delivered.add(first, last);
    this.regainedAt = Math.min(this.regainedAt, first); // an offset reset may have moved the position back
  }

  /** What was given before counts no more. */
  seek(): void {
    this.records = new UnfinishedRecords();
    this.delivered = new DeliveredRecords(this);
    this.doneTo = this.regainedAt = -1;
  }

  /** The records from this offset on are delivered again. */
  rewind(offset: number): void {
    this.records = new UnfinishedRecords();
    this.delivered.rewind(offset);
    if (this.doneTo > offset) this.doneTo = -1;
  }
}

export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
