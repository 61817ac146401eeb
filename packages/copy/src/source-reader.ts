import { byTopic, type Compaction, Errors, getOrCreate, MoldauError, partitionName, ZERO_UUID } from '@moldau/core';
import {
  brokerError,
  EARLIEST,
  type KafkaClient,
  KafkaClientError,
  type KafkaConnection,
  LATEST,
  listOffsets,
} from '@moldau/kafka-client';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { baseOffset, leaderEpochOf, nextOffset, recordCountOf } from '@moldau/records';
import { type ConvertedBatch, convertBatches } from './convert-batches.ts';
import { startOverRemedy } from './copy-error.ts';
import type { CopyOptions } from './copy-options.ts';
import type { CopyState } from './copy-state.ts';
import { type FetchedBatch, type FetchedPartition, fetchedBatches } from './fetched-batches.ts';
import type { PartitionCopy } from './partition-copy.ts';
import { FETCH_BY_NAME, scanLog } from './scan-log.ts';
import { recreatedMessage } from './survey-topics.ts';

export interface ReadBatch extends ConvertedBatch {
  readonly copy: PartitionCopy;
}

/** A partition in a request, with the leader epoch from the metadata. */
interface Reading {
  readonly topic: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly copy: PartitionCopy;
}

type EpochEnd = ResponseOf<'offsetForLeaderEpoch'>['topics'][number]['partitions'][number];

const MAX_WAIT_MS = 500;
const POLL_MS = 250;
const RETRY_MS = 250;
const RESPONSE_BYTES = 8 * 1024 * 1024;
const PARTITION_BYTES = 1024 * 1024;
const READ_COMMITTED = 1;
/** A leader change causes errors for a moment. They are reported only if they last. */
const QUIET_MS = 5000;

/**
 * Fetches the committed records of many partitions, with one request in flight for each leader. The next response is
 * on its way while the caller writes the last one.
 */
export class SourceReader {
  readonly #options: CopyOptions;
  readonly #client: KafkaClient;
  readonly #state: CopyState;
  readonly #copies: ReadonlyMap<string, PartitionCopy>;
  readonly #connections = new Map<string, KafkaConnection>();
  /** The work in progress, by the address of the leader. The empty key stands for the refresh of the metadata. */
  readonly #tasks = new Map<string, Promise<void>>();
  /** For each finished task, the step that applies its result. Only `poll` changes a position. */
  readonly #finished: (() => ReadBatch[])[] = [];
  readonly #busy = new Set<PartitionCopy>();
  /** The partitions that wait for fresh metadata after an error. */
  readonly #failed = new Set<PartitionCopy>();
  readonly #failingSince = new Map<PartitionCopy, number>();
  /** The leader epoch in which the source last confirmed that it still has what was copied. */
  readonly #checkedEpochs = new Map<PartitionCopy, number>();
  #round = 0;
  #isClosed = false;

  constructor(options: CopyOptions, state: CopyState, copies: ReadonlyMap<string, PartitionCopy>) {
    this.#options = options;
    this.#client = options.source;
    this.#state = state;
    this.#copies = copies;
  }

