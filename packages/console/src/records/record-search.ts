import type { Clock } from '@moldau/core';
import type { Progress, SearchEnd } from '@moldau/operations';
import { type Start, startText } from './read-place.ts';
import type { Extent } from './shown-line.ts';
import type { Match } from './sift.ts';
import type { Read, TopicReader } from './topic-reader.ts';

export interface SearchPlan {
  readonly start: Start;
  readonly partitions: readonly number[];
  readonly limit: number;
  readonly extent: Extent;
  /** It ends, too, when its lines have so many characters. */
  readonly lengthMax?: number;
}

/** One partition. What lies at `low` and before `high` has not been looked at. */
interface Lane {
  readonly partition: number;
  low: number;
  high: number;
  /** Found and not given out; the next one is the last. */
  found: Match[];
  /** How far it has come in time, in the direction of the search. What it finds from now on comes later. */
  reached: number;
  /** Backwards a log is read in windows, each from its beginning. */
  size: number;
  window?:
    | { readonly from: number; at: number; matches: Match[]; isCut: boolean; firstTime: number | undefined }
    | undefined;
}

const SEARCH_MS = 30_000;
const SEARCH_BYTES = 2 ** 30;
const WINDOW_MAX = 65_536;
/** With so much waiting for a partition that lags, memory counts for more than order. */
const WAITING_LENGTH_MAX = 16 * 1024 * 1024;

/** Reads partitions side by side, forwards or from their ends backwards, and merges what matches by its time. */
export class RecordSearch {
  /** Set with the last of `rounds`. */
  ended: SearchEnd | undefined;
  readonly #reader: TopicReader;
  readonly #plan: SearchPlan;
  readonly #clock: Clock;
  readonly #lanes: readonly Lane[];
  readonly #isBackwards: boolean;
  readonly #offsets: number;
  #matched = 0;
  #length = 0;

  private constructor(reader: TopicReader, plan: SearchPlan, clock: Clock, ranges: readonly Range[]) {
    this.#reader = reader;
    this.#plan = plan;
    this.#clock = clock;
    this.#isBackwards = plan.start.kind === 'newest' || plan.start.kind === 'before';
    const size = Math.ceil(plan.limit / ranges.length);
    this.#lanes = ranges.map((range) => ({ ...range, found: [], reached: Number.NEGATIVE_INFINITY, size }));
    this.#offsets = this.#unread;
  }

  /** It ends where the partitions end now. */
  static async begin(reader: TopicReader, plan: SearchPlan, clock: Clock): Promise<RecordSearch> {
    return new RecordSearch(reader, plan, clock, await rangesOf(reader, plan));
  }

  /** What each round of fetches has brought; it may be nothing. */
  async *rounds(): AsyncGenerator<readonly Match[], void> {
    const deadline = this.#clock.now() + SEARCH_MS;
    while (this.ended === undefined) {
      await this.#fetch();
      const isSpent = this.#clock.now() > deadline ? 'time' : this.#reader.bytes > SEARCH_BYTES ? 'bytes' : undefined;
      const matches = this.#merge(isSpent !== undefined);
      if (this.#lanes.every(({ low, high, found }) => low >= high && found.length === 0)) this.ended = 'end';
      else this.ended = this.#isFull ? 'limit' : isSpent;
      yield matches;
    }
  }

  get progress(): Progress {
    const { failed, failure } = this.#reader;
    const of = this.#offsets;
    return { read: of - this.#unread, of, matched: this.#matched, failed, ...(failure !== undefined && { failure }) };
  }

  /** Goes on with the first record that was not given out. */
  get next(): string {
    const edge = ({ found, low, high }: Lane) => {
      const waiting = found.at(-1)?.offset;
      return this.#isBackwards ? (waiting === undefined ? high : waiting + 1) : (waiting ?? low);
    };
    return startText(
      this.#isBackwards ? 'before' : 'at',
      this.#lanes.map((lane) => [lane.partition, edge(lane)]),
    );
  }

  get #unread(): number {
    return this.#lanes.reduce((sum, { low, high }) => sum + Math.max(high - low, 0), 0);
  }

  get #isFull(): boolean {
    return this.#matched >= this.#plan.limit || this.#length >= (this.#plan.lengthMax ?? Number.POSITIVE_INFINITY);
  }

