import type { Codec, ConsumerRecord, OutgoingRecord, Topic } from '@moldau/client';
import type { Operator } from '../operators/operator.ts';
import type { Item } from './item.ts';
import type { AsyncContext, MapAsyncOptions } from './stream-contract.ts';

interface Common {
  /** Identifies the step in messages. */
  readonly label: string;
  readonly parents: readonly Step[];
}

/** A codec, with the topic that it is given as its context. */
export interface TopicCodec {
  readonly codec: Codec;
  readonly topic: string;
}

/** Reads a topic of the application. A table's records update state, and do not count for the watermark. */
export interface InputStep extends Common {
  readonly kind: 'stream' | 'table';
  readonly topic: Topic;
  readonly time: ((value: never, record: ConsumerRecord) => unknown) | undefined;
  readonly from: 'beginning' | 'end';
  /** Whether the run deletes the records that it has processed. */
  readonly isPurged: boolean;
}

/** The second half of `keyBy`. */
export interface ReceiveStep extends Common {
  readonly kind: 'receive';
  readonly name: string;
  readonly topic: Topic;
  /** The name of an input of the first half. */
  readonly upstream: string;
  readonly send: SendStep;
  /** The option of that name. By default the following steps decide. */
  readonly ordered: boolean | undefined;
  readonly from: 'beginning';
  readonly isPurged: true;
}

/** The first half of `keyBy`. */
export interface SendStep extends Common {
  readonly kind: 'send';
  readonly topic: Topic;
  readonly select: (item: Item) => unknown;
  /** Whether the value is sent as it was read. */
  readonly keepsBytes: boolean;
}

export interface TransformStep extends Common {
  readonly kind: 'transform';
  readonly apply: (item: Item) => readonly unknown[];
}

export interface AsyncStep extends Common {
  readonly kind: 'async';
  readonly call: (value: never, context: AsyncContext<never>) => unknown;
  readonly options: MapAsyncOptions & { readonly concurrency: number };
}

export interface MergeStep extends Common {
  readonly kind: 'merge';
}

export interface StatefulStep extends Common {
  readonly kind: 'stateful';
  readonly name: string;
  readonly changelog: string;
  readonly key: TopicCodec;
  readonly operator: Operator;
}

export interface SinkStep extends Common {
  readonly kind: 'sink';
  /** Undefined if each record names its own topic. */
  readonly topic: string | undefined;
  readonly toRecord: (item: Item) => OutgoingRecord;
  /** The record that a dead letter holds, if the item's origin would not repeat the same write. */
  readonly toLetter?: (item: Item) => Item['origin'];
}

export type SourceStep = InputStep | ReceiveStep;
export type Step = SourceStep | SendStep | TransformStep | AsyncStep | MergeStep | StatefulStep | SinkStep;
