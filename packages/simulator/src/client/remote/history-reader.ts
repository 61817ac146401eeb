import { Errors, type Ports, type Random, sleep, type TopicId, type TopicPartition } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { decodeBatch, nextOffset } from '@moldau/records';
import type { CommittedHistory } from '../../checks/remote/committed-history.ts';
import type { RemoteChecks } from '../../checks/remote/remote-checks.ts';
import { fail } from '../../checks/violation.ts';
import type { Fetched, LeaderClient } from './leader-client.ts';

interface Target extends TopicPartition {
  readonly topicId: TopicId;
  readonly history: CommittedHistory;
  /** Whether the records are never deleted. */
  readonly isLasting: boolean;
}

interface Query {
  readonly from: number;
  readonly isCommitted: boolean;
}

const PAUSE_MS = 400;
/** How often a reader fetches the same offset before it seeks elsewhere. */
const ATTEMPTS = 4;
const SEARCH_CHANCE = 0.3;

/** TS3: seeks to old offsets and times of a topic, and compares what it gets with the history of its records. */
export class HistoryReader {
  /** Each counts only the responses from below the leader's local start. */
  readonly fetches = { name: 'TS3 the store gives the same records and aborted transactions', compared: 0 };
  readonly searches = { name: 'TS3 a search by time finds the same record in the store', compared: 0 };
  isStopped = false;
  readonly #image: ClusterImage;
  readonly #checks: RemoteChecks;
  readonly #localStartOf: (place: TopicPartition) => number;

  constructor(image: ClusterImage, checks: RemoteChecks, localStartOf: (place: TopicPartition) => number) {
    this.#image = image;
    this.#checks = checks;
    this.#localStartOf = localStartOf;
  }

  async run(ports: Ports, client: LeaderClient, topicName: string, isLasting: boolean): Promise<void> {
    const { random } = ports;
    while (!this.isStopped) {
      await sleep(ports, random.next() * 2 * PAUSE_MS);
      const topic = this.#image.topicNamed(topicName);
      if (topic === undefined) continue;
      const partition = random.integer(topic.partitions.length);
      const history = this.#checks.historyOf(topic.id, partition);
      if (history === undefined || history.endOffset === 0) continue;
      const target = { topic: topicName, topicId: topic.id, partition, history, isLasting };
      if (isLasting && random.next() < SEARCH_CHANCE) await this.#search(random, client, target);
      else await this.#fetch(random, client, target);
    }
  }

  async #fetch(random: Random, client: LeaderClient, target: Target): Promise<void> {
    const { topic, topicId, partition, history } = target;
    const query = { from: random.integer(history.endOffset), isCommitted: random.next() < 0.5 };
    const { from, isCommitted } = query;
    // A broker forgets the epochs of deleted records.
    const lastFetchedEpoch = target.isLasting && random.next() < 0.5 ? history.epochAt(from - 1) : -1;
    const options = { topicId, isCommitted, lastFetchedEpoch, maxBytes: 200 + random.integer(5000) };
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const isRemote = from < this.#localStartOf(target);
      const fetched = await client.fetch(target, from, options);
      const problem = difference(query, fetched, history, this.#deletedBelow(target));
      if (problem !== undefined) fail(this.fetches, `a fetch of ${topic}-${partition} at offset ${from} ${problem}`);
      if (fetched.error === Errors.OFFSET_OUT_OF_RANGE) return;
      if (fetched.batches.length === 0) continue;
      if (isRemote) this.fetches.compared++;
      return;
    }
  }

  /** Searches for the time of a committed record or the moment before it, so there always is a match. */
  async #search(random: Random, client: LeaderClient, target: Target): Promise<void> {
    const { topic, partition, history } = target;
    const records = decodeBatch(history.batches[random.integer(history.batches.length)]!);
    const time = records[random.integer(records.length)]!.timestamp - random.integer(2);
    const logged = history.firstRecordSince(time)!;
    const isRemote = logged.offset < this.#localStartOf(target);
    const { errorCode, offset, timestamp, leaderEpoch } = await client.listOffset(target, time);
    if (errorCode !== Errors.NONE) return;
    if (isRemote) this.searches.compared++;
    const found = `offset ${offset} of time ${timestamp} in epoch ${leaderEpoch}`;
    const expected = `offset ${logged.offset} of time ${logged.timestamp} in epoch ${history.epochAt(logged.offset)}`;
    if (found !== expected)
      fail(this.searches, `a search of ${topic}-${partition} for time ${time} finds ${found} instead of ${expected}`);
  }

  /** The highest log start offset that a broker may report by now. */
  #deletedBelow({ topicId, partition, isLasting }: Target): number {
    if (isLasting) return 0;
    // Without tiered storage, each replica deletes records by itself.
    if (this.#checks.wasTurnedOff(topicId)) return Number.POSITIVE_INFINITY;
    return this.#image.remote.pointer(topicId, partition)?.startOffset ?? 0;
  }
}

function difference(
  { from, isCommitted }: Query,
  fetched: Fetched,
  history: CommittedHistory,
  deletedBelow: number,
): string | undefined {
  const { error, batches, divergesAt, logStartOffset } = fetched;
  if (error === Errors.CORRUPT_MESSAGE || (error === Errors.OFFSET_OUT_OF_RANGE && from >= deletedBelow))
    return `fails with error ${error}`;
  if (error !== Errors.NONE) return undefined;
  if (divergesAt !== undefined) return `learns that the log diverges at ${divergesAt}`;
  if (logStartOffset > deletedBelow) return `learns that the log starts at ${logStartOffset}`;
  if (batches.length === 0) return undefined;
  const next = nextOffset(batches.at(-1)!);
  if (!Buffer.concat(batches).equals(Buffer.concat(history.between(from, next))))
    return 'returns other batches than were committed';
  if (!isCommitted) return undefined;
  const aborted = history.transactionsWithin(from, next).filter(({ isAborted }) => isAborted);
  // A replica that has rebuilt its index knows only where a transaction begins on its disk, which drops the same records.
  const describe = (all: Fetched['aborted']) =>
    String(all.map(({ producerId, firstOffset }) => `${producerId}@${Math.max(firstOffset, from)}`).sort());
  const [given, logged] = [describe(fetched.aborted), describe(aborted)];
  return given === logged ? undefined : `lists the aborted transactions [${given}] instead of [${logged}]`;
}
