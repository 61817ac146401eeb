import { Errors, errorInfo, MoldauError, mapConcurrently } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { CallOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { CoordinatorCalls } from './coordinator-calls.ts';
import { GroupAdmin } from './group-admin.ts';

interface TopicOffsets {
  readonly offsets: { readonly group: string; readonly partition: number; readonly offset: number }[];
  /** The first failure to list or read a group, or empty. */
  problem: string;
}

const GROUPS_AT_ONCE = 32;

/**
 * Returns the offsets that all groups have in one topic, as far as they can be read. That of a share group is the first
 * one that it has never delivered.
 */
export async function offsetsOfTopic(parts: AdminParts, topic: string, call: CallOptions): Promise<TopicOffsets> {
  const admin = new GroupAdmin(parts);
  const result: TopicOffsets = { offsets: [], problem: '' };
  const failed = (error: unknown) => {
    if (!(error instanceof MoldauError)) throw error;
    result.problem ||= error.message;
    return [];
  };
  const coordinators = new CoordinatorCalls(parts.ports, parts.brokers, 'groups');
  const shareOffsets = async (group: string) => {
    const limits = { timeoutMs: call.timeoutMs ?? parts.timeoutMs, signal: call.signal };
    const [sent] = await coordinators.send(
      methods.Queues.Describe,
      [group],
      () => ({ group }),
      (response) => [{ ...response, group }],
      limits,
    );
    const { error, partitions } = sent!.reply;
    if (error !== Errors.NONE) throw new MoldauError(errorInfo(error).name, `describing queue ${group}`);
    return partitions.map((each) => ({ ...each, offset: each.endOffset }));
  };
  const groups = await admin.listGroups(call).catch(failed);
  await mapConcurrently(groups, GROUPS_AT_ONCE, async ({ group, type }) => {
    const offsets = type === 'share' ? shareOffsets(group) : admin.groupOffsets(group, call);
    for (const each of await offsets.catch(failed))
      if (each.topic === topic) result.offsets.push({ group, partition: each.partition, offset: each.offset });
  });
  return result;
}
