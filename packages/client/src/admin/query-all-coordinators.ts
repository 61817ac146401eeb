import { Errors, MoldauError } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { AnyBroker } from '../cluster/any-broker.ts';
import { callBroker } from '../cluster/call-broker.ts';
import { addressOf } from '../cluster/cluster-view.ts';
import { errorOf } from './admin-responses.ts';
import { type CoordinatorCallOptions, type CoordinatorCalls, isUnreachable } from './coordinator-calls.ts';

interface PartialList<Item> {
  readonly error: number;
  readonly items: readonly Item[];
  /** The number of partitions of the topic. It is -1 if the broker knows no such topic, and 0 from an older broker. */
  readonly partitionCount: number;
  readonly listedPartitions: readonly number[];
}

/**
 * Collects items from all coordinators, which are the leaders of the partitions of `topic`. Throws if one of them does not
 * respond, because the caller could not distinguish a partial list from a complete one.
 */
export async function queryAllCoordinators<Item>(
  brokers: AnyBroker,
  coordinators: CoordinatorCalls,
  topic: '__consumer_offsets' | '__transaction_state',
  options: CoordinatorCallOptions,
  query: (options: CoordinatorCallOptions & { readonly address: string }) => Promise<PartialList<Item>>,
): Promise<Item[]> {
  let listed: readonly PartialList<Item>[] = [];
  let failure: MoldauError | undefined;
  const queryOne = async (address: string | undefined, timeoutMs: number) => {
    try {
      if (address === undefined) throw leaderless(topic);
      const list = await query({ ...options, address, timeoutMs });
      failure ??= errorOf(list.error, `the coordinator for ${topic} at ${address}`);
      return [list];
    } catch (error) {
      if (!isUnreachable(error) && !(error instanceof MoldauError && error.error === 'COORDINATOR_NOT_AVAILABLE'))
        throw error;
      failure ??= error;
      return [];
    }
  };
  await coordinators.repeat(options, async (remainingMs) => {
    failure = undefined;
    const addresses = await coordinatorAddresses(brokers, topic, { ...options, timeoutMs: remainingMs });
    listed = (await Promise.all(addresses.map((address) => queryOne(address, remainingMs)))).flat();
    if (missesPartition(listed)) failure ??= leaderless(topic);
    return failure === undefined;
  });
  if (failure !== undefined) throw failure;
  return listed.flatMap(({ items }) => items);
}

function leaderless(topic: string): MoldauError {
  return new MoldauError(
    'COORDINATOR_NOT_AVAILABLE',
    `cannot query all coordinators, because a partition of ${topic} has no leader`,
  );
}

/** An older broker does not say what it has listed, so it may have covered the rest. */
function missesPartition(lists: readonly PartialList<unknown>[]): boolean {
  if (lists.some(({ partitionCount }) => partitionCount === 0)) return false;
  const covered = new Set(lists.flatMap(({ listedPartitions }) => listedPartitions));
  return lists.some(({ partitionCount }) => partitionCount > covered.size);
}

/**
 * Returns the addresses of the topic's partition leaders, with undefined for a missing leader. The list is empty if the
 * topic does not exist yet.
 */
async function coordinatorAddresses(
  brokers: AnyBroker,
  name: string,
  options: CoordinatorCallOptions,
): Promise<(string | undefined)[]> {
  const request = { topics: [name], topicIds: [], allTopics: false, createMissing: false, internal: true };
  const { response } = await callBroker(brokers, methods.Admin.Metadata, request, { ...options, roundRobin: true });
  const [topic] = response.topics;
  if (topic === undefined || topic.error === Errors.UNKNOWN_TOPIC_OR_PARTITION) return [];
  // A client that may not describe the topic cannot find the coordinators, so it queries every broker.
  if (topic.error === Errors.TOPIC_AUTHORIZATION_FAILED) {
    const running = response.brokers.filter(({ state, port }) => state !== 'fenced' && port > 0);
    return running.length === 0 ? [undefined] : running.map(({ host, port }) => addressOf(host, port));
  }
  const leaders = new Set(topic.partitions.map(({ leader }) => leader));
  return Array.from(leaders, (leader) => {
    const broker = response.brokers.find(({ id, port }) => id === leader && port > 0);
    return broker && addressOf(broker.host, broker.port);
  });
}
