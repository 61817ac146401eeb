import { MoldauError } from '@moldau/core';
import type { CallOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { GroupAdmin } from './group-admin.ts';

interface TopicOffsets {
  readonly offsets: { readonly group: string; readonly partition: number; readonly offset: number }[];
  /** The first failure to list or read a group, or empty. */
  problem: string;
}

const GROUPS_AT_ONCE = 32;

/** Returns the offsets that all consumer groups have in one topic, as far as they can be read. */
export async function offsetsOfTopic(parts: AdminParts, topic: string, call: CallOptions): Promise<TopicOffsets> {
  const admin = new GroupAdmin(parts);
  const result: TopicOffsets = { offsets: [], problem: '' };
  const failed = (error: unknown) => {
    if (!(error instanceof MoldauError)) throw error;
    result.problem ||= error.message;
    return [];
  };
  const groups = (await admin.listGroups(call).catch(failed)).filter(({ type }) => type !== 'share').values();
  const work = async () => {
    for (const { group } of groups)
      for (const each of await admin.groupOffsets(group, call).catch(failed))
        if (each.topic === topic) result.offsets.push({ group, partition: each.partition, offset: each.offset });
  };
  await Promise.all(Array.from({ length: GROUPS_AT_ONCE }, work));
  return result;
}
