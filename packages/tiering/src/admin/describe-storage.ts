import { maxOf } from '@moldau/core';
import { type BrokerRegistration, type ClusterImage, peerAddress, ResourceType } from '@moldau/metadata';
import { call, messages, methods } from '@moldau/rpc';
import { Lifetime } from '../lifetime.ts';
import { expected } from '../remote-error.ts';
import type { Tier } from '../tier.ts';
import type { TieredStorage } from '../tiered-storage.ts';

type BrokerStorage = messages.client.BrokerStorage;

const PROBE_MS = 3000;
const PEER_TIMEOUT_MS = 5000;
const STALLED_MAX = 20;

export async function describeStorage(
  storage: TieredStorage,
  { ownOnly }: messages.client.DescribeStorageRequest,
): Promise<Partial<messages.client.DescribeStorageResponse>> {
  if (ownOnly) return { brokers: [await describeOwn(storage)] };
  const { image, nodeId } = storage.tier.host;
  const brokers = [...image.brokers.values()].sort((a, b) => a.id - b.id);
  const described = brokers.map((broker) =>
    broker.id === nodeId ? describeOwn(storage) : describePeer(storage.tier, broker),
  );
  return {
    brokers: await Promise.all(described),
    topics: tieredTopics(image),
    pendingDeletions: image.remote.dueDeletions,
    inactiveTopics: inactiveTopics(image),
  };
}

function tieredTopics(image: ClusterImage): messages.client.TieredTopic[] {
  const topics = Array.from(image.remote.topics.values(), ({ topicId, remoteId }) => {
    const { name, partitions } = image.topics.get(topicId)!;
    const bytes = partitions.reduce(
      (sum, { partition }) => sum + (image.remote.pointer(topicId, partition)?.bytes ?? 0),
      0,
    );
    return { name, remoteId, partitions: partitions.length, bytes };
  });
  return topics.sort((a, b) => (a.name < b.name ? -1 : 1));
}

function inactiveTopics({ topics, configs, remote }: ClusterImage): string[] {
  const isWanted = (name: string) =>
    configs.of(ResourceType.TOPIC, name).get('remote.storage.enable')?.toLowerCase() === 'true';
  return [...topics.values()].flatMap(({ id, name }) => (isWanted(name) && !remote.topics.has(id) ? name : [])).sort();
}

async function describeOwn(storage: TieredStorage): Promise<BrokerStorage> {
  const { host } = storage.tier;
  const store = storage.tier.store.requests;
  const isConfigured = host.objectStore !== undefined;
  const problem = isConfigured ? ((await probe(storage.tier)) ?? storage.uploadProblem) : undefined;
  const space = await host.diskSpace();
  const replicas = [...storage.replicas()];
  const lags = replicas.map(({ lag }) => lag);
  const lagMs = Math.round(
    maxOf(
      lags.map(({ ms }) => ms),
      0,
    ),
  );
  const isBehind = problem !== undefined || lagMs > host.configuration['remote.log.manager.task.interval.ms'];
  const growth = isBehind ? storage.backlogGrowth : 0;
  const stalled = replicas.flatMap(({ partition, task, resetProblem }) => {
    const reason = task?.problem ?? resetProblem;
    return reason === undefined || reason === problem
      ? []
      : { topic: partition.topicName, partition: partition.partition, reason };
  });
  return {
    id: host.nodeId,
    state: isConfigured ? (problem === undefined ? 'ok' : 'failing') : 'unconfigured',
    url: store.url,
    problem: problem ?? '',
    lastError: store.lastError?.message ?? '',
    lastErrorMsAgo: store.lastError === undefined ? -1 : Math.round(host.clock.now() - store.lastError.at),
    lagBytes: lags.reduce((sum, { bytes }) => sum + bytes, 0),
    lagMs,
    diskFullInMs: growth > 0 && space !== undefined ? Math.round(space.usable / growth) : -1,
    stalled: stalled.slice(0, STALLED_MAX),
    isVersioned: host.objectStore?.isVersioned?.() ?? false,
  };
}

/** Tries the store now. Resolves to what is wrong with it, if anything. */
async function probe({ host, store, marker }: Tier): Promise<string | undefined> {
  const waiting = new Lifetime(host);
  const tried = host.image.remote.isUsed ? marker.verify() : marker.checkUnused(store.during(waiting));
  const { requests } = store;
  const earlierError = requests.lastError;
  // The request may have failed by then, and be waiting for its next attempt.
  const silence = waiting
    .sleep(PROBE_MS)
    .then(() =>
      requests.lastError === earlierError
        ? `${requests.url}: no response within ${PROBE_MS} ms`
        : requests.lastError!.message,
    );
  try {
    return await Promise.race([tried.then(() => undefined), silence]);
  } catch (error) {
    return expected(error).message;
  } finally {
    waiting.end();
  }
}

function describePeer({ host }: Tier, broker: BrokerRegistration): Promise<BrokerStorage> {
  const { transport, clock, timers } = host;
  const state = broker.hasObjectStore ? 'unknown' : 'unconfigured';
  const silent = messages.client.BrokerStorage.create({ id: broker.id, state, lastErrorMsAgo: -1, diskFullInMs: -1 });
  const address = peerAddress(broker);
  if (address === undefined || broker.fenced || !broker.hasObjectStore) return Promise.resolve(silent);
  const options = { timeoutMs: PEER_TIMEOUT_MS, clock, timers };
  return new Promise((resolve) => {
    call(transport, address, methods.RemoteStorage.DescribeStorage, { ownOnly: true }, options, (_end, response) =>
      resolve(response?.brokers[0] ?? silent),
    );
  });
}
