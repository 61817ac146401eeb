import { appendFileSync, rmSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { Errors } from '@moldau/core';
import { moldau, type NodeProcess } from '../../kit/clusters/node-process.ts';
import { ProbedTopic } from '../../kit/load/probed-topic.ts';
import { segmentNames } from '../../kit/replica-bytes.ts';
import { SmallDisk } from '../../kit/small-disk.ts';
import { until } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const DISK_MB = 64;
/** The batches before and after each producer snapshot. Together they exceed the reserve for the metadata log. */
const BATCHES = 100;
/** Nearly the size of the deleted batches. */
const FREED_BYTES_MIN = 7_000_000;
const FILL_INTERVAL_MS = 5;

/**
 * Another program takes every byte of the only node's disk, and keeps it. DeleteRecords must make room, and an
 * idempotent producer must continue, whether the node is killed before or after that, and if it starts on the full disk.
 */
export const fullDiskFreed: Scenario = {
  name: 'full-disk-freed',
  async run(context) {
    const cluster = context.cluster();
    const disk = new SmallDisk(cluster, 1, DISK_MB);
    try {
      const node = await cluster.add(1, {}, { name: 'node-1', program: moldau });
      await node.launch().ready();
      const topic = new ProbedTopic(node);
      await topic.create();

      let end = await deleteOnFullDisk(node, disk, 0);
      const deletedAt = performance.now();
      await until('the deletion frees the disk', () => freeBytes(node) >= FREED_BYTES_MIN);
      const seconds = Math.round((performance.now() - deletedAt) / 1000);
      await topic.write(end, end + 1);
      await restart(node, 'SIGKILL');
      await topic.write(end - 2, end + 2); // The records of the first two retries are deleted.

      rmSync(fillerOf(node));
      end = await deleteOnFullDisk(node, disk, end + 2);
      await restart(node, 'SIGKILL');
      await topic.write(end, end + 3);
      const { byTime } = await topic.observe();
      if (String(byTime) !== String([end, end + 1, end + 2])) throw new Error(`the log has the offsets ${byTime}`);

      rmSync(fillerOf(node));
      await deleteAfterRestartOnFullDisk(node, disk, end + 3);
      return `the disk had room ${seconds} s after DeleteRecords, and after a restart too; the producer continued through the kills`;
    } finally {
      disk.remove();
    }
  },
};

/** Writes before and after a producer snapshot, fills the disk, and deletes all records. Returns the next sequence. */
async function deleteOnFullDisk(node: NodeProcess, disk: SmallDisk, from: number): Promise<number> {
  const topic = new ProbedTopic(node);
  const end = from + 2 * BATCHES;
  await topic.write(from, from + BATCHES);
  await restart(node, 'SIGTERM');
  await topic.write(from + BATCHES, end);
  fill(node);
  const filling = setInterval(() => fill(node), FILL_INTERVAL_MS);
  try {
    if ((await topic.send(end)).errorCode === Errors.NONE) throw new Error('the full disk accepted a batch');
    await topic.deleteBelow(end);
    const isKept = (name: string) => Number.parseInt(name, 10) >= end;
    const replica = join(node.dir, `${ProbedTopic.NAME}-0`);
    await until('the segments are deleted on a full disk', () => segmentNames(replica).every(isKept) && disk.isFull);
  } finally {
    clearInterval(filling);
  }
  return end;
}

/** The node is killed as soon as it has responded. Its next start removes the deleted segments at once. */
async function deleteAfterRestartOnFullDisk(node: NodeProcess, disk: SmallDisk, from: number): Promise<void> {
  const topic = new ProbedTopic(node);
  const end = from + 2 * BATCHES;
  await topic.write(from, end);
  await node.end('SIGTERM');
  fill(node);
  if (!disk.isFull) throw new Error('the disk is not full');
  await node.launch().ready();
  await topic.deleteBelow(end);
  await restart(node, 'SIGKILL');
  await until('the deletion frees the disk', () => freeBytes(node) >= FREED_BYTES_MIN);
  await topic.write(end, end + 1);
}

function fill(node: NodeProcess): void {
  try {
    for (;;) appendFileSync(fillerOf(node), Buffer.alloc(256 * 1024));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
  }
}

function freeBytes(node: NodeProcess): number {
  const { bavail, bsize } = statfsSync(node.dir);
  return bavail * bsize;
}

function fillerOf(node: NodeProcess): string {
  return join(node.dir, 'other-program.dat');
}

async function restart(node: NodeProcess, signal: NodeJS.Signals): Promise<void> {
  await node.end(signal);
  await node.launch().ready();
}
