import { Errors, MoldauError } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { AnyBroker } from '../cluster/any-broker.ts';
import { callBroker } from '../cluster/call-broker.ts';
import { addressOf } from '../cluster/cluster-view.ts';
import { errorOf } from './admin-answers.ts';
import { type CoordinatorCallOptions, type CoordinatorCalls, isGone } from './coordinator-calls.ts';

interface Part<Item> {
  readonly error: number;
  readonly items: readonly Item[];
}

/**
 * What all coordinators of a kind know; each leads partitions of `topic`. Throws when one of them does not answer: a part would
 * look like the whole.
 */
export async function askEveryCoordinator<Item>(
  brokers: AnyBroker,
  coordinators: CoordinatorCalls,
  topic: '__consumer_offsets' | '__transaction_state',
  options: CoordinatorCallOptions,
  ask: (options: CoordinatorCallOptions & { readonly address: string }) => Promise<Part<Item>>,
): Promise<Item[]> {
  let listed: readonly (readonly Item[])[] = [];
  let problem: MoldauError | undefined;
  const askOne = async (address: string | undefined, timeoutMs: number) => {
    try {
      if (address === undefined) throw new MoldauError('COORDINATOR_NOT_AVAILABLE', `a part of ${topic}`);
      const { error, items } = await ask({ ...options, address, timeoutMs });
      problem ??= errorOf(error, `a part of ${topic}, by ${address}`);
      return items;
    } catch (error) {
      if (!isGone(error) && !(error instanceof MoldauError && error.error === 'COORDINATOR_NOT_AVAILABLE')) throw error;
      problem ??= error;
      return [];
    }
  };
  await coordinators.repeat(options, async (leftMs) => {
    problem = undefined;
    const addresses = await coordinatorAddresses(brokers, topic, { ...options, timeoutMs: leftMs });
    listed = await Promise.all(addresses.map((address) => askOne(address, leftMs)));
    return problem === undefined;
  });
  if (problem !== undefined) throw problem;
  return listed.flat();
}

/** Undefined stands for a coordinator that there is not at the moment. Without the topic there is nothing to coordinate. */
async function coordinatorAddresses(
  brokers: AnyBroker,
  name: string,
  options: CoordinatorCallOptions,
): Promise<(string | undefined)[]> {
  const request = { topics: [name], topicIds: [], allTopics: false, createMissing: false, internal: true };
  const { response } = await callBroker(brokers, methods.Admin.Metadata, request, { ...options, roundRobin: true });
  const [topic] = response.topics;
  if (topic === undefined || topic.error === Errors.UNKNOWN_TOPIC_OR_PARTITION) return [];
  // Who may not see the topic does not know the coordinators. Each broker answers for those that it has.
  if (topic.error === Errors.TOPIC_AUTHORIZATION_FAILED) {
    const running = response.brokers.filter(({ state, port }) => state !== 'fenced' && port > 0);
    return running.map(({ host, port }) => addressOf(host, port));
  }
  const leaders = new Set(topic.partitions.map(({ leader }) => leader));
  return Array.from(leaders, (leader) => {
    const broker = response.brokers.find(({ id, port }) => id === leader && port > 0);
    return broker && addressOf(broker.host, broker.port);
  });
}
