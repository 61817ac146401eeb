import type { ConsumerEvents, ConsumerRecord, ProducerOptions, Topic, TopicPartition } from '@moldau/client';
import type { StatusOptions } from './runtime/status-options.ts';

export type { StatusOptions };

/** The options that a run and a test driver have in common. */
export interface ProcessingOptions {
  /**
   * The topic that receives a record that a step or a codec rejects. It must exist. Without it, the run commits the
   * earlier records and rejects with a {@link StepError}.
   */
  readonly deadLetterTopic?: string | Topic | undefined;
  /**
   * After this long without a record, a partition no longer holds the watermark back, and its event time advances with
   * the clock. Defaults to 10,000. With `Infinity` only records advance event time.
   */
  readonly idleMs?: number | undefined;
  /** The names of the steps that were removed from the topology, and whose state or unread records may be abandoned. */
  readonly dropSteps?: readonly string[] | undefined;
}

/** Options for {@link Topology.run}. */
export interface TopologyRunOptions extends ProcessingOptions {
  /** The directory for local state, which a topology with a stateful step needs. Each process needs its own. */
  readonly stateDir?: string | undefined;
  /** Makes the process a static member, which gets its former tasks back after a restart. Each process needs its own. */
  readonly instanceId?: string | undefined;
  /** The time between two transactions. Defaults to 100. */
  readonly commitIntervalMs?: number | undefined;
  /** The replication factor of new internal topics. Defaults to that of the most replicated input. */
  readonly replicationFactor?: number | undefined;
  /**
   * Continues with a warning if an input or a changelog has lost offsets, as after a failover, instead of demanding a
   * reset. The results of those offsets are lost or repeated, so restart without it once all tasks run. First delete the
   * state directory of every process.
   */
  readonly acceptDataLoss?: boolean | undefined;
  /** Further options of the run's producer, such as `compressionType`. */
  readonly producer?: Omit<ProducerOptions, 'transactionalId' | 'partitioner'> | undefined;
  /** What the process reports to `NAME.moldau-status`. With `false` it reports nothing. */
  readonly status?: StatusOptions | false | undefined;
  /** Ends the run, which first commits what it has processed. */
  readonly signal?: AbortSignal | undefined;
}

/** How far a restore has read, in offsets of its changelogs. */
export interface RestoreProgress {
  /** The offsets that it has read. */
  readonly restored: number;
  /** The offsets that it had to read when it began. */
  readonly total: number;
}

/** A task of this process. */
export interface TaskStatus {
  /** The task's number, which is that of its partitions. */
  readonly task: number;
  /** A task is `waiting` until the process owns all its partitions. Only its last event has the phase `closed`. */
  readonly phase: 'waiting' | 'restoring' | 'running' | 'closed';
  /** The task's partitions that the group has not assigned to this process. */
  readonly waitingFor: readonly TopicPartition[];
  /** The progress of the current or last restore. */
  readonly restore: RestoreProgress | undefined;
  /** The size of the task's state file. */
  readonly stateBytes: number;
  /** The number of offsets that a running task has yet to process. */
  readonly lag: number | undefined;
  /** The lowest watermark of the steps that wait for event time, or undefined if there is none yet. */
  readonly watermark: number | undefined;
  /** The input partition that holds that watermark back, such as `orders-3`. */
  readonly heldBy: string | undefined;
}

/** The result of {@link Topology.status}. The counts cover what the current or last run has committed. */
export interface TopologyStatus {
  /** Whether a call of `run` is pending. */
  readonly isRunning: boolean;
  /** The tasks of this process, by number. */
  readonly tasks: readonly TaskStatus[];
  /** The number of records of the input topics. */
  readonly processed: number;
  /** The number of late records. */
  readonly late: number;
  /** The number of dead letters. */
  readonly deadLetters: number;
}

/** A record that has arrived after a window for it had closed. */
export interface LateRecord {
  /** The name of the window or join. */
  readonly step: string;
  /** The record as it was read. */
  readonly record: ConsumerRecord;
  /** Its event time. */
  readonly time: number;
}

/** The events that a {@link Topology} emits, besides those of a consumer. */
export interface TopologyEvents extends ConsumerEvents {
  /** A task has entered another phase. A restoring task also reports its progress every second. */
  task: [event: TaskStatus];
  /** A late record has been written to the topic `NAME.late`. */
  late: [event: LateRecord];
}
