import { type Instant, NO_LEADER, type NodeId, SECOND, type TopicId, uuidFromBytes } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { Steps } from '@moldau/placement';
import type { messages } from '@moldau/rpc';

type Report = messages.peer.SizeReport;
type TopicSizes = messages.peer.TopicSizes;

/** How old a broker's report may be before the controller requests another, without and with moves in progress. */
const IDLE_REPORT_MS = 10 * SECOND;
const BUSY_REPORT_MS = 2 * SECOND;
/** A broker that has not sent a requested report for this long is not expected to. */
const OVERDUE_MS = 30 * SECOND;
/**
 * Up to this many partitions of a topic are searched in the report itself. A map for each of thousands of small topics
 * would cause long garbage collections.
 */
const SEARCHED_PARTITIONS_MAX = 16;

export interface Disk {
  /** It is -1 if the broker could not measure its disk. */
  readonly totalBytes: number;
  /** It excludes deleted replicas, whose files the broker removes after a delay. */
  readonly usedBytes: number;
}

type Directory = Disk & Pick<messages.peer.DirectorySizes, 'takesReplicas' | 'takesNextMove'>;

/** One broker's disks together, and its replicas. */
export interface BrokerSizes extends Disk {
  /** Empty if the broker has only one log directory, or runs a version that reports only their sum. */
  readonly directories: readonly Directory[];
  /** The directory of each replica that was not in sync, by topic id and partition. */
  readonly copies: ReadonlyMap<string, Directory>;
  readonly replicaBytes: number;
  readonly replicas: ReadonlyMap<TopicId, TopicSizes | Map<number, number>>;
}

/** The sizes that brokers report in their heartbeats. They are soft state, and a new controller requests them again. */
export class SizeReports {
  readonly #received = new Map<NodeId, { readonly report: Report; readonly at: Instant }>();
  readonly #indexed = new WeakMap<Report, BrokerSizes>();
  /** When the controller first requested each report that it still waits for. */
  readonly #requestedAt = new Map<NodeId, Instant>();

  receive(id: NodeId, report: Report, now: Instant): void {
    this.#received.set(id, { report, at: now });
    this.#requestedAt.delete(id);
  }

  forget(id: NodeId): void {
    this.#received.delete(id);
    this.#requestedAt.delete(id);
  }

