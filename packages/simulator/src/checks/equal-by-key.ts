import { maxOf } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { baseOffset, batchBytes } from '@moldau/records';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import { isCompacted } from './compacted-topics.ts';
import { LastValues } from './last-values.ts';
import { isSwapping, storedBatches } from './stored-batches.ts';
import type { Violation } from './violation.ts';

/**
 * P25 for compacted topics: once writes have stopped and all replicas have caught up, they have the same latest value
 * for each key, and they are equal byte for byte in the range that none of them has compacted.
 */
export function unequalByKey(members: readonly ClusterMember[], agreed: ClusterImage): Violation | undefined {
  for (const { id: topicId, name, partitions } of agreed.topics.values()) {
    if (!isCompacted(name)) continue;
    for (const { partition, replicas } of partitions) {
      const directory = `${name}-${partition}`;
      const logs = replicas.map((id) => members[id - 1]!.running!.node.logs.get(topicId, partition)!);
      const gapsBelow = maxOf(logs.map((log) => log.gapsBelow));
      const producersFrom = maxOf(
        logs.map(({ producers: { promotion }, endOffset }) => (promotion ? (promotion.producersFrom ?? endOffset) : 0)),
      );
      const machines = replicas.map((id) => members[id - 1]!.machine).filter((one) => !isSwapping(one, directory));
      const [first, ...others] = machines.map((one) => contentsOf(storedBatches(one, directory), gapsBelow));
      for (const { values, rest } of others) {
        const missing =
          first!.values.missingIn(values, producersFrom) ?? values.missingIn(first!.values, producersFrom);
        const what =
          missing ?? (rest.equals(first!.rest) ? undefined : 'the uncompacted range differs between replicas');
        if (what !== undefined) return { check: 'P25 compacted replicas say the same', what: `${directory}: ${what}` };
      }
    }
  }
  return undefined;
}

function contentsOf(batches: Buffer, gapsBelow: number) {
  const values = new LastValues();
  let restAt = batches.length;
  for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
    values.add(batches, at);
    if (baseOffset(batches, at) >= gapsBelow) restAt = Math.min(restAt, at);
  }
  return { values, rest: batches.subarray(restAt) };
}
