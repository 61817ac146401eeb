import { Errors, errorInfo, MoldauError, pushAll, uuidToBytes } from '@moldau/core';
import type { TopicImage } from '@moldau/metadata';
import { HttpError } from '@moldau/operations';
import { type messages, methods } from '@moldau/rpc';
import type { Asked } from '../api/route.ts';
import { askNode, forwardingAs, PATIENCE_MS } from '../forwarding.ts';
import { noTopic, topicNamed } from '../memory/seen-cluster.ts';
import { pause, turnsOf } from '../turns.ts';
import type { Sieve, Sifted, Sifting } from './sift.ts';

/** Records of a partition that are wanted: at `from` and before `to`. */
export interface Wanted {
  readonly partition: number;
  readonly from: number;
  readonly to: number;
}

export interface Read extends Sifted {
  readonly partition: number;
  /** Of what is committed. */
  readonly end: number;
}

type How = Pick<Sifting, 'take' | 'keep' | 'extent'>;
type Fetched = messages.client.PartitionRecords;

/** Of one leader at a time. A first batch that is larger comes all the same. */
const FETCH_BYTES = 512 * 1024;
const PARTITION_BYTES_MIN = 16 * 1024;
const PARTITIONS_AT_ONCE = 100;
/** So the worker has a task while the others are fetched. */
const LEADERS_AT_ONCE = 3;
const AGAIN_MS = 100;

/** Fetches committed records of one topic as the visitor, and has the worker sift them. This loop never looks into a batch. */
export class TopicReader {
  /** Fetched so far. */
  bytes = 0;
  /** Records on which the filter failed, and why on the first. */
  failed = 0;
  failure: string | undefined;
  readonly topic: TopicImage;
  readonly #asked: Asked;
  readonly #sieve: Sieve;
  /** By partition, since when it cannot be read. */
  readonly #troubled = new Map<number, number>();

  /** Throws an HttpError where there is no such topic. */
  constructor(asked: Asked, sieve: Sieve) {
    this.topic = topicNamed(asked.node, sieve.topic);
    this.#asked = asked;
    this.#sieve = sieve;
  }

