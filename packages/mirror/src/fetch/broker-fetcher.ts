import { type Clock, Errors, type Instant, NO_EPOCH, type Offset } from '@moldau/core';
import { type KafkaClient, KafkaClientError, LATEST } from '@moldau/kafka-client';
import { MirrorStart } from '@moldau/metadata';
import { batchBytes, HEADER_BYTES } from '@moldau/records';
import type { ReplicationQuota } from '@moldau/replication';
import { withinBacklogLimits } from './backlog-limits.ts';
import type { FetchMemory } from './fetch-memory.ts';
import type { FetchOutcome, PartitionCopy } from './partition-copy.ts';
import { fault } from './source-batches.ts';
import { SourceBroker } from './source-broker.ts';
import { causeOfOutOfRange, checkSource, epochToCheck, partitionError } from './source-check.ts';

export interface BrokerFetcherHost {
  readonly clock: Clock;
  readonly quota: ReplicationQuota;
  readonly fetchMemory: FetchMemory;
  /** The mirror's rate limit, or infinity. */
  readonly bytesPerSecond: number;
  /** Takes back a partition whose leader must be looked up again. */
  reroute(copy: PartitionCopy, problem: Error): void;
}

const WAIT_MS = 500;
/** How soon a partition that rests is looked at again. */
const REST_MS = 20;
const PARTITION_BYTES = 2 * 1024 * 1024;
/**
 * Without topic ids or epochs, a source's log may have been replaced unnoticed if more time than this has passed between
 * one Fetch request and the response to the next. It allows for two long polls and a pause of one second.
 */
const UNFENCED_MS = 2 * WAIT_MS + 1000;
const NO_BYTES = Buffer.alloc(0);
const NOTHING_FETCHED = { bytes: 0, batchBytes: 0 };

/**
 * Copies the partitions that one broker of the source leads, over one connection. A partition is fetched only after
 * the source check has passed on that connection. Any error gives the partition back to the host.
 */
export class BrokerFetcher {
  readonly #client: KafkaClient;
  readonly #address: string;
  readonly #host: BrokerFetcherHost;
  /** In the order of the next request: those that were served last come last. */
  readonly #copies = new Set<PartitionCopy>();
  /** When the last request was sent that showed that the source continues the partition's log. Unchecked partitions have no entry. */
  readonly #confirmedAt = new Map<PartitionCopy, Instant>();
  #isRunning = false;
  /** The size of the records in the last round's largest response, and of the first batch in it. */
  #last = NOTHING_FETCHED;

  constructor(client: KafkaClient, address: string, host: BrokerFetcherHost) {
    this.#client = client;
    this.#address = address;
    this.#host = host;
  }

