import type { Partition } from '@moldau/replication';
import { COPIED_GROUP, COPIED_TOPIC, TARGET_TOPIC } from '../../source/source-topics.ts';
import { CommittedBatches } from '../partition/committed-batches.ts';
import type { PartitionCheck } from '../partition/partition-check.ts';
import { failIncomplete } from '../procedure-checks.ts';
import { readTransactions } from '../transaction-log.ts';
import { committedRecords } from './copies-at-rest.ts';
import type { MirrorTruth } from './partition-truth.ts';

/** What a partition of the source had when a copy began. */
export interface CopyStart {
  readonly endOffset: number;
  readonly groupOffset: number;
}

/** PR1 for `moldau copy --until-end`. The value of each of the source's records is its offset there. */
export class CopiedRecords {
  readonly #truth: MirrorTruth;
  /** The committed batches of each partition of the target. */
  readonly #batches: Buffer[][] = [];

  constructor(truth: MirrorTruth) {
    this.#truth = truth;
    truth.world.monitor.addChecks(undefined, (partition) => this.#checksOf(partition));
  }

  /** The markers of the last transaction follow its commit. */
  get hasOpenTransaction(): boolean {
    return this.#batches.some((own) => readTransactions(Buffer.concat(own), () => undefined).openSince !== undefined);
  }

  begin(): CopyStart[] {
    const { partitions } = this.#truth.source.topics.get(COPIED_TOPIC)!;
    return partitions.map(({ highWatermark }, at) => ({
      endOffset: highWatermark,
      groupOffset: this.#groupOffset(at),
    }));
  }

  /** The target has each committed record once and in order, and the group continues where it stopped. */
  check(starts: readonly CopyStart[]): void {
    const { source, world, checks } = this.#truth;
    for (const [partition, { endOffset, groupOffset }] of starts.entries()) {
      const fail = (what: string) => failIncomplete(`copy has succeeded, but ${TARGET_TOPIC}-${partition} ${what}`);
      const log = source.log(COPIED_TOPIC, partition)!;
      const stored = log.batches.flatMap(({ stored, isCommitted }) => (isCommitted ? stored! : []));
      const originals = new Map(committedRecords(Buffer.concat(stored)).map((each) => [Number(each.offset), each]));
      const copies = committedRecords(Buffer.concat(this.#batches[partition] ?? []));
      const offsets = copies.map(({ value }) => Number(String(value)));
      for (const [at, offset] of offsets.entries()) {
        if (originals.get(offset)?.timestamp !== copies[at]!.timestamp) fail(`has the uncommitted record ${offset}`);
        if (offset <= (offsets[at - 1] ?? -1)) fail(`has the source's record ${offset} after ${offsets[at - 1]}`);
      }
      const missing = [...new Set(originals.keys()).difference(new Set(offsets))];
      const lost = missing.filter((offset) => offset >= log.startOffset && offset < endOffset);
      if (lost.length > 0) fail(`lacks the source's records ${lost}`);
      const commit = checks.commits.of(world.image.topicNamed(TARGET_TOPIC)!.partitions[partition]!).get(COPIED_GROUP);
      if (commit === undefined && !checks.commits.isComplete) continue;
      const isRead = (_: number, at: number) => copies[at]!.offset < (commit?.offset ?? 0);
      const skipped = offsets
        .filter(isRead)
        .filter((offset) => offset >= Math.max(this.#groupOffset(partition), log.startOffset));
      if (skipped.length > 0)
        fail(`has group '${COPIED_GROUP}' beyond the source's records ${skipped}, which it has not read`);
      // Records that the source has deleted cannot be counted, so the group may then repeat some.
      const repeated = offsets.filter((offset, at) => !isRead(offset, at) && offset < groupOffset);
      if (repeated.length > 0 && log.startOffset === 0)
        fail(`makes group '${COPIED_GROUP}' repeat the records ${repeated}`);
    }
  }

  #groupOffset(partition: number): number {
    return this.#truth.source.groups.get(COPIED_GROUP)?.get(COPIED_TOPIC)?.[partition] ?? 0;
  }

  #checksOf({ topicName, partition }: Partition): PartitionCheck[] {
    if (topicName !== TARGET_TOPIC) return [];
    const own: Buffer[] = [];
    this.#batches[partition] = own;
    return [new CommittedBatches((batch) => own.push(batch))];
  }
}
