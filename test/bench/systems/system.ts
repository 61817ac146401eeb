/** One cluster that runs, ours or another's. Its nodes have the ids 1, 2, … in the order of the lists here. */
export interface System {
  readonly name: string;
  readonly bootstrap: string;
  /** The file of the certificate that its clients trust. Without one they speak no TLS. */
  readonly authority?: string;
  /** Of its nodes, each a process. */
  readonly pids: readonly number[];
  /** Where each node keeps its partitions. */
  readonly directories: readonly string[];
  /** `performance.now()` when its first process was started. */
  readonly launchedAt: number;
  /** As `kill -9` does. Resolves when the process is gone. */
  kill(id: number): Promise<void>;
  /** Starts a node that was killed. May resolve before it serves. */
  start(id: number): Promise<void>;
  /** Stops and starts all nodes. Resolves before they serve. */
  restart(): Promise<void>;
  /** Removes its data too. */
  stop(): Promise<void>;
}

/** Of all nodes, by their names in Kafka. */
export type Settings = Readonly<Record<string, string | number>>;

export interface Launch {
  /** The first of its ports; 0 or none for free ones. */
  readonly port?: number;
  /** Of its nodes, beside that of this process. */
  readonly env?: Readonly<Record<string, string>>;
}

export type Durability = 'fsync' | 'page-cache';

/** Of each topic that is measured, and of one that a client asks for first. */
export const PARTITIONS = 6;

/** Apache Kafka removes the files of deleted topics by these settings, not by the topic's own; else it takes a minute. */
export const QUICK_DELETION = { 'log.segment.delete.delay.ms': 100, 'log.initial.task.delay.ms': 1000 } as const;