  /** Those that the merge waits for, the last in time first. */
  get #hungry(): Lane[] {
    const hungry = this.#lanes.filter(({ low, high, found }) => low < high && found.length === 0);
    return hungry.sort((one, other) => (one.reached === other.reached ? 0 : one.reached - other.reached));
  }

  async #fetch(): Promise<void> {
    const { limit, extent } = this.#plan;
    const lanes = new Map(this.#hungry.map((lane) => [lane.partition, lane]));
    if (lanes.size === 0) return;
    const room = limit - this.#matched;
    const wanted = Array.from(lanes.values(), (lane) => {
      const from = Math.max(lane.low, lane.high - lane.size);
      if (this.#isBackwards) lane.window ??= { from, at: from, matches: [], isCut: false, firstTime: undefined };
      return { partition: lane.partition, from: lane.window?.at ?? lane.low, to: lane.high };
    });
    const take = this.#isBackwards ? room : Math.min(room, Math.max(10, Math.ceil((2 * room) / this.#lanes.length)));
    for (const read of await this.#reader.read(wanted, { take, keep: this.#isBackwards ? 'last' : 'first', extent })) {
      const lane = lanes.get(read.partition)!;
      if (this.#isBackwards) goBack(lane, read, take);
      else {
        lane.found = read.matches.toReversed();
        lane.low = read.next;
        lane.reached = read.lastTime ?? lane.reached;
      }
    }
  }

  /** Gives out what no partition can come before any more. */
  #merge(isLast: boolean): Match[] {
    const timeOf = ({ found }: Lane) => (this.#isBackwards ? -1 : 1) * found.at(-1)!.timestamp;
    const holding = this.#lanes.filter(({ found }) => found.length > 0);
    const waiting = holding.reduce((sum, { found }) => found.reduce((all, { line }) => all + line.length, sum), 0);
    const isOrdered = !isLast && waiting < WAITING_LENGTH_MAX;
    let horizon = this.#hungry[0]?.reached ?? Number.POSITIVE_INFINITY;
    const merged: Match[] = [];
    while (holding.length > 0 && !this.#isFull) {
      const lane = holding.reduce((first, other) => (timeOf(other) < timeOf(first) ? other : first));
      if (isOrdered && timeOf(lane) > horizon) break;
      const match = lane.found.pop()!;
      merged.push(match);
      this.#matched++;
      this.#length += match.line.length;
      if (lane.found.length > 0) continue;
      holding.splice(holding.indexOf(lane), 1);
      if (lane.low < lane.high) horizon = Math.min(horizon, lane.reached);
    }
    return merged;
  }
}

/** A window counts when it is read to its end. The next is four times as long. */
function goBack(lane: Lane, { matches, dropped, next, firstTime }: Read, take: number): void {
  const window = lane.window!;
  const all = dropped > 0 ? [...matches] : [...window.matches, ...matches];
  let length = all.reduce((sum, { line }) => sum + line.length, 0);
  let first = 0;
  while (all.length - first > take || (all.length - first > 1 && length > WAITING_LENGTH_MAX))
    length -= all[first++]!.line.length;
  window.matches = all.slice(first);
  window.isCut ||= dropped + first > 0;
  window.firstTime ??= firstTime;
  window.at = next;
  if (next < lane.high) return;
  const oldest = window.isCut ? window.matches[0]! : { offset: window.from, timestamp: window.firstTime };
  lane.found = window.matches;
  lane.high = oldest.offset;
  lane.reached = oldest.timestamp === undefined ? lane.reached : -oldest.timestamp;
  lane.size = window.isCut ? lane.size : Math.min(lane.size * 4, WINDOW_MAX);
  lane.window = undefined;
}

type Range = Pick<Lane, 'partition' | 'low' | 'high'>;

/** What there is to read in each partition. */
export async function rangesOf(
  reader: TopicReader,
  { start, partitions }: Pick<SearchPlan, 'start' | 'partitions'>,
): Promise<Range[]> {
  const firsts = await reader.offsets(partitions, 'beginning');
  const timed = start.kind === 'time' ? await reader.offsets(partitions, { timestamp: start.timestamp }) : [];
  const ends = await reader.offsets(partitions, 'end');
  return partitions.map((partition, index) => {
    const [low, high] = [firsts[index]!, ends[index]!];
    const within = (offset: number) => Math.min(Math.max(offset, low), high);
    switch (start.kind) {
      case 'before':
        return { partition, low, high: within(start.offsets.get(partition) ?? low) };
      case 'at':
        return { partition, low: within(start.offsets.get(partition) ?? low), high };
      case 'offset':
        return { partition, low: within(start.offset), high };
      case 'time':
        return { partition, low: timed[index]! < 0 ? high : within(timed[index]!), high };
      default:
        return { partition, low: start.kind === 'end' ? high : low, high };
    }
  });
}
