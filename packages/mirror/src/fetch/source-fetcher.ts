import { isDeepStrictEqual } from 'node:util';
import {
  type Clock,
  Errors,
  errorFields,
  getOrCreate,
  type Instant,
  instantAfter,
  type LeaderEpoch,
  type Logger,
  NO_EPOCH,
  type Timer,
  type Timers,
  ZERO_UUID,
} from '@moldau/core';
import { type ClusterMetadata, type KafkaClient, KafkaClientError } from '@moldau/kafka-client';
import type { Mirror } from '@moldau/metadata';
import { ReplicationQuota } from '@moldau/replication';
import { COPY_AGAIN } from '../mirror-error.ts';
import { BrokerFetcher, type BrokerFetcherHost } from './broker-fetcher.ts';
import type { FetchMemory } from './fetch-memory.ts';
import type { PartitionCopy } from './partition-copy.ts';
import { fault } from './source-batches.ts';
import { partitionError } from './source-check.ts';

export interface SourceFetcherPorts {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Returns a new client of the mirror's source. */
  openSource(mirror: Mirror): Promise<KafkaClient>;
}

/** The client of one definition of the mirror, and its fetchers by address. */
interface Session {
  readonly client: KafkaClient;
  readonly fetchers: Map<string, BrokerFetcher>;
}

const BACKOFF_MS = 50;
const BACKOFF_MS_MAX = 1000;
/** A broker with stale metadata may describe an earlier topic of the same name for a moment. */
const RECREATED_AFTER_MS = 5000;
/** The same problem is logged at most this often. */
const LOG_INTERVAL_MS = 60_000;

/** Finds the source's leader for each partition that this broker copies for one mirror, and hands it to a fetcher. */
export class SourceFetcher implements BrokerFetcherHost {
  readonly clock: Clock;
  readonly quota = new ReplicationQuota();
  readonly fetchMemory: FetchMemory;
  readonly #ports: SourceFetcherPorts;
  readonly #copies = new Set<PartitionCopy>();
  /** The partitions that no fetcher has. */
  readonly #unrouted = new Set<PartitionCopy>();
  /** Since when the source has described another topic under the partition's name. */
  readonly #otherTopicSince = new WeakMap<PartitionCopy, Instant>();
  #mirror: Mirror;
  #session: Session | undefined;
  #timer: Timer | undefined;
  #isRouting = false;
  #backoffMs = 0;
  #routedAt = Number.NEGATIVE_INFINITY;
  #loggedAt = Number.NEGATIVE_INFINITY;

  constructor(mirror: Mirror, ports: SourceFetcherPorts, fetchMemory: FetchMemory) {
    this.fetchMemory = fetchMemory;
    this.clock = ports.clock;
    this.#ports = ports;
    this.#mirror = mirror;
    this.quota.bytesPerSecond = this.bytesPerSecond;
  }

  get bytesPerSecond(): number {
    return this.#mirror.maxBytesPerSecond || Number.POSITIVE_INFINITY;
  }

  get isEmpty(): boolean {
    return this.#copies.size === 0;
  }

  add(copy: PartitionCopy): void {
    this.#copies.add(copy);
    this.#unrouted.add(copy);
    this.#schedule();
  }

  /** The partition's fetcher drops it by itself. With the last partition, the connections close. */
  remove(copy: PartitionCopy): void {
    this.#copies.delete(copy);
    this.#unrouted.delete(copy);
    if (!this.isEmpty) return;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#disconnect();
  }