  /** Returns about `size.bytes` of the next batches, or none after a short wait. The position of each partition moves past them. */
  async poll(): Promise<ReadBatch[]> {
    this.#startTasks();
    if (this.#finished.length === 0) await Promise.race([...this.#tasks.values(), this.#client.sleep(POLL_MS)]);
    const batches: ReadBatch[] = [];
    for (let left = this.#state.size.bytes; left > 0 && this.#finished.length > 0;)
      for (const batch of this.#finished.shift()!()) {
        batches.push(batch);
        left -= batch.bytes.length;
      }
    this.#startTasks();
    return batches;
  }

  close(): void {
    this.#isClosed = true;
    for (const connection of this.#connections.values()) connection.close();
  }

  #startTasks(): void {
    const byLeader = new Map<string, Reading[]>();
    for (const copy of this.#copies.values()) {
      const { source } = copy.plan;
      if (this.#busy.has(copy) || this.#failed.has(copy)) continue;
      if (copy.position.sourceOffset >= this.#state.limitOf(source)) continue;
      const leader = this.#client.leaderOf(source.topic, source.partition);
      if (leader === undefined) this.#onError(copy, Errors.LEADER_NOT_AVAILABLE);
      if (leader === undefined || this.#tasks.has(leader.address)) continue;
      getOrCreate(byLeader, leader.address, () => []).push({ ...source, leaderEpoch: leader.leaderEpoch, copy });
    }
    for (const [address, led] of byLeader)
      this.#start(
        address,
        led.map(({ copy }) => copy),
        () => this.#read(address, led),
      );
    const failed = [...this.#failed];
    if (failed.length > 0 && !this.#tasks.has('')) this.#start('', failed, () => this.#refresh(failed));
  }

  #start(key: string, copies: readonly PartitionCopy[], work: () => Promise<() => ReadBatch[]>): void {
    for (const copy of copies) this.#busy.add(copy);
    const onFailure = (error: unknown) => (): ReadBatch[] => {
      if (!(error instanceof KafkaClientError) || !error.retriable) throw error;
      for (const copy of copies) this.#retryLater(copy, error.message);
      return [];
    };
    const finish = (apply: () => ReadBatch[]) =>
      void this.#finished.push(() => {
        this.#tasks.delete(key);
        for (const copy of copies) this.#busy.delete(copy);
        return apply();
      });
    this.#tasks.set(key, work().catch(onFailure).then(finish));
  }

  async #refresh(copies: readonly PartitionCopy[]): Promise<() => ReadBatch[]> {
    await this.#client.sleep(RETRY_MS);
    const { topics } = await this.#client.metadata([...new Set(copies.map(({ plan }) => plan.source.topic))]);
    return () => {
      for (const copy of copies) {
        const { source, target } = copy.plan;
        const ids = [topics.get(source.topic)?.topicId ?? ZERO_UUID, copy.position.sourceTopicId];
        if (!ids.includes(ZERO_UUID) && ids[0] !== ids[1])
          this.#state.stopTopic(source.topic, recreatedMessage(source.topic, target.topic));
        this.#failed.delete(copy);
      }
      return [];
    };
  }

  async #read(address: string, led: readonly Reading[]): Promise<() => ReadBatch[]> {
    const connection = await this.#connect(address);
    const unchecked = led.filter(({ copy, leaderEpoch }) => this.#checkedEpochs.get(copy) !== leaderEpoch);
    if (unchecked.length > 0) return await this.#checkEpochs(connection, unchecked);
    // A full response favors the partitions at the start of the request, so each comes first in turn.
    const first = this.#round++ % led.length;
    const { request, options } = fetchRequest([...led.slice(first), ...led.slice(0, first)], this.#state.size.bytes);
    const requestedAt = this.#options.clock.wall();
    const response = await connection.request('fetch', request, options);
    if (response.errorCode !== Errors.NONE) throw brokerError(response.errorCode, `cannot fetch from ${address}`);
    const results = matchPartitions(led, response);
    const outOfRange = results.filter(([, { errorCode }]) => errorCode === Errors.OFFSET_OUT_OF_RANGE);
    const partitions = outOfRange.map(([{ plan }]) => plan.source);
    const starts = await listOffsets(this.#client, partitions, EARLIEST);
    const ends = await listOffsets(this.#client, partitions, LATEST);
    const isIdle = response.throttleTimeMs === 0 && results.every(([, { records }]) => !records?.length);
    return () => {
      for (const [index, [copy]] of outOfRange.entries()) this.#onOutOfRange(copy, starts[index]!, ends[index]!);
      return results.flatMap(([copy, fetched]) => {
        const batches = this.#take(copy, fetched, isIdle);
        if (fetched.errorCode === Errors.NONE) copy.noteSourceEnd(fetched.highWatermark, requestedAt);
        return batches;
      });
    };
  }

  async #connect(address: string): Promise<KafkaConnection> {
    const known = this.#connections.get(address);
    if (known?.isOpen) return known;
    const connection = await this.#client.connect(address);
    this.#connections.set(address, connection);
    if (this.#isClosed) connection.close();
    return connection;
  }

  /** After an unclean election, a Fetch request would continue in another history of the log without an error. */
  async #checkEpochs(connection: KafkaConnection, led: readonly Reading[]): Promise<() => ReadBatch[]> {
    const hasEpochs = connection.versionOf('offsetForLeaderEpoch') !== undefined;
    const queried = led.filter(
      ({ copy, leaderEpoch }) => hasEpochs && leaderEpoch >= 0 && copy.position.sourceEpoch >= 0,
    );
    const topics = byTopic(queried).map(([topic, own]) => ({
      topic,
      partitions: own.map(({ partition, leaderEpoch, copy }) => ({
        partition,
        currentLeaderEpoch: leaderEpoch,
        leaderEpoch: copy.position.sourceEpoch,
      })),
    }));
    const response =
      topics.length === 0
        ? { topics: [] }
        : await connection.request('offsetForLeaderEpoch', { replicaId: -1, topics });
    const results = new Map(
      response.topics.flatMap(({ topic, partitions }) =>
        partitions.map((result) => [partitionName({ topic, partition: result.partition }), result] as const),
      ),
    );
    const steps: (() => unknown)[] = [];
    for (const reading of led) steps.push(await this.#checkEpoch(reading, results.get(reading.copy.name)));
    return () => {
      for (const step of steps) step();
      return [];
    };
  }

  /** Returns the step that applies the result. */
  async #checkEpoch({ copy, leaderEpoch }: Reading, end: EpochEnd | undefined): Promise<() => unknown> {
    const { errorCode = Errors.NONE, endOffset = -1, leaderEpoch: found = -1 } = end ?? {};
    const { sourceOffset, sourceEpoch } = copy.position;
    const pass = () => this.#checkedEpochs.set(copy, leaderEpoch);
    if (errorCode !== Errors.NONE) return () => this.#onError(copy, errorCode);
    if (endOffset >= 0 && endOffset < sourceOffset) return () => this.#onTruncated(copy, endOffset);
    if (found < 0 || found >= sourceEpoch) return pass;
    // A replica that copied a compacted log does not know the epochs whose batches are all gone. But if it has a batch in
    // place of the last copied one, that is of another epoch.
    const batches = scanLog(this.#client, copy.plan.source, sourceOffset - 1, sourceOffset, 'read_uncommitted');
    if (!copy.plan.isSourceCompacted || !(await batches.next()).done) return () => this.#onTruncated(copy, undefined);
    if (this.#options.mayMissDeletions) return pass;
    const cause = 'the source has neither the last copied batch nor its leader epoch, so it may have truncated its log';
    return () => this.#stop(copy, `${cause}; ${copyWholeRemedy(copy)}`);
  }

  #take(copy: PartitionCopy, fetched: FetchedPartition, isIdle: boolean): ReadBatch[] {
    if (fetched.errorCode === Errors.OFFSET_OUT_OF_RANGE) return [];
    if (fetched.errorCode !== Errors.NONE) {
      this.#onError(copy, fetched.errorCode);
      return [];
    }
    this.#failingSince.delete(copy);
    copy.sourceEnd = fetched.highWatermark;
    copy.idleFetches = isIdle && fetched.lastStableOffset === fetched.highWatermark ? copy.idleFetches + 1 : 0;
    copy.trimHistory(fetched.logStartOffset);
    const from = copy.position.sourceOffset;
    const limit = this.#state.limitOf(copy.plan.source);
    if (from >= limit) return [];
    const { batches: all, problem } = fetchedBatches(fetched, from);
    const batches = all.filter(({ bytes }) => baseOffset(bytes) < limit);
    if (all.length === 0 && problem !== undefined) this.#stop(copy, `cannot read a batch of the source: ${problem}`);
    const spansLimit = all.length > 0 && batches.length === 0;
    const endsInGap = spansLimit || (copy.isDrained && from < copy.sourceEnd);
    const compaction = fetched.compaction.removedTo < 0 ? undefined : fetched.compaction;
    if ((endsInGap || hasGaps(batches, from)) && this.#stopsAtGap(copy, compaction)) return [];
    if (spansLimit) copy.update({ sourceOffset: limit, sourceEpoch: -1 }); // A gap spans the limit.
    const last = batches.at(-1)?.bytes;
    if (last === undefined) return [];
    try {
      const visible = batches.filter(({ isVisible }) => isVisible).map(({ bytes }) => bytes);
      const converted = convertBatches(visible, { from, end: limit }, copy.plan.maxBatchBytes);
      const compactedTo = copy.markAfter(compaction);
      copy.update({ sourceOffset: Math.min(nextOffset(last), limit), sourceEpoch: leaderEpochOf(last), compactedTo });
      return converted.map((batch) => ({ ...batch, copy }));
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      this.#stop(copy, `cannot decode the next records of the source: ${error.message}`);
      return [];
    }
  }

  /** A key whose tombstone is gone would keep its old value on the target. */
  #stopsAtGap(copy: PartitionCopy, compaction?: Compaction): boolean {
    if (this.#options.mayMissDeletions || !copy.mayMissDeletions(this.#options.clock.wall(), compaction)) return false;
    this.#stop(
      copy,
      `the source has compacted records that are older than its delete.retention.ms, so deleted keys may keep their values on the target; ${copyWholeRemedy(copy)}`,
    );
    copy.idleFetches = 0;
    return true;
  }

  #onOutOfRange(copy: PartitionCopy, logStart: number, logEnd: number): void {
    const { sourceOffset } = copy.position;
    if (logStart > sourceOffset) {
      if (this.#stopsAtGap(copy)) return;
      this.#state.skippedOffsets += logStart - sourceOffset;
      this.#options.notify(
        `${copy.name}: the source deleted offsets ${sourceOffset} to ${logStart - 1} before they were copied`,
      );
      copy.skipTo(logStart);
    } else if (logEnd < sourceOffset) this.#onTruncated(copy, logEnd);
    else this.#retryLater(copy, `offset ${sourceOffset} of ${copy.name} is out of range on the source`);
  }

  #onTruncated(copy: PartitionCopy, offset: number | undefined): void {
    const remedy = `the target may hold the only copy of those records; ${startOverRemedy(copy.plan.target.topic)}`;
    this.#stop(
      copy,
      `the source has truncated its log${offset === undefined ? '' : ` to offset ${offset}`}; ${remedy}`,
    );
  }

  #onError(copy: PartitionCopy, code: number): void {
    const error = brokerError(code, `cannot fetch ${copy.name} from the source`);
    if (error.retriable || code === Errors.UNKNOWN_SERVER_ERROR) this.#retryLater(copy, error.message);
    else this.#stop(copy, error.message);
  }

  #retryLater(copy: PartitionCopy, message: string): void {
    const now = this.#options.clock.now();
    const since = this.#failingSince.get(copy) ?? now;
    this.#failingSince.set(copy, since);
    this.#failed.add(copy);
    if (now - since >= QUIET_MS) this.#state.warn('fetch', message);
  }

