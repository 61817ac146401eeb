import type { LeaderEpoch, Offset, TopicId } from '@moldau/core';
import type { MirrorFault, MirrorTopicState } from '@moldau/metadata';

/** What the leader of a mirror partition knows about it. */
export interface MirrorStatus {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  /** The mirror's name. */
  readonly mirror: string;
  readonly state: MirrorTopicState;
  readonly leaderEpoch: LeaderEpoch;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  /** The high watermark, or -1 while an in-sync replica may lack records below it, as after a cut. */
  readonly committedOffset: Offset;
  /** The source's high watermark in its last response, or -1 if it has not responded to this leader. */
  readonly sourceEndOffset: Offset;
  /** How far the high watermark is behind `sourceEndOffset`, or -1 if that is unknown. */
  readonly lagRecords: number;
  /** The time since the committed log last had all that the source had, or since this leadership began. */
  readonly lagMs: number;
  /** Whether this leader has confirmed that its log is a prefix of the source's. */
  readonly isChecked: boolean;
  /** Whether a quota of the source has lately held the copying back. */
  readonly isThrottled: boolean;
  /** The transactions that are open at the log end. */
  readonly openTransactions: number;
  readonly fault: MirrorFault | undefined;
  /** Why the last attempt to fetch failed. The leader keeps trying. */
  readonly problem: string | undefined;
  /** The name of the error class behind `problem`, such as `KafkaClientError`. */
  readonly problemType: string | undefined;
  /** The log end offset at the promotion, or -1 if the topic is not promoted. */
  readonly promotionOffset: Offset;
  /** The source's open transactions that this leader has aborted after a failover. */
  readonly abortedTransactions: number;
}
