/** A running cluster of Moldau or Apache Kafka. Its node ids are 1, 2, … in the order of the arrays below. */
export interface System {
  readonly name: string;
  readonly bootstrap: string;
  /** The CA certificate file that clients trust. Without it they do not use TLS. */
  readonly authority?: string;
  /** The process id of each node. */
  readonly pids: readonly number[];
  /** The log directory of each node. */
  readonly directories: readonly string[];
  /** `performance.now()` when its first process was started. */
  readonly launchedAt: number;
  /** Sends SIGKILL, and resolves when the process is gone. */
  kill(id: number): Promise<void>;
  /** Starts a node that was killed. May resolve before it serves. */
  start(id: number): Promise<void>;
  /** Stops and starts all nodes. Resolves before they serve. */
  restart(): Promise<void>;
  /** Stops all nodes and removes their data. */
  stop(): Promise<void>;
}

/** Settings, by their Kafka names. */
export type Settings = Readonly<Record<string, string | number>>;

export interface Launch {
  /** The first port of the cluster. With 0 or undefined it uses free ports. */
  readonly port?: number;
  /** Additional environment variables for the nodes. */
  readonly env?: Readonly<Record<string, string>>;
  /** A command that runs each node, such as `taskset --cpu-list 0`. */
  readonly prefix?: readonly string[];
}

export type Durability = 'fsync' | 'page-cache';

/** The partition count of measured topics and of automatically created ones. */
export const PARTITIONS = 6;

/**
 * Apache Kafka removes a deleted topic's files by these broker settings, not by the topic's. By default it waits a
 * minute.
 */
export const QUICK_DELETION = { 'log.segment.delete.delay.ms': 100, 'log.initial.task.delay.ms': 1000 } as const;