  alter(mirror: Mirror): void {
    const connectsAlike = isDeepStrictEqual(connectionOf(mirror), connectionOf(this.#mirror));
    this.#mirror = mirror;
    this.quota.bytesPerSecond = this.bytesPerSecond;
    if (!connectsAlike) this.#disconnect();
  }

  reroute(copy: PartitionCopy, problem: Error): void {
    if (!this.#copies.has(copy) || !copy.isActive) return;
    this.#report(copy, problem);
    this.#unrouted.add(copy);
    this.#schedule();
  }

  #disconnect(): void {
    this.#session?.client.close();
    this.#session = undefined;
  }

  /** The pause grows while lookups follow each other closely. */
  #schedule(): void {
    if (this.#timer !== undefined || this.#isRouting || this.#unrouted.size === 0) return;
    const now = this.clock.now();
    const isRepeated = now - this.#routedAt < BACKOFF_MS_MAX;
    this.#backoffMs = isRepeated ? Math.min(Math.max(2 * this.#backoffMs, BACKOFF_MS), BACKOFF_MS_MAX) : 0;
    this.#timer = this.#ports.timers.at(instantAfter(now, this.#backoffMs), () => void this.#route());
  }

  async #route(): Promise<void> {
    this.#timer = undefined;
    this.#isRouting = true;
    const copies = [...this.#unrouted];
    try {
      const session = this.#session ?? (await this.#connect());
      const metadata = await session.client.metadata([...new Set(copies.map(({ topic }) => topic))]);
      for (const copy of copies) if (this.#unrouted.has(copy)) this.#assign(copy, metadata, session);
    } catch (error) {
      for (const copy of copies) this.#report(copy, error as Error);
    }
    this.#isRouting = false;
    this.#routedAt = this.clock.now();
    this.#schedule();
  }

  async #connect(): Promise<Session> {
    const mirror = this.#mirror;
    const session = { client: await this.#ports.openSource(mirror), fetchers: new Map() };
    if (mirror === this.#mirror && !this.isEmpty) this.#session = session;
    else session.client.close();
    return session;
  }

  #assign(copy: PartitionCopy, { topics }: ClusterMetadata, { client, fetchers }: Session): void {
    const topic = topics.get(copy.topic);
    const leader = client.leaderOf(copy.topic, copy.partition);
    const { sourceTopicId } = copy.mirrorTopic;
    const hasIds = topic !== undefined && topic.topicId !== ZERO_UUID && sourceTopicId !== ZERO_UUID;
    const isEpochBack =
      leader !== undefined && leader.leaderEpoch !== NO_EPOCH && leader.leaderEpoch < copy.lastSourceEpoch;
    if (hasIds ? topic.topicId !== sourceTopicId : isEpochBack) return this.#sawOtherTopic(copy);
    this.#otherTopicSince.delete(copy);
    // A deposed leader may lack records that were copied from its successor.
    if (isEpochBack) return this.#report(copy, partitionError(copy, Errors.FENCED_LEADER_EPOCH));
    if (leader === undefined) {
      const partition = topic?.partitions[copy.partition];
      const code = partition ? Errors.LEADER_NOT_AVAILABLE : topic?.errorCode || Errors.UNKNOWN_TOPIC_OR_PARTITION;
      return this.#report(copy, partitionError(copy, code));
    }
    copy.sourceLeaderEpoch = leader.leaderEpoch as LeaderEpoch;
    const fetcher = getOrCreate(fetchers, leader.address, () => new BrokerFetcher(client, leader.address, this));
    this.#unrouted.delete(copy);
    fetcher.add(copy);
  }

  #sawOtherTopic(copy: PartitionCopy): void {
    const since = this.#otherTopicSince.get(copy) ?? this.clock.now();
    this.#otherTopicSince.set(copy, since);
    const cause = `topic '${copy.topic}' was deleted and created again on the source`;
    this.#report(copy, new KafkaClientError('broker', cause));
    if (this.clock.now() - since < RECREATED_AFTER_MS) return;
    copy.stop(fault('recreated', copy.log.endOffset, `${cause}; fail over, or ${COPY_AGAIN}`));
    if (!copy.isActive) this.#unrouted.delete(copy);
  }

  #report(copy: PartitionCopy, problem: Error): void {
    if (problem instanceof KafkaClientError && problem.kind === 'closed') return;
    const isLasting = copy.problem !== undefined;
    copy.problem = problem;
    if (!isLasting || this.clock.now() - this.#loggedAt < LOG_INTERVAL_MS) return;
    this.#loggedAt = this.clock.now();
    const fields = { mirror: this.#mirror.name, topic: copy.local.topicName, partition: copy.partition };
    this.#ports.logger.warn('a mirror cannot fetch, and keeps trying', { ...fields, ...errorFields(problem) });
  }
}

function connectionOf({ id, bootstrapServers, settings, sealedSecrets }: Mirror): unknown {
  return { id, bootstrapServers, settings, sealedSecrets };
}
