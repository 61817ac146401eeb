import type { ConsumerEvents, ConsumerRecord, ProducerOptions, Topic, TopicPartition } from '@moldau/client';
import type { StatusOptions } from './runtime/status-options.ts';

export type { StatusOptions };

/**
 * The options that a run and a test driver have in common.
 *
 * A dead letter holds the record as it was read from the input, or from the topic of the last `keyBy`, and its header
 * `x-step` names the step. For a timer or a final window it holds the stored state, and the timer does not fire again.
 * A codec's error with `retriable: true` is retried without a limit. `run` always rejects if a codec rejects stored
 * state, or if a synchronous function returns a promise.
 *
 * A partition is not idle while its leader is unreachable or throttles the client, a transaction is open in it, or its
 * task is restoring. When its records resume, one is late if its step has already closed a window, of any key in the
 * task, that closes no earlier than its own.
 */
export interface ProcessingOptions {
  /**
   * The topic that receives a record that a step or a codec rejects. It must exist. Without it, the run commits the
   * earlier records and rejects with a {@link StepError}.
   */
  readonly deadLetterTopic?: string | Topic | undefined;
  /**
   * After this long without a readable record, a partition no longer holds the watermark back, and its event time advances with
   * the clock. Defaults to 10,000. With `Infinity` only records advance event time.
   */
  readonly idleMs?: number | undefined;
  /**
   * The removed steps whose state or unread records may be abandoned. Once every task has run with it, remove the
   * option and delete the step's topic, which must be gone before you reuse the name.
   */
  readonly dropSteps?: readonly string[] | undefined;
}

/**
 * Options for {@link Topology.run}.
 *
 * Each task keeps an LMDB file in `stateDir/NAME`, so topologies with different names can share a directory. A task
 * rebuilds its file if it is missing, corrupt, or older than half of a changelog's `delete.retention.ms`. The file of a
 * task that has moved away is deleted after 10 minutes.
 *
 * Records that wait for other inputs need up to half of the consumer's `fetchBufferBytes` in addition to it. New
 * internal topics take over a raised `max.message.bytes` of the inputs.
 */
export interface TopologyRunOptions extends ProcessingOptions {
  /** The directory for local state, which a topology with a stateful step needs. Each process needs its own. */
  readonly stateDir?: string | undefined;
  /**
   * Makes the process a static member, which gets its tasks back after a restart. While it is down, they wait for its
   * session timeout (45 s). A second process with the same id fences the first.
   */
  readonly instanceId?: string | undefined;
  /** The time between two transactions. Defaults to 100. A record waits for one more at each `keyBy`. */
  readonly commitIntervalMs?: number | undefined;
  /**
   * The replication factor of new internal topics. Defaults to that of the most replicated input, and a first run then
   * waits while too few brokers are available.
   */
  readonly replicationFactor?: number | undefined;
  /**
   * Continues with a warning after lost offsets, missed tombstones or misplaced keys. The affected results are lost or repeated. First
   * delete the state directory of every process, and restart without it once all tasks run.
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
