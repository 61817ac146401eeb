import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { copyProgress, type Reassignment } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { formatByteSize } from '../terminal/byte-size.ts';

const POLL_MS = 500;
/**
 * An unfinished reassignment counts as canceled once it has been missing from ListPartitionReassignments for this many
 * polls. One poll is not enough, because a broker's metadata may not show its completion yet.
 */
const UNLISTED_POLLS_MAX = 20;
const REPORT_MS = 5000;

/**
 * Resolves when every partition has exactly its target replicas, or its topic is deleted. Reports progress on stderr.
 * Throws a CommandFailure if a reassignment was canceled or replaced.
 */
export async function awaitReassignments(cluster: Cluster, moves: readonly Reassignment[]): Promise<void> {
  if (moves.length === 0) return;
  const report = progressReport(cluster);
  let lost = 0;
  for (let open = moves; ; await sleep(POLL_MS)) {
    open = await unfinished(cluster, open);
    await report(open, moves.length);
    if (open.length === 0) return;
    const listed = await cluster.admin.listPartitionReassignments();
    const isListed = (move: Reassignment) => listed.some((other) => isSamePartition(move, other));
    lost = open.some(isListed) ? 0 : lost + 1;
    if (lost < UNLISTED_POLLS_MAX) continue;
    const names = open.map(partitionName).join(', ');
    throw new CommandFailure('failed', `the reassignment of ${names} was canceled or replaced by another client`);
  }
}

async function unfinished(cluster: Cluster, moves: readonly Reassignment[]): Promise<Reassignment[]> {
  const { topics } = await cluster.admin.metadata({ topics: [...new Set(moves.map(({ topic }) => topic))] });
  const partitions = topics.flatMap(({ name: topic, partitions }) =>
    partitions.map((partition) => ({ topic, ...partition })),
  );
  return moves.filter((move) => {
    const held = partitions.find((partition) => isSamePartition(move, partition));
    return held !== undefined && (held.adding.length > 0 || String(held.replicas) !== String(move.target));
  });
}

/** Overwrites one line on a terminal, and otherwise prints a new line periodically. */
function progressReport(cluster: Cluster): (open: readonly Reassignment[], all: number) => Promise<void> {
  const { isTTY } = process.stderr;
  let last = Number.NEGATIVE_INFINITY;
  return async (open, all) => {
    if (open.length > 0 && performance.now() - last < (isTTY ? POLL_MS : REPORT_MS)) return;
    last = performance.now();
    const left = (await copyProgress(cluster, open)).reduce((sum, progress) => sum + (progress?.left ?? 0), 0);
    const line = `${all - open.length} of ${all} partitions moved, ${formatByteSize(left)} to copy`;
    process.stderr.write(isTTY ? `\r\x1b[K${line}${open.length === 0 ? '\n' : ''}` : `${line}\n`);
  };
}

function isSamePartition(
  one: { readonly topic: string; readonly partition: number },
  other: { readonly topic: string; readonly partition: number },
): boolean {
  return one.topic === other.topic && one.partition === other.partition;
}
