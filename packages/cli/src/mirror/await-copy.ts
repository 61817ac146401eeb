import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import { mirrorRemedy } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { ProgressBar } from '../terminal/progress-bar.ts';

const POLL_MS = 300;

/**
 * Shows a progress bar until each partition that is being copied has reached the end that the source had at first. It
 * throws for a fault, but only when the other partitions are done.
 */
export async function awaitCopy(cluster: Cluster, name: string): Promise<void> {
  using bar = new ProgressBar();
  const targets = new Map<string, number>();
  for (; ; await sleep(POLL_MS)) {
    const [mirror] = await cluster.admin.describeMirrors({ names: [name] });
    const all = mirror!.topics
      .filter(({ state }) => state === 'mirroring')
      .flatMap(({ name: topic, partitions }) => partitions.map((partition) => ({ topic, ...partition })));
    const sums = { total: 0, left: 0, unfinished: 0 };
    for (const { topic, partition, startOffset, endOffset, sourceEndOffset, fault } of all) {
      if (fault !== '') continue;
      const key = `${topic}-${partition}`;
      if (sourceEndOffset >= 0) targets.set(key, Math.min(sourceEndOffset, targets.get(key) ?? sourceEndOffset));
      const target = targets.get(key) ?? -1;
      const isKnown = target >= 0 && endOffset >= 0;
      if (!isKnown || endOffset < target) sums.unfinished++;
      if (!isKnown) continue;
      sums.total += Math.max(0, target - startOffset);
      sums.left += Math.max(0, target - endOffset);
    }
    const stopped = all.find(({ fault }) => fault !== '');
    if (sums.unfinished === 0 && stopped === undefined) return;
    if (sums.unfinished === 0) {
      const { topic, partition, fault, message } = stopped!;
      const remedy = mirrorRemedy(fault, name, topic);
      throw new CommandFailure('failed', [`${topic}-${partition} has the fault ${fault}: ${message}`, `  ${remedy}`]);
    }
    const failure = all.find(({ fault, message }) => fault === '' && message !== '')?.message;
    const text = `${sums.left} records in ${sums.unfinished} partitions to copy`;
    bar.show(sums.total === 0 ? 0 : 1 - sums.left / sums.total, failure ?? text);
  }
}