  #stop(copy: PartitionCopy, cause: string): void {
    const { sourceOffset } = copy.position;
    this.#state.stopPartition(copy.plan.source, sourceOffset, `${copy.name} stops at offset ${sourceOffset}: ${cause}`);
  }
}

function copyWholeRemedy({ plan }: PartitionCopy): string {
  return `${startOverRemedy(plan.target.topic)}; to continue instead, add --accept-missed-deletions`;
}

/** Whether an offset from `from` up to the end of the batches has no record. */
function hasGaps(batches: readonly FetchedBatch[], from: number): boolean {
  let next = from;
  for (const { bytes } of batches) {
    if (baseOffset(bytes) > next || recordCountOf(bytes) < nextOffset(bytes) - baseOffset(bytes)) return true;
    next = nextOffset(bytes);
  }
  return false;
}

/** Names the topics by id where possible, because a topic of the same name may be another one. */
function fetchRequest(led: readonly Reading[], bytes: number) {
  const hasIds = led.every(({ copy }) => copy.position.sourceTopicId !== ZERO_UUID);
  const topics = byTopic(led).map(([topic, own]) => ({
    topic,
    topicId: own[0]!.copy.position.sourceTopicId,
    partitions: own.map(({ partition, leaderEpoch, copy }) => ({
      partition,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset: copy.position.sourceOffset,
      partitionMaxBytes: PARTITION_BYTES,
    })),
  }));
  return {
    request: {
      maxWaitMs: MAX_WAIT_MS,
      minBytes: 1,
      maxBytes: Math.min(bytes, RESPONSE_BYTES),
      isolationLevel: READ_COMMITTED,
      wantsCompaction: led.some(({ copy }) => copy.plan.isSourceCompacted),
      topics,
    },
    options: hasIds ? {} : { maxVersion: FETCH_BY_NAME },
  };
}

function matchPartitions(led: readonly Reading[], response: ResponseOf<'fetch'>) {
  const names = new Map(led.map(({ topic, copy }) => [copy.position.sourceTopicId, topic]));
  const waiting = new Map(led.map(({ copy }) => [copy.name, copy]));
  return response.responses.flatMap(({ topic, topicId, partitions }) =>
    partitions.flatMap((fetched) => {
      const name = partitionName({ topic: topic || (names.get(topicId) ?? ''), partition: fetched.partitionIndex });
      const copy = waiting.get(name);
      waiting.delete(name);
      return copy === undefined ? [] : [[copy, fetched] as const];
    }),
  );
}
