import type { BrokerEpoch, LeaderEpoch, NodeId, Offset } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import type { PartitionRegistration } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { ReplicaRecord } from './tiny-log.ts';

export type Fetch = messages.peer.ReplicaFetchRequest;
export type PartitionFetchResult = messages.peer.ReplicaFetchResponse;
export type Proposal = messages.peer.AlterPartitionRequest;
export type Verdict = messages.peer.AlterPartitionResponse;

/** One decision of the controller. */
export interface Metadata {
  readonly type: 'metadata';
  readonly offset: Offset;
  readonly records: readonly MetadataRecord[];
}

export type BrokerEvent =
  | Metadata
  /** A follower asks this broker. */
  | { readonly type: 'fetch'; readonly request: Fetch }
  /** Its leader has answered what it would ask now. */
  | { readonly type: 'fetched'; readonly answer: PartitionFetchResult }
  /** The controller's answer to the proposal that is out; undefined: none came. */
  | { readonly type: 'decided'; readonly verdict: Verdict | undefined }
  | { readonly type: 'append'; readonly value: number }
  /** `speak`: tells what it would say to others now. `persist`: the disk has done its work. `lag`: more than the largest lag passes. */
  | 'speak'
  | 'persist'
  | 'lag';

export type BrokerOutput =
  | { readonly type: 'fetch'; readonly request: Fetch }
  | { readonly type: 'fetched'; readonly answer: PartitionFetchResult }
  | { readonly type: 'acknowledged'; readonly value: number }
  | { readonly type: 'proposal'; readonly request: Proposal }
  | { readonly type: 'beat'; readonly id: NodeId; readonly applied: Offset; readonly end: LogEnd | undefined };

/** The end of a replica's flushed log; nobody knows it before the broker has taken up its roles. */
export interface LogEnd {
  readonly lastEpoch: number;
  readonly flushedOffset: number;
}

export interface BrokerStart {
  readonly id: NodeId;
  readonly epoch: BrokerEpoch;
  /** All there was before the registration. */
  readonly metadata: Metadata;
  /** Undefined: it has no log yet, or a damaged one. */
  readonly records: readonly ReplicaRecord[] | undefined;
}

/** Plain data of what the broker knows and has. */
export interface BrokerView {
  readonly id: NodeId;
  readonly epoch: BrokerEpoch;
  readonly applied: Offset;
  readonly partition: PartitionRegistration | undefined;
  readonly brokers: readonly object[];
  /** Leader epoch that it leads. */
  readonly leads: LeaderEpoch | undefined;
  readonly follows: NodeId | undefined;
  readonly role: object | undefined;
  readonly records: readonly ReplicaRecord[];
  readonly stored: readonly ReplicaRecord[];
  readonly epochs: readonly object[];
  readonly written: Offset;
  readonly flushed: Offset;
  /** What lies below survives all that the topic's durability is about. */
  readonly safe: Offset;
  readonly highWatermark: Offset;
  readonly isBusy: boolean;
  readonly proposal: Proposal | undefined;
  /** Values sent with acks=all that have no answer yet. */
  readonly waiting: readonly number[];
  /** What it found itself to be when it began; and the newest incarnation of each follower it has heard. */
  readonly former: object | undefined;
  readonly heard: readonly (readonly [number, number])[];
  readonly broken: string | undefined;
}
