import { Errors, joinAddress, MoldauError } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { AnyBroker } from '../cluster/any-broker.ts';
import { callBroker } from '../cluster/call-broker.ts';
import { errorOf } from './admin-responses.ts';
import { type CoordinatorCallOptions, type CoordinatorCalls, isUnreachable } from './coordinator-calls.ts';

interface PartialList<Item> {
  readonly error: number;
  readonly items: readonly Item[];
  /** The number of partitions of the topic. It is -1 if the broker knows no such topic, and 0 from an older broker. */
  readonly partitionCount: number;
  readonly listedPartitions: readonly number[];
  /** The leader of each partition, or -1. An older broker names none. */
  readonly leaders: readonly number[];
}

interface Respondent {
  readonly id: number;
  readonly address: string;
}

interface Respondents {
  /** Undefined stands for a missing leader. */
  readonly respondents: readonly (Respondent | undefined)[];
  /** The client cannot see the leaders, and a broker that may be one is down. */
  readonly mayOmitLeader?: boolean;
}

type BrokerList<Item> = PartialList<Item> & { readonly broker: number };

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
  let listed: readonly BrokerList<Item>[] = [];
  let isUnchecked = false;
  let failure: MoldauError | undefined;
  const queryOne = async (respondent: Respondent | undefined, timeoutMs: number) => {
    try {
      if (respondent === undefined) throw leaderless(topic);
      const { id, address } = respondent;
      const list = await query({ ...options, address, timeoutMs });
      failure ??= errorOf(list.error, `the coordinator for ${topic} at ${address}`);
      return [{ ...list, broker: id }];
    } catch (error) {
      if (!isUnreachable(error) && !(error instanceof MoldauError && error.error === 'COORDINATOR_NOT_AVAILABLE'))
        throw error;
      failure ??= error;
      return [];
    }
  };
  await coordinators.repeat(options, async (remainingMs) => {
    const { respondents, mayOmitLeader = false } = await findRespondents(brokers, topic, {
      ...options,
      timeoutMs: remainingMs,
    });
    failure = undefined;
    listed = (await Promise.all(respondents.map((each) => queryOne(each, remainingMs)))).flat();
    if (missesPartition(listed)) failure ??= leaderless(topic);
    isUnchecked = mayOmitLeader && listed.every(isOlder);
    return failure === undefined;
  });
  if (failure !== undefined) throw failure;
  // A rejection would be wrong in every outage that the replicas of the topic survive.
  if (isUnchecked)
    coordinators.warnOnce(
      `the list may be incomplete, because a broker is down and brokers of version 0.1 do not say what they have listed; upgrade them, or grant Describe on the topic ${topic}`,
    );
  return listed.flatMap(({ items }) => items);
}

function leaderless(topic: string): MoldauError {
  return new MoldauError(
    'COORDINATOR_NOT_AVAILABLE',
    `cannot query all coordinators, because a partition of ${topic} has no leader`,
  );
}

function isOlder({ partitionCount }: PartialList<unknown>): boolean {
  return partitionCount === 0;
}

/** An older broker does not say what it has listed, so it counts for the partitions that the others see it lead. */
function missesPartition(lists: readonly BrokerList<unknown>[]): boolean {
  const older = new Set(lists.filter(isOlder).map(({ broker }) => broker));
  const covered = new Set(lists.flatMap(({ listedPartitions }) => listedPartitions));
  return lists.some(({ partitionCount, leaders }) => {
    if (older.size === 0) return partitionCount > covered.size;
    return leaders.some((leader, partition) => !covered.has(partition) && !older.has(leader));
  });
}

/** Returns the leaders of the topic's partitions, or all brokers if the leaders are unknown. */
async function findRespondents(
  brokers: AnyBroker,
  name: string,
  options: CoordinatorCallOptions,
): Promise<Respondents> {
  const request = { topics: [name], topicIds: [], allTopics: false, createMissing: false, internal: true };
  const { response } = await callBroker(brokers, methods.Admin.Metadata, request, { ...options, roundRobin: true });
  const [topic] = response.topics;
  if (topic === undefined) return { respondents: [] };
  const respondentOf = ({ id, host, port }: (typeof response.brokers)[number]) => ({
    id,
    address: joinAddress(host, port),
  });
  // A client that may not describe the topic cannot find the coordinators, so it queries every broker. It does so
  // too if the topic is unknown, because the responding broker's metadata may be older than the topic.
  const isDenied = topic.error === Errors.TOPIC_AUTHORIZATION_FAILED;
  if (isDenied || topic.error === Errors.UNKNOWN_TOPIC_OR_PARTITION) {
    const running = response.brokers.filter(({ state, port }) => state !== 'fenced' && port > 0);
    const respondents = running.length === 0 ? [undefined] : running.map(respondentOf);
    return { respondents, mayOmitLeader: isDenied && running.length < response.brokers.length };
  }
  const leaders = new Set(topic.partitions.map(({ leader }) => leader));
  const respondents = Array.from(leaders, (leader) => {
    const broker = response.brokers.find(({ id, port }) => id === leader && port > 0);
    return broker && respondentOf(broker);
  });
  return { respondents };
}
