import type { ClientPorts, MoldauError } from '@moldau/client';
import type { ClientConfiguration, Slots } from '@moldau/core';
import type { TopicLimits } from '../runtime/record-limits.ts';
import type { AsyncStep } from '../topology/step.ts';
import type { Layout } from './layout.ts';
import type { TopologyReporter } from './topology-reporter.ts';

/** What the tasks of one run or test driver share. */
export interface Environment {
  readonly layout: Layout;
  readonly ports: ClientPorts;
  readonly configuration: ClientConfiguration;
  readonly reporter: TopologyReporter;
  readonly deadLetterTopic: string | undefined;
  readonly idleMs: number;
  /** Whether any number of misplaced records may become dead letters. */
  readonly acceptDataLoss: boolean;
  /** How far a table looks ahead for delayed rows. */
  readonly lookAheadBytes: number;
  /** How often a sender reports without news. */
  readonly heartbeatMs: number;
  /** Aborts when the run begins to end. Nothing is retried from then on. */
  readonly ending: AbortSignal;
  /** Limits the calls of each async step in all tasks together. */
  readonly slots: Map<AsyncStep, Slots>;
  /** Whether a call is retried without a delay, as a test needs it. */
  readonly skipsBackoff: boolean;
  /** The size of the largest record that the producer sends. */
  readonly recordBytes: number;
  /** The limits of a topic that the topology names. */
  limitsOf(topic: string): TopicLimits;
  /** The limits of a topic that a record names, or why the topic cannot be written. */
  lookUp(topic: string): Promise<TopicLimits | MoldauError>;
}
