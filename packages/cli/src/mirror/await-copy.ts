import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, MirrorDescription } from '@moldau/client';
import { GROUPS_UNKNOWN_NOTE } from '@moldau/metadata';
import { formatDuration, mirrorFaultLines } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';
import { ProgressBar } from '../terminal/progress-bar.ts';
import { RecordRate } from '../terminal/record-rate.ts';

const POLL_MS = 300;
/** How long rounds that fail are repeated. */
const GROUPS_TIMEOUT_MS = 60_000;
/** A round with many groups on a distant source takes minutes. */
const ROUND_TIMEOUT_MS = 600_000;
/** An offset beyond the source's log end stays ahead forever. */
const AHEAD_TIMEOUT_MS = 12_000;

/**
 * Shows a progress bar until each partition that is being copied has reached the end that the source had at first, and
 * the group offsets are copied. It throws for a fault, and for a paused topic that is behind, but only when the other
 * partitions are done.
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
      await awaitGroups(cluster, name, bar);
      return bar.finish(`${all.length} partitions have caught up after ${elapsed}, with ${sums.total} records`);
    }
    if (sums.unfinished === 0) {
      const { topic, partition, fault, message } = stopped!;
      const what = `${topic}-${partition} has the fault ${fault}: ${message}`;
      throw new CommandFailure('failed', mirrorFaultLines(fault, what, name, topic));
    }
    const failure = all.find(({ fault, message }) => fault === '' && message !== '')?.message;
    const text =
      sums.unknown > 0
        ? `reading the source's end offsets of ${sums.unknown} partitions`
        : `${sums.left} records to copy${rate.describe(sums.total - sums.left, sums.left)}`;
    bar.show(sums.total === 0 || sums.unknown > 0 ? 0 : 1 - sums.left / sums.total, failure ?? text);
  }
}

/** Waits until each group has had the source's offsets in a round that began after the call. Those of a running group keep moving. */
async function awaitGroups({ admin }: Cluster, name: string, bar: ProgressBar): Promise<void> {
  let deadline = performance.now() + GROUPS_TIMEOUT_MS;
  let ahead: Set<string> | undefined;
  bar.show(1, 'copying the group offsets');
  for (; ; await sleep(POLL_MS)) {
    const [mirror] = await admin.describeMirrors({ names: [name], groups: 'fresh', timeoutMs: ROUND_TIMEOUT_MS });
    const { groups, notes, problems } = mirror!;
    if (!notes.includes(GROUPS_UNKNOWN_NOTE)) {
      if (ahead === undefined) deadline = performance.now() + AHEAD_TIMEOUT_MS;
      const found = new Set(
        groups.flatMap(({ group, topic, behind }) => (behind > 0 ? `'${group}' for ${topic}` : [])),
      );
      ahead = found.intersection(ahead ?? found);
      if (ahead.size === 0) return;
    }
    if (performance.now() > deadline) {
      if (ahead !== undefined) break;
      const retry = `${problems.length > 0 ? 'fix these problems or exclude their groups, and' : 'to wait again,'} run moldau mirror describe ${name} --groups --wait`;
      throw new CommandFailure('failed', [`the records are copied, but ${GROUPS_UNKNOWN_NOTE}; ${retry}`, ...problems]);
    }
    bar.show(1, problems.length > 0 ? 'some group offsets cannot be copied; retrying' : 'copying the group offsets');
  }
  bar.end();
  for (const each of ahead) printNotice(`warning: the offsets of group ${each} are still ahead of the copy`);
}

function throwIfPaused({ name, topics }: MirrorDescription): void {
  const paused = topics.filter(
    ({ state, partitions }) => state === 'paused' && partitions.some(({ lagRecords }) => lagRecords !== 0),
  );
  if (paused.length === 0) return;
  const names = paused.map((topic) => topic.name).join(' ');
  throw new CommandFailure('failed', `paused topics are not copied; run moldau mirror resume ${name} ${names}`);
}
