import { checkOptions } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { TopicPartition } from '../record.ts';
import { callOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { callOperation } from './call-operation.ts';
import { selectTopics } from './mirror-admin.ts';
import type { MirrorVerification, VerifyMirrorOptions } from './mirror-contract.ts';

export const TAIL_BYTES = 64 * 1024 * 1024;
const PARTITIONS_AT_ONCE = 4;

export async function verifyMirror(
  parts: AdminParts,
  name: string,
  options: VerifyMirrorOptions,
): Promise<MirrorVerification[]> {
  checkOptions(options, { ...callOptions, topics: true, full: true, onProgress: true });
  const topics = await selectTopics(parts, name, options, () => true);
  const all = topics.flatMap((topic) => topic.partitions.map(({ partition }) => ({ topic: topic.name, partition })));
  return verifyPartitions(parts, name, all, options.full ? 0 : TAIL_BYTES, options);
}

/** Has the leaders compare a few partitions at a time. `tailBytes` is 0 for whole logs. */
export async function verifyPartitions(
  parts: AdminParts,
  name: string,
  partitions: readonly TopicPartition[],
  tailBytes: number,
  options: Omit<VerifyMirrorOptions, 'topics' | 'full'>,
): Promise<MirrorVerification[]> {
  const results: MirrorVerification[] = [];
  const total = { done: 0, bytes: 0, hasFailed: false };
  const verify = async ({ topic, partition }: TopicPartition, index: number) => {
    const request = { name, topic, partition, tailBytes, verificationId: parts.ports.random.uuid() };
    for (let before = { done: 0, bytes: 0 }; results[index] === undefined && !total.hasFailed; ) {
      const step = await callOperation(parts, methods.Mirrors.VerifyMirrorPartition, request, options);
      const { error, message, isDone, position, ...result } = step;
      const done = isDone ? 1 : (position - step.fromOffset) / Math.max(1, step.toOffset - step.fromOffset);
      total.done += done - before.done;
      total.bytes += step.bytes - before.bytes;
      before = { done, bytes: step.bytes };
      options.onProgress?.(total.done / partitions.length, total.bytes);
      if (isDone) results[index] = { topic, partition, ...result };
    }
  };
  const queue = partitions.entries();
  const work = async () => {
    for (const [index, partition] of queue) await verify(partition, index);
  };
  try {
    await Promise.all(Array.from({ length: PARTITIONS_AT_ONCE }, work));
  } catch (error) {
    total.hasFailed = true;
    throw error;
  }
  return results;
}
