import type { CallOptions, Cluster } from '@moldau/client';
import type { Move } from './plan-reassignment.ts';

export const RATES = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'];
export const REPLICAS = ['leader.replication.throttled.replicas', 'follower.replication.throttled.replicas'];
const everyBroker = { type: 'broker', name: '' } as const;

/** Bytes a second: a number without its unit would make the copying last for ever. */
export const RATE_MIN = 1000;

/** Lets each broker copy at most `rate` bytes a second for these moves, and as many from others. */
export async function throttle(cluster: Cluster, moves: readonly Move[], rate: number): Promise<void> {
  await cluster.admin.alterConfigs(everyBroker, { set: Object.fromEntries(RATES.map((name) => [name, String(rate)])) });
  for (const [topic, ofTopic] of Map.groupBy(moves, (move) => move.topic)) {
    const name = (partition: number) => (id: number) => `${partition}:${id}`;
    const sources = ofTopic.flatMap(({ partition, target, adding, removing }) =>
      [...target.filter((id) => !adding.includes(id)), ...removing].map(name(partition)),
    );
    const copies = ofTopic.flatMap(({ partition, adding }) => adding.map(name(partition)));
    const set = { [REPLICAS[0]!]: sources.join(','), [REPLICAS[1]!]: copies.join(',') };
    await cluster.admin.alterConfigs({ type: 'topic', name: topic }, { set });
  }
}

/** Whether settings of a topic name replicas as `throttle` does. `*` is somebody's own choice. */
export function namesReplicas(setting: (name: string) => string | null | undefined): boolean {
  return REPLICAS.some((name) => setting(name)?.includes(':'));
}

/** Those of the topics on which a throttle is at work, as far as this client may see settings. */
export async function throttledTopics(
  cluster: Cluster,
  topics: readonly string[],
  options: CallOptions,
): Promise<string[]> {
  const [all] = await cluster.admin.describeConfigs([everyBroker], options);
  if (!all?.entries.some(({ name, source }) => source === 'cluster' && RATES.includes(name))) return [];
  const described = await cluster.admin.describeConfigs(
    topics.map((name) => ({ type: 'topic', name })),
    options,
  );
  return described
    .filter(({ entries }) => namesReplicas((wanted) => entries.find(({ name }) => name === wanted)?.value))
    .map(({ name }) => name);
}

/** Takes away what `throttle` has set, once nothing is being moved any more: of the topics named, or of all. */
export async function liftThrottle(cluster: Cluster, only?: readonly string[]): Promise<void> {
  if ((await cluster.admin.listPartitionReassignments()).length > 0) return;
  const names = only ?? (await cluster.admin.metadata({ internal: true })).topics.map(({ name }) => name);
  const resources = [everyBroker, ...names.map((name) => ({ type: 'topic', name }) as const)];
  for (const { type, name, entries } of await cluster.admin.describeConfigs(resources)) {
    const source = type === 'topic' ? 'topic' : 'cluster';
    const set = entries.filter((entry) => entry.source === source).map((entry) => entry.name);
    const remove = [...RATES, ...REPLICAS].filter((throttled) => set.includes(throttled));
    if (remove.length > 0) await cluster.admin.alterConfigs({ type, name }, { remove });
  }
}
