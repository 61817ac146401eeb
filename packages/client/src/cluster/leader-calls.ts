import { Errors, errorInfo, type Instant, MoldauError, type Timestamp } from '@moldau/core';
import { type Method, methods, type Sendable } from '@moldau/rpc';
import type { ClientPorts } from '../client-ports.ts';
import type { TopicPartition } from '../record.ts';
import type { AnyBroker } from './any-broker.ts';
import { callBroker } from './call-broker.ts';
import { type ClusterView, EMPTY_VIEW, updatedView } from './cluster-view.ts';

export interface LeaderCallOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

export interface PartitionResult extends TopicPartition {
  readonly error: number;
  /** With LEADER_NOT_AVAILABLE: the partition has a leader, which has not responded. */
  readonly isLeaderSilent?: true;
}

/** Sends a request about some partitions to their leader. The results are in the same order. */
type SendToLeader<Query, Reply> = (queries: readonly Query[], address: string, timeoutMs: number) => Promise<Reply[]>;

const HEDGE_AFTER_MS = 100;
/**
 * Metadata reaches brokers with a delay, so a topic counts as missing only when no broker has known it for this long.
 */
const MISSING_TOPIC_GRACE_MS = 2000;

/** Sends requests that only partition leaders can serve, such as ListOffsets. */
export class LeaderCalls {
  readonly #ports: ClientPorts;
  readonly #brokers: AnyBroker;
  /** In-flight Metadata requests, keyed by their topics. */
  readonly #views = new Map<
    string,
    { readonly signal: AbortSignal | undefined; readonly view: Promise<ClusterView> }
  >();

  constructor(ports: ClientPorts, brokers: AnyBroker) {
    this.#ports = ports;
    this.#brokers = brokers;
  }

  get wall(): Timestamp {
    return this.#ports.clock.wall();
  }

  /** This client's principal. */
  get principal(): string | undefined {
    return this.#brokers.principal;
  }

  /** Returns one result per query, in order. Partitions with retriable errors are retried until the timeout. */
  async call<Query extends TopicPartition, Request, Reply extends PartitionResult>(
    method: Method<Request, { partitions: Reply[] }>,
    queries: readonly Query[],
    toRequest: (queries: readonly Query[], leftMs: number) => Sendable<Request>,
    { timeoutMs, signal }: LeaderCallOptions,
  ): Promise<(Reply | PartitionResult)[]> {
    const sendToLeader: SendToLeader<Query, Reply> = async (leaderQueries, address, leftMs) => {
      const options = { address, timeoutMs: leftMs, signal };
      const { response } = await callBroker(this.#brokers, method, toRequest(leaderQueries, leftMs), options);
      return response.partitions;
    };
    const { clock } = this.#ports;
    const begin = clock.now();
    const results = new Map<Query, Reply | PartitionResult>();
    /** When a broker last knew each partition. */
    const knownAt = new Map<Query, Instant>();
    for (let remaining = queries; ;) {
      const leftMs = Math.max(begin + timeoutMs - clock.now(), 1);
      const round = this.#round(remaining, sendToLeader, { timeoutMs: leftMs, signal });
      // The errors of an earlier round are more informative than a timeout.
      const found = results.size === 0 ? await round : await round.catch(ignoreUnavailable);
      const now = clock.now();
      for (const [query, result] of found) {
        results.set(query, result);
        if (result.error !== Errors.UNKNOWN_TOPIC_OR_PARTITION) knownAt.set(query, now);
      }
      remaining = remaining.filter((query) =>
        shouldRetry(results.get(query)!.error, now - (knownAt.get(query) ?? begin)),
      );
      if (remaining.length === 0 || !(await this.#brokers.backOffLookup(now - begin, timeoutMs, signal)))
        return queries.map((query) => results.get(query)!);
    }
  }

  async #round<Query extends TopicPartition, Reply extends PartitionResult>(
    queries: readonly Query[],
    send: SendToLeader<Query, Reply>,
    options: LeaderCallOptions,
  ): Promise<(readonly [Query, Reply | PartitionResult])[]> {
    const view = await this.#viewOf([...new Set(queries.map(({ topic }) => topic))], options);
    const byLeader = Map.groupBy(queries, (query) => leaderAddress(view, query));
    const calls = [...byLeader].map(async ([address, leaderQueries]) => {
      const replies =
        address === undefined ? [] : await send(leaderQueries, address, options.timeoutMs).catch(ignoreUnavailable);
      return leaderQueries.map((query, index) => {
        const reply: Reply | undefined = replies[index];
        if (reply === undefined && address !== undefined) return [query, resultOfSilentLeader(query)] as const;
        // The leader may not have learned of a new topic yet, so the metadata decides whether the partition exists.
        const isUnknown = reply === undefined || reply.error === Errors.UNKNOWN_TOPIC_OR_PARTITION;
        return [query, isUnknown ? resultWithoutLeader(view, query) : reply] as const;
      });
    });
    return (await Promise.all(calls)).flat();
  }

  /** Concurrent callers share one Metadata request, because a consumer looks up each of its partitions separately. */
  #viewOf(topics: readonly string[], options: LeaderCallOptions): Promise<ClusterView> {
    const key = topics.join();
    const pending = this.#views.get(key);
    if (pending !== undefined && pending.signal === options.signal) return pending.view;
    const request = { topics, topicIds: [], allTopics: false, createMissing: false, internal: false };
    // Use round robin, because the broker that responded last may be cut off and name a stale leader.
    const metadataOptions = { ...options, hedgeAfterMs: HEDGE_AFTER_MS, roundRobin: true };
    const view = callBroker(this.#brokers, methods.Admin.Metadata, request, metadataOptions)
      .then(({ response }) => updatedView(EMPTY_VIEW, response))
      .finally(() => this.#views.delete(key));
    this.#views.set(key, { signal: options.signal, view });
    return view;
  }
}

function leaderAddress(view: ClusterView, { topic, partition }: TopicPartition): string | undefined {
  return view.brokers.get(view.topics.get(topic)?.partitions[partition]?.leader ?? -1);
}

function resultWithoutLeader(view: ClusterView, { topic, partition }: TopicPartition): PartitionResult {
  if (view.topics.get(topic)?.isUnauthorized) return { topic, partition, error: Errors.TOPIC_AUTHORIZATION_FAILED };
  const known = view.topics.get(topic)?.partitions[partition] !== undefined;
  return { topic, partition, error: known ? Errors.LEADER_NOT_AVAILABLE : Errors.UNKNOWN_TOPIC_OR_PARTITION };
}

function resultOfSilentLeader({ topic, partition }: TopicPartition): PartitionResult {
  return { topic, partition, error: Errors.LEADER_NOT_AVAILABLE, isLeaderSilent: true };
}

/** Ignores an unavailable leader, because the next round looks for a new one. */
function ignoreUnavailable(error: unknown): [] {
  if (error instanceof MoldauError && error.error === 'BROKER_NOT_AVAILABLE') return [];
  throw error;
}

function shouldRetry(error: number, missingMs: number): boolean {
  if (error === Errors.UNKNOWN_TOPIC_OR_PARTITION && missingMs >= MISSING_TOPIC_GRACE_MS) return false;
  return errorInfo(error).retriable;
}