  add(copy: PartitionCopy): void {
    this.#copies.add(copy);
    if (!this.#isRunning) void this.#run();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    let source: SourceBroker | undefined;
    try {
      source = new SourceBroker(await this.#client.connect(this.#address));
      while (this.#dropInactive() > 0) await this.#fetchRound(source);
    } catch (error) {
      for (const copy of this.#copies) this.#giveBack(copy, error as Error);
    }
    source?.connection.close();
    this.#last = NOTHING_FETCHED;
    this.#isRunning = false;
  }

  /** Returns the number of partitions that remain. */
  #dropInactive(): number {
    for (const copy of this.#copies) if (!copy.isActive) this.#remove(copy);
    return this.#copies.size;
  }

  async #fetchRound(source: SourceBroker): Promise<void> {
    const { clock, quota } = this.#host;
    const pausedUntil = quota.pausedUntil(clock.now());
    if (pausedUntil !== undefined) return await this.#client.sleep(pausedUntil - clock.now());
    const allowed = withinBacklogLimits(this.#copies).filter((copy) => copy.mayAppend());
    const awake = () => allowed.filter((copy) => this.#copies.has(copy) && copy.isActive && !copy.isResting);
    await this.#check(
      source,
      awake().filter((copy) => !this.#confirmedAt.has(copy)),
    );
    const ready = awake().filter((copy) => this.#confirmedAt.has(copy));
    if (ready.length === 0) return await this.#client.sleep(REST_MS);
    const requests = [...Map.groupBy(ready, (copy) => requestKey(source, copy)).values()];
    const isAll = ready.length === this.#copies.size && requests.length === 1;
    const reservation = await this.#host.fetchMemory.reserve(this.#last.bytes, this.#last.batchBytes);
    this.#last = NOTHING_FETCHED;
    try {
      for (const copies of requests) await this.#fetch(source, copies, isAll ? WAIT_MS : REST_MS, reservation.maxBytes);
    } finally {
      reservation.release();
    }
  }

  /** Whether a response that arrives now may come from another history of the source. */
  #isDoubtful(source: SourceBroker, copy: PartitionCopy): boolean {
    if (source.fencesTopic(copy) && source.fencesEpoch(copy)) return false;
    return this.#host.clock.now() - this.#confirmedAt.get(copy)! > UNFENCED_MS;
  }

  async #check(source: SourceBroker, copies: readonly PartitionCopy[]): Promise<void> {
    if (copies.length === 0) return;
    const startedAt = this.#host.clock.now();
    for (const copy of copies) this.#confirmedAt.delete(copy);
    const epochs = new Map(copies.map((copy) => [copy, epochToCheck(source, copy)]));
    for (const [copy, epoch] of epochs) if (epoch === NO_EPOCH) epochs.delete(copy);
    const ends = epochs.size === 0 ? undefined : await source.endsOfEpochs(epochs);
    const passed = await Promise.all(
      copies.map((copy) =>
        this.#attempt(source, copy, async () => {
          if (copy.start !== MirrorStart.EARLIEST) return await position(source, copy);
          return await checkSource(source, copy, ends?.get(copy));
        }),
      ),
    );
    for (const copy of copies.filter((_, index) => passed[index])) {
      if (copy.isResting) continue;
      copy.wasChecked = true;
      this.#confirmedAt.set(copy, startedAt);
    }
  }

  async #fetch(
    source: SourceBroker,
    copies: readonly PartitionCopy[],
    maxWaitMs: number,
    reservedBytes: number,
  ): Promise<void> {
    const { clock, quota, bytesPerSecond } = this.#host;
    const offsets = new Map(copies.map((copy) => [copy, copy.log.endOffset]));
    const maxBytes = Math.min(reservedBytes, Math.ceil(bytesPerSecond / 2));
    const [requestedAt, sentAt] = [clock.wall(), clock.now()];
    const { results, throttleMs, recycle } = await source
      .fetch(offsets, { maxWaitMs, maxBytes, partitionMaxBytes: PARTITION_BYTES })
      .catch((error: Error) => Promise.reject(isolateInvalidResponse(error, copies)));
    if (throttleMs > 0) for (const copy of copies) copy.throttledFor(throttleMs);
    // A history that is lost never returns, so a check that passes now also holds for the time of the response.
    const doubtful = [...results.keys()].filter((copy) => this.#isDoubtful(source, copy));
    if (doubtful.length > 0) await this.#check(source, doubtful);
    const isUndisplaced = copies.length === 1 && throttleMs === 0;
    const attempts: Promise<boolean>[] = [];
    let bytes = 0;
    let firstBytes = 0;
    for (const [copy, result] of results) {
      const fetchOffset = offsets.get(copy)!;
      const records = (result.records as Buffer | null) ?? NO_BYTES;
      const [highWatermark, logStartOffset] = [result.highWatermark as Offset, result.logStartOffset as Offset];
      const fetched = { fetchOffset, requestedAt, records, highWatermark, logStartOffset, isUndisplaced };
      const isFirst = bytes === 0;
      const step = () =>
        result.errorCode === Errors.NONE
          ? copy.accept({ ...fetched, isFirst, removedTo: result.compaction.goneTo })
          : fetchFailed(source, copy, result.errorCode, fetchOffset);
      if (isFirst && records.length >= HEADER_BYTES) firstBytes = Math.min(batchBytes(records), records.length);
      bytes += records.length;
      const confirmedAt = this.#confirmedAt.get(copy);
      if (confirmedAt === undefined) continue;
      this.#confirmedAt.set(copy, Math.max(confirmedAt, sentAt) as Instant);
      if (records.length > 0 && (isFirst || records.length >= PARTITION_BYTES / 2)) this.#moveToBack(copy);
      attempts.push(this.#attempt(source, copy, step));
    }
    quota.charge(bytes, clock.now());
    if (bytes > this.#last.bytes) this.#last = { bytes, batchBytes: firstBytes };
    await Promise.all(attempts);
    recycle(); // The logs keep their own references to the memory of what they have appended.
    if (!source.connection.isOpen) throw await source.connection.closed;
  }

  /** Runs a step for one partition and applies its outcome. Returns whether the partition goes on. */
  async #attempt(
    source: SourceBroker,
    copy: PartitionCopy,
    step: () => FetchOutcome | Promise<FetchOutcome>,
  ): Promise<boolean> {
    try {
      const outcome = await step();
      if (outcome === 'done') return true;
      if ('retry' in outcome) {
        if (outcome.dropsConnection) source.connection.close();
        throw new KafkaClientError('broker', outcome.retry);
      }
      await source.confirmTopic(copy);
      copy.stop(outcome);
      this.#confirmedAt.delete(copy);
    } catch (error) {
      this.#giveBack(copy, error as Error);
    }
    return false;
  }

  #moveToBack(copy: PartitionCopy): void {
    if (this.#copies.delete(copy)) this.#copies.add(copy);
  }

  #giveBack(copy: PartitionCopy, problem: Error): void {
    this.#remove(copy);
    this.#host.reroute(copy, problem);
  }

  #remove(copy: PartitionCopy): void {
    this.#copies.delete(copy);
    this.#confirmedAt.delete(copy);
  }
}

/** Partitions with the same key share a Fetch request. */
function requestKey(source: SourceBroker, copy: PartitionCopy): unknown {
  return copy.fetchesAlone || copy.wantsTrailingGap ? copy : source.fencesTopic(copy);
}

/** A response that cannot be decoded does not show which partition is the cause, so each is fetched alone once. */
function isolateInvalidResponse(error: Error, copies: readonly PartitionCopy[]): Error {
  if (!(error instanceof KafkaClientError) || error.kind !== 'malformed') return error;
  for (const copy of copies) copy.fetchesAlone = true;
  const only = copies.length === 1 ? copies[0]! : undefined;
  const outcome = only?.failed(fault('corrupt', only.log.endOffset, error.message));
  if (typeof outcome === 'object' && 'reason' in outcome) only!.stop(outcome);
  return error;
}

/** Resolves the partition's start. If no record is that recent, the copy begins at the end that was read before. */
async function position(source: SourceBroker, copy: PartitionCopy): Promise<FetchOutcome> {
  const latest = await source.offsetAt(copy, LATEST);
  const offset = copy.start === MirrorStart.LATEST ? latest : await source.offsetAt(copy, copy.start);
  await source.confirmTopic(copy);
  copy.position(offset < 0 ? latest : offset);
  return 'done';
}

async function fetchFailed(
  source: SourceBroker,
  copy: PartitionCopy,
  code: number,
  fetchOffset: Offset,
): Promise<FetchOutcome> {
  if (code === Errors.CORRUPT_MESSAGE)
    return copy.failed(fault('corrupt', fetchOffset, 'the source reports that its log is corrupt'));
  if (code !== Errors.OFFSET_OUT_OF_RANGE) throw partitionError(copy, code);
  const cause = await causeOfOutOfRange(source, copy, fetchOffset);
  if (typeof cause !== 'number') return cause;
  await source.confirmTopic(copy);
  copy.skipTo(cause);
  return 'done';
}
