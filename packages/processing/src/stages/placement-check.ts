import { partitionOfKey, usageError } from '@moldau/client/internal';
import { getOrCreate, MISPLACED_RECORD, partitionName } from '@moldau/core';
import { type Binary, toBuffer, toContent } from '../state/binary.ts';
import type { Store } from '../state/store.ts';
import { shownKey } from '../step-error.ts';
import type { Item } from '../topology/item.ts';
import type { StatefulStep } from '../topology/step.ts';
import { keyOfEntry } from './key-update.ts';
import type { StageHost } from './stage.ts';

/** Another partitioner misplaces at least every second key. So many in a third of a topic's records are no accident. */
const MISPLACED_MAX = { records: 100, fraction: 1 / 3 } as const;
/** Stored keys prove that their producers use murmur2 if another partitioner would agree only once in so many cases. */
const PROOF_ODDS = 1000;
const SAMPLED_ENTRIES = 1000;

/** Equal partition counts do not prove that two producers hash their keys alike, so a step checks where each key belongs. */
export class PlacementCheck {
  readonly #host: StageHost;
  readonly #label: string;
  readonly #tasks: number;
  readonly #counts = new Map<string, { all: number; misplaced: number }>();

  /** A step with one input accepts any partitioner. It is checked only if that input has grown and is known to use murmur2. */
  static of(host: StageHost, step: StatefulStep, store: Store): PlacementCheck | undefined {
    const { layout } = host.environment;
    const [source, other] = layout.plan.sourcesOf(step);
    const check = new PlacementCheck(host, step.label, layout.tasksAt(step));
    if (check.#tasks === 1) return undefined;
    if (other !== undefined) return check;
    return layout.hasGrown(source!.topic.name) && (source!.isPurged || check.#isProvenBy(step, store))
      ? check
      : undefined;
  }

  private constructor(host: StageHost, label: string, tasks: number) {
    this.#host = host;
    this.#label = label;
    this.#tasks = tasks;
  }

  /** Throws an error that makes a dead letter of a misplaced record, or one that ends the run. */
  check({ origin }: Item, key: Binary): void {
    const { deadLetterTopic, acceptDataLoss, layout } = this.#host.environment;
    const counts = getOrCreate(this.#counts, origin.topic, () => ({ all: 0, misplaced: 0 }));
    counts.all++;
    const expected = partitionOfKey(toContent(key), this.#tasks);
    if (expected === this.#host.partition) return;
    const found = `the key ${shownKey(toBuffer(key))} is at offset ${origin.offset} of ${partitionName(origin)}, but belongs to task ${expected}`;
    const cure = `write the topic with the partitioner of Kafka's Java client (murmur2, or partitioner=murmur2_random in librdkafka), or use keyBy() on a stream`;
    const isRule =
      ++counts.misplaced >= MISPLACED_MAX.records && counts.misplaced > counts.all * MISPLACED_MAX.fraction;
    const isRow = layout.plan.stepsOf('table').some(({ topic }) => topic.name === origin.topic);
    const remedy = isRow
      ? "write the key's current row again, because a redrive would replace any newer one"
      : 'a redrive sends it there, behind any newer records of its key';
    // Records that were written between two partition counts that fit are misplaced in bulk.
    if (deadLetterTopic !== undefined && (!isRule || acceptDataLoss || layout.hasGrown(origin.topic)))
      throw Object.assign(
        new RangeError(`${found}; ${remedy}${layout.hasGrown(origin.topic) ? '' : `. To avoid this, ${cure}`}`),
        { name: MISPLACED_RECORD },
      );
    const option = deadLetterTopic === undefined ? 'a deadLetterTopic' : 'acceptDataLoss: true';
    const what = `the inputs of ${this.#label} are not co-partitioned: ${found}`;
    throw usageError('INVALID_CONFIG', what, `${cure}; to make dead letters of the misplaced records, pass ${option}`);
  }

  #isProvenBy({ operator }: StatefulStep, store: Store): boolean {
    const keys = new Set(
      store
        .entries()
        .take(SAMPLED_ENTRIES)
        .map(([key]) => keyOfEntry(key, operator)),
    );
    const isPlaced = (key: Binary) => partitionOfKey(toContent(key), this.#tasks) === this.#host.partition;
    return this.#tasks ** keys.size >= PROOF_ODDS && keys.values().every(isPlaced);
  }
}
