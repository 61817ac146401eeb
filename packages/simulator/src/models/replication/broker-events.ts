import type { BrokerEpoch, LeaderEpoch, NodeId, Offset } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import type { PartitionRegistration } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { ReplicaRecord } from './tiny-log.ts';

export type Fetch = messages.peer.ReplicaFetchRequest;
export type PartitionFetchResult = messages.peer.ReplicaFetchResponse;
export type Proposal = messages.peer.AlterPartitionRequest;
export type ProposalResponse = messages.peer.AlterPartitionResponse;

/** One committed batch of metadata records. */
export interface Metadata {
  readonly type: 'metadata';
  readonly offset: Offset;
  readonly records: readonly MetadataRecord[];
}

export type BrokerEvent =
  | Metadata
  /** A follower fetches from this broker. */
  | { readonly type: 'fetch'; readonly request: Fetch }
  /** The leader's fetch response. The model treats it as the response to a fetch from this broker's current state. */
  | { readonly type: 'fetched'; readonly result: PartitionFetchResult }
  /** The response to the pending AlterPartition request, or undefined if the request failed. */
  | { readonly type: 'decided'; readonly response: ProposalResponse | undefined }
  | { readonly type: 'append'; readonly value: number }
  /**
   * `emit` outputs the messages that the broker would send now. `persist` completes its disk work. `lag` lets more than
   * `replica.lag.time.max.ms` pass.
   */
  | 'emit'
  | 'persist'
  | 'lag';

export type BrokerOutput =
  | { readonly type: 'fetch'; readonly request: Fetch }
  | { readonly type: 'fetched'; readonly result: PartitionFetchResult }
  | { readonly type: 'acknowledged'; readonly value: number }
  | { readonly type: 'proposal'; readonly request: Proposal }
  | { readonly type: 'heartbeat'; readonly id: NodeId; readonly applied: Offset; readonly end: LogEnd | undefined };

/** The end of a replica's flushed log. It is unknown until the broker has made the replica a leader or follower. */
export interface LogEnd {
  readonly lastEpoch: number;
  readonly flushedOffset: number;
}

export interface BrokerStart {
  readonly id: NodeId;
  readonly epoch: BrokerEpoch;
  /** All metadata records up to, but not including, the broker's registration. */
  readonly metadata: Metadata;
  /** Undefined if the broker has no log yet or a corrupt one. */
  readonly records: readonly ReplicaRecord[] | undefined;
}

/** The state of a broker as plain data. */
export interface BrokerView {
  readonly id: NodeId;
  readonly epoch: BrokerEpoch;
  readonly applied: Offset;
  readonly partition: PartitionRegistration | undefined;
  readonly brokers: readonly object[];
  /** The leader epoch in which it leads. */
  readonly leads: LeaderEpoch | undefined;
  readonly follows: NodeId | undefined;
  readonly role: object | undefined;
  readonly records: readonly ReplicaRecord[];
  readonly stored: readonly ReplicaRecord[];
  readonly epochs: readonly object[];
  readonly written: Offset;
  readonly flushed: Offset;
  /** Records below this offset survive the failures that the topic's `log.durability` covers. */
  readonly safe: Offset;
  readonly highWatermark: Offset;
  readonly isBusy: boolean;
  readonly proposal: Proposal | undefined;
  /** The values sent with acks=all that have no response yet. */
  readonly waiting: readonly number[];
  /** The partition's leader and leader epoch when the broker first saw its own registration. */
  readonly initialRole: object | undefined;
  /** The newest broker epoch seen from each follower. */
  readonly followerEpochs: readonly (readonly [number, number])[];
  readonly broken: string | undefined;
}