  /** Returns whether the response to a heartbeat should request a report. */
  request(id: NodeId, isBusy: boolean, now: Instant): boolean {
    const at = this.#received.get(id)?.at;
    if (at !== undefined && now - at < (isBusy ? BUSY_REPORT_MS : IDLE_REPORT_MS)) return false;
    if (!this.#requestedAt.has(id)) this.#requestedAt.set(id, now);
    return true;
  }

  /** Indexes the new reports. A heartbeat only stores its report, because it may list thousands of replicas (O9). */
  *read(now: Instant): Steps<Sizes> {
    const brokers = new Map<NodeId, BrokerSizes>();
    for (const [id, { report }] of [...this.#received]) {
      const sizes = this.#indexed.get(report) ?? (yield* indexReport(report));
      this.#indexed.set(report, sizes);
      brokers.set(id, sizes);
    }
    const overdue = [...this.#requestedAt].filter(([, at]) => now - at >= OVERDUE_MS).map(([id]) => id);
    return new Sizes(brokers, new Set(overdue));
  }
}

export class Sizes {
  readonly brokers: ReadonlyMap<number, BrokerSizes>;
  readonly #overdue: ReadonlySet<number>;

  constructor(brokers: ReadonlyMap<number, BrokerSizes>, overdue: ReadonlySet<number>) {
    this.brokers = brokers;
    this.#overdue = overdue;
  }

  /** Whether the broker's last report is recent. */
  hasReported(id: number): boolean {
    return this.brokers.has(id) && !this.#overdue.has(id);
  }

  knowsDisk(id: number): boolean {
    return this.hasReported(id) && this.brokers.get(id)!.totalBytes > 0;
  }

  /** Whether waiting would not help: the broker's report is overdue, or it cannot measure its disk. */
  failsToReport(id: number): boolean {
    return this.#overdue.has(id) || (this.brokers.has(id) && !this.knowsDisk(id));
  }

  /** Whether the size of the partition is unknown, although its leader could report it (O5). */
  awaitsLeader({ leader, isr }: PartitionRegistration): boolean {
    return leader !== NO_LEADER && !isr.some((id) => this.hasReported(id));
  }

  /** How many bytes the broker's disks can take below `maxPercent`, or undefined if their size was never reported. */
  freeBytes(id: number, maxPercent: number): number | undefined {
    const disk = this.brokers.get(id);
    if (disk === undefined || disk.totalBytes <= 0) return undefined;
    const open = disk.directories.filter(({ takesReplicas }) => takesReplicas);
    if (open.length === 0) return spaceBelow(maxPercent, disk);
    return open.reduce((sum, directory) => sum + Math.max(0, spaceBelow(maxPercent, directory)), 0);
  }

  /** What fits below `maxPercent` into the log directory that the broker chooses next. Unlimited if it has only one. */
  nextMoveBytes(id: number, maxPercent: number): number {
    const next = this.brokers.get(id)?.directories.filter(({ takesNextMove }) => takesNextMove) ?? [];
    return next.reduce((least, directory) => Math.min(least, spaceBelow(maxPercent, directory)), Infinity);
  }

  /** The log directory into which a broker that has several was copying the partition. */
  diskOfCopy(id: number, { topicId, partition }: PartitionRegistration): Disk | undefined {
    const copies = this.brokers.get(id)?.copies;
    return copies?.size ? copies.get(`${topicId}/${partition}`) : undefined;
  }

  /** The bytes that the broker has of the partition, or 0 if it has reported none. */
  ofReplica(id: number, { topicId, partition }: PartitionRegistration): number {
    const topic = this.brokers.get(id)?.replicas.get(topicId);
    if (topic === undefined) return 0;
    return (topic instanceof Map ? topic.get(partition) : topic.bytes[topic.partitions.indexOf(partition)]) ?? 0;
  }

  /** The size of the largest replica, or undefined if no ISR or ELR member has reported. */
  ofPartition(partition: PartitionRegistration): number | undefined {
    const hasReported = (id: NodeId) => this.brokers.has(id);
    if (!partition.isr.some(hasReported) && !partition.elr.some(hasReported)) return undefined;
    return partition.replicas.reduce((largest, id) => Math.max(largest, this.ofReplica(id, partition)), 0);
  }
}

export function spaceBelow(maxPercent: number, { totalBytes, usedBytes }: Disk): number {
  return (totalBytes * maxPercent) / 100 - usedBytes;
}

function diskOf({ totalBytes, usableBytes, deletedBytes }: Report | messages.peer.DirectorySizes): Disk {
  return { totalBytes, usedBytes: totalBytes - usableBytes - deletedBytes };
}

function* indexDirectories(report: Report): Steps<Pick<BrokerSizes, 'directories' | 'copies'>> {
  const directories: Directory[] = [];
  const copies = new Map<string, Directory>();
  for (const reported of report.directories) {
    const { takesReplicas, takesNextMove } = reported;
    const directory = { ...diskOf(reported), takesReplicas, takesNextMove };
    directories.push(directory);
    for (const { topicId, partitions } of reported.copies) {
      if (topicId.length !== 16) continue;
      const id = uuidFromBytes(topicId);
      for (const partition of partitions) {
        copies.set(`${id}/${partition}`, directory);
        yield 1;
      }
    }
  }
  return { directories, copies };
}

function* indexReport(report: Report): Steps<BrokerSizes> {
  const replicas = new Map<TopicId, TopicSizes | Map<number, number>>();
  let replicaBytes = 0;
  for (const topic of report.topics) {
    const { topicId, partitions, bytes } = topic;
    yield 2;
    if (topicId.length !== 16 || partitions.length === 0) continue;
    const sizes = partitions.length > SEARCHED_PARTITIONS_MAX ? new Map<number, number>() : undefined;
    replicas.set(uuidFromBytes(topicId) as TopicId, sizes ?? topic);
    for (const [index, partition] of partitions.entries()) {
      sizes?.set(partition, bytes[index] ?? 0);
      replicaBytes += bytes[index] ?? 0;
      yield 1;
    }
  }
  return { ...diskOf(report), ...(yield* indexDirectories(report)), replicaBytes, replicas };
}