  /** Rejects with an HttpError for a filter or a schema that is none. */
  async checkSieve(): Promise<void> {
    const { node, signal } = this.#asked;
    await node.worker.run(
      'sift',
      { sieve: this.#sieve, stretches: [], take: 1, keep: 'first', extent: 'list' },
      signal,
    );
  }

  /** In the order of `partitions`. -1: no record is that late. */
  async offsets(partitions: readonly number[], at: 'beginning' | 'end' | { timestamp: number }): Promise<number[]> {
    const { name: topic } = this.topic;
    const leaderless = partitions.find((partition) => this.topic.partitions[partition]!.leader < 0);
    if (leaderless !== undefined) throw this.#unreadable(leaderless, 'it has no leader');
    const places = partitions.map((partition) => ({ topic, partition, at }));
    const found = await this.#asked.cluster.admin.listOffsets(places, { readCommitted: true });
    return found.map(({ offset, error }) => {
      if (error !== undefined) throw error;
      return offset;
    });
  }

  /** One fetch of each leader; those named first are served first. A partition that cannot be read now is left out. */
  async read(wanted: readonly Wanted[], how: How): Promise<Read[]> {
    const { node, signal } = this.#asked;
    const leaderOf = ({ partition }: Wanted) => node.image.partition(this.topic.id, partition)?.leader;
    const read: Read[] = [];
    const leaders = [...Map.groupBy(wanted.slice(0, PARTITIONS_AT_ONCE), leaderOf)];
    for (let at = 0; at < leaders.length; at += LEADERS_AT_ONCE) {
      const asked = leaders.slice(at, at + LEADERS_AT_ONCE).map(([leader, its]) => this.#readOf(leader, its, how));
      pushAll(read, (await Promise.all(asked)).flat());
    }
    const fromOf = (partition: number) => wanted.find((each) => each.partition === partition)!.from;
    if (read.every(({ partition, next }) => next === fromOf(partition))) await pause(node, AGAIN_MS, signal);
    return read;
  }

  async #readOf(leader: number | undefined, its: readonly Wanted[], how: How): Promise<Read[]> {
    const { node, signal } = this.#asked;
    const read: Read[] = [];
    if (leader === undefined) throw noTopic(this.topic.name);
    await turnsOf(node).next();
    signal.throwIfAborted();
    const answers = await this.#fetch(leader, its);
    const stretches = [];
    for (const { partition, from, to } of its) {
      const answer = answers.find((each) => each.partition === partition);
      if (answer?.error === Errors.OFFSET_OUT_OF_RANGE) read.push(await this.#passGone(partition, from, to));
      else if (!this.#isReadable(partition, answer?.error ?? Errors.LEADER_NOT_AVAILABLE)) continue;
      else if (answer!.records.length === 0) read.push(nothing(partition, from, answer!.lastStableOffset));
      else
        stretches.push({
          partition,
          batches: answer!.records,
          aborted: answer!.aborted,
          from,
          to,
          end: answer!.lastStableOffset,
        });
    }
    if (stretches.length === 0) return read;
    const sifted = await node.worker.run('sift', { sieve: this.#sieve, stretches, ...how }, signal);
    for (const [index, { partition, batches, end }] of stretches.entries()) {
      this.bytes += batches.length;
      this.failed += sifted[index]!.failed;
      this.failure ??= sifted[index]!.failure;
      read.push({ ...sifted[index]!, partition, end });
    }
    return read;
  }

  /** Nothing where the leader does not answer. */
  async #fetch(leader: number, wanted: readonly Wanted[]): Promise<readonly Fetched[]> {
    const { node, visitor } = this.#asked;
    if (leader < 0) return [];
    const maxBytes = Math.max(Math.floor(FETCH_BYTES / wanted.length), PARTITION_BYTES_MIN);
    const topicId = uuidToBytes(this.topic.id);
    const partitions = wanted.map(({ partition, from: fetchOffset }) => {
      return { topicId, partition, leaderEpoch: -1, fetchOffset, lastFetchedEpoch: -1, maxBytes };
    });
    const request = {
      correlation: 1,
      maxWaitMs: 0,
      minBytes: 1,
      maxBytes: FETCH_BYTES,
      readCommitted: true,
      rack: '',
      partitions,
    };
    try {
      return (await askNode(node, forwardingAs(node, visitor), leader, methods.Data.Fetch, request)).partitions;
    } catch (error) {
      if (error instanceof HttpError) return [];
      throw error;
    }
  }

  /** Throws where it will not pass, or has not for too long. */
  #isReadable(partition: number, code: number): boolean {
    if (code === Errors.NONE) {
      this.#troubled.delete(partition);
      return true;
    }
    const { name, retriable, meaning } = errorInfo(code);
    if (!retriable) throw new MoldauError(name, `${this.topic.name}-${partition}`);
    const now = this.#asked.node.clock.now();
    const since = this.#troubled.get(partition) ?? now;
    if (now - since > PATIENCE_MS) throw this.#unreadable(partition, meaning);
    this.#troubled.set(partition, since);
    return false;
  }

  /** Retention has overtaken the reader, or an unclean election has cut the log. */
  async #passGone(partition: number, from: number, to: number): Promise<Read> {
    const [[start], [end]] = [await this.offsets([partition], 'beginning'), await this.offsets([partition], 'end')];
    return nothing(partition, from < start! ? Math.min(start!, to) : Number.isFinite(to) ? to : end!, end!);
  }

  #unreadable(partition: number, why: string): HttpError {
    const what = `partition ${partition} of ${this.topic.name} cannot be read`;
    return new HttpError(
      503,
      'LEADER_NOT_AVAILABLE',
      what,
      why,
      'start a broker that holds it, or name another partition',
    );
  }
}

function nothing(partition: number, next: number, end: number): Read {
  const unseen = { firstTime: undefined, lastTime: undefined, failed: 0, failure: undefined };
  return { partition, end, matches: [], dropped: 0, next, ...unseen };
}
