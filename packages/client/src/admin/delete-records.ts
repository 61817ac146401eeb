import { Errors, errorInfo, invalidCall, MoldauError, partitionName } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { LeaderCallOptions, LeaderCalls } from '../cluster/leader-calls.ts';
import type { DeletedRecords, RecordsToDelete } from './admin-contract.ts';
import { partitionError, publicFields } from './admin-responses.ts';

/** A leader waits this long for its followers, so that it responds before the request times out. The call then retries. */
const FOLLOWER_WAIT_MS = 5000;

const hints: Readonly<Record<number, string>> = {
  [Errors.OFFSET_OUT_OF_RANGE]: "pass at most the offset that listOffsets returns for 'end'",
  [Errors.POLICY_VIOLATION]: "the topic's cleanup.policy must include delete, and no mirror may be copying to it",
};

/** Sends DeleteRecords to the partitions' leaders. The results are in the order of the partitions. */
export async function deleteRecords(
  leaders: LeaderCalls,
  all: readonly RecordsToDelete[],
  options: LeaderCallOptions,
): Promise<DeletedRecords[]> {
  checkAreDistinct(all);
  const toRequest = (partitions: typeof all, leftMs: number) => {
    return { partitions, timeoutMs: Math.min(FOLLOWER_WAIT_MS, Math.ceil(leftMs / 2)) };
  };
  const results = await leaders.call(methods.Admin.DeleteRecords, all, toRequest, options);
  return results.map((result) => {
    const hint = hints[result.error];
    const error =
      hint === undefined
        ? partitionError(result, leaders, '', 'DELETE')
        : new MoldauError(errorInfo(result.error).name, partitionName(result), { hint });
    return { logStartOffset: -1, ...publicFields(result), error };
  });
}

function checkAreDistinct(partitions: readonly RecordsToDelete[]): void {
  const names = new Set<string>();
  for (const { topic, partition } of partitions) {
    const name = partitionName({ topic, partition });
    if (names.has(name))
      throw invalidCall(`${name} is listed twice in deleteRecords()`, { hint: 'list each partition once' });
    names.add(name);
  }
}
