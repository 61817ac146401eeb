import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, TopicDescription } from '@moldau/client';

/** A topic that received a record within this time may still have a producer. */
const RECENT_MS = 60_000;
/**
 * How long to watch for a deleted topic to reappear. A running producer soon refreshes its metadata, which recreates
 * the topic if `auto.create.topics.enable` is true.
 */
const RECREATE_MS = 2000;
const POLL_MS = 200;

/** Returns the topics that recently received a record. */
export async function topicsInUse(cluster: Cluster, topics: readonly TopicDescription[]): Promise<TopicDescription[]> {
  const at = { timestamp: Date.now() - RECENT_MS };
  const led = topics.flatMap(({ name, partitions }) =>
    partitions.filter(({ leader }) => leader >= 0).map(({ partition }) => ({ topic: name, partition, at })),
  );
  const recent =
    led.length === 0 ? [] : await cluster.admin.listOffsets(led, { timeoutMs: RECREATE_MS }).catch(() => []);
  return topics.filter(({ name }) => recent.some(({ topic, offset }) => topic === name && offset >= 0));
}

/** Waits briefly, and returns the names of the deleted topics that exist again under a new topic id. */
export async function recreatedTopics(cluster: Cluster, deleted: readonly TopicDescription[]): Promise<string[]> {
  const names = deleted.map(({ name }) => name);
  const ids = new Set(deleted.map(({ id }) => id));
  const end = performance.now() + RECREATE_MS;
  while (names.length > 0) {
    const { topics } = await cluster.admin.metadata({ topics: names });
    const returned = topics.filter(({ id, partitions }) => partitions.length > 0 && !ids.has(id));
    if (returned.length === names.length || performance.now() > end) return returned.map(({ name }) => name);
    await sleep(POLL_MS);
  }
  return [];
}
