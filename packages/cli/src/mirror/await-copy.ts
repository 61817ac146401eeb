import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, MirrorDescription } from '@moldau/client';
import { formatDuration, mirrorRemedy } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { ProgressBar } from '../terminal/progress-bar.ts';
import { RecordRate } from '../terminal/record-rate.ts';

const POLL_MS = 300;

/**
 * Shows a progress bar until each partition that is being copied has reached the end that the source had at first. It
 * throws for a fault, and for a paused topic that is behind, but only when the other partitions are done.
 */
export async function awaitCopy(cluster: Cluster, name: string): Promise<void> {
  using bar = new ProgressBar();
  const targets = new Map<string, number>();
  const [rate, startedAt] = [new RecordRate(), performance.now()];
  for (; ; await sleep(POLL_MS)) {
    const [mirror] = await cluster.admin.describeMirrors({ names: [name] });
    const all = mirror!.topics
      .filter(({ state }) => state === 'mirroring')
      .flatMap(({ name: topic, partitions }) => partitions.map((partition) => ({ topic, ...partition })));
    const sums = { total: 0, left: 0, unfinished: 0, unknown: 0 };
    for (const { topic, partition, startOffset, endOffset, sourceEndOffset, fault } of all) {
      if (fault !== '') continue;
      const key = `${topic}-${partition}`;
      if (sourceEndOffset >= 0) targets.set(key, Math.min(sourceEndOffset, targets.get(key) ?? sourceEndOffset));
      const target = targets.get(key) ?? -1;
      const isKnown = target >= 0 && endOffset >= 0;
      if (!isKnown || endOffset < target) sums.unfinished++;
      if (!isKnown) sums.unknown++;
      if (!isKnown) continue;
      sums.total += Math.max(0, target - startOffset);
      sums.left += Math.max(0, target - endOffset);
    }
    const stopped = all.find(({ fault }) => fault !== '');
    if (sums.unfinished === 0 && stopped === undefined) {
      throwIfPaused(mirror!);
      const elapsed = formatDuration(performance.now() - startedAt);
      return bar.finish(`${all.length} partitions have caught up after ${elapsed}, with ${sums.total} records`);
    }
    if (sums.unfinished === 0) {
      const { topic, partition, fault, message } = stopped!;
      const remedy = mirrorRemedy(fault, name, topic);
      throw new CommandFailure('failed', [`${topic}-${partition} has the fault ${fault}: ${message}`, `  ${remedy}`]);
    }
    const failure = all.find(({ fault, message }) => fault === '' && message !== '')?.message;
    const text =
      sums.unknown > 0
        ? `reading the source's end offsets of ${sums.unknown} partitions`
        : `${sums.left} records to copy${rate.describe(sums.total - sums.left, sums.left)}`;
    bar.show(sums.total === 0 || sums.unknown > 0 ? 0 : 1 - sums.left / sums.total, failure ?? text);
  }
}

function throwIfPaused({ name, topics }: MirrorDescription): void {
  const paused = topics.filter(
    ({ state, partitions }) => state === 'paused' && partitions.some(({ lagRecords }) => lagRecords !== 0),
  );
  if (paused.length === 0) return;
  const names = paused.map((topic) => topic.name).join(' ');
  throw new CommandFailure('failed', `paused topics are not copied; run moldau mirror resume ${name} ${names}`);
}
