import type { CallOptions, Cluster } from '@moldau/client';
import { listOf } from '@moldau/core';
import type { Reassignment } from '@moldau/placement';

export const THROTTLE_RATE_SETTINGS = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'];
export const THROTTLE_REPLICA_SETTINGS = [
  'leader.replication.throttled.replicas',
  'follower.replication.throttled.replicas',
];
const everyBroker = { type: 'broker', name: '' } as const;
const REWRITES_MAX = 10;

/** In bytes per second. A lower rate is probably a number that lacks its unit, and the copy would never finish. */
export const MIN_THROTTLE_RATE = 1000;

/** Settings that `clearThrottle` removed from a topic, or from the defaults of all brokers. */
export interface RemovedSettings {
  readonly topic: string | undefined;
  readonly names: readonly string[];
}

/** What `throttle` changed, so that `clearThrottle` can undo it. */
export interface AppliedThrottle {
  readonly rate: number;
  /** The rate settings that no operator relies on, and that can be removed after the reassignment. */
  readonly ownRates: readonly string[];
  /** The operator's rates that were replaced and are to be restored, with their values. */
  readonly replaced: ReadonlyMap<string, string>;
  /** A warning for each replaced rate that an operator may have set. */
  readonly warnings: readonly string[];
}

export interface ClearedThrottle {
  readonly removed: readonly RemovedSettings[];
  /** The operator's rate settings that were restored, as `name=value`. */
  readonly restored: readonly string[];
  /** The rates that stay, because no reassignment is known to have set them. */
  readonly keptRates: readonly string[];
}

export interface ThrottleScope {
  /** The topics that may have a throttle, if the caller knows them. Otherwise all topics are described. */
  readonly topics?: readonly string[];
}

/** The throttle settings that are currently set, by name. */
interface Throttles {
  readonly rates: ReadonlyMap<string, string>;
  readonly byTopic: ReadonlyMap<string, ReadonlyMap<string, string>>;
}

/** Limits each broker to sending and receiving `rate` bytes per second for these reassignments. */
export async function throttle(
  cluster: Cluster,
  reassignments: readonly Reassignment[],
  rate: number,
  scope: ThrottleScope = {},
): Promise<AppliedThrottle> {
  const before = await readThrottles(cluster, scope);
  // Set the replica lists first. If this process exits here, they show that the rates belong to a reassignment.
  let hasWritten = await listReplicas(cluster, reassignments, before);
  await cluster.admin.alterConfigs(everyBroker, {
    set: Object.fromEntries(THROTTLE_RATE_SETTINGS.map((name) => [name, String(rate)])),
  });
  // A list is replaced as a whole, so a reassignment that starts at the same time can overwrite it.
  const topics = [...new Set(reassignments.map(({ topic }) => topic))];
  for (let round = 0; hasWritten && round < REWRITES_MAX; round++)
    hasWritten = await listReplicas(cluster, reassignments, await readThrottles(cluster, { topics }));
  const ofOperator = operatorRates(before);
  const replaced = [...before.rates].filter(([name, value]) => ofOperator.includes(name) && Number(value) !== rate);
  return {
    rate,
    ownRates: THROTTLE_RATE_SETTINGS.filter((name) => !ofOperator.includes(name)),
    // If throttled replicas were already listed, the old rate may be an earlier reassignment's, so it is not restored.
    replaced: new Map(hasLists(before) ? [] : replaced),
    warnings: replaced.map(
      ([name, value]) =>
        `the throttle replaces ${name}=${value} of all brokers; ` +
        `if that is not restored after the reassignment, run: moldau configs alter broker --set ${name}=${value}`,
    ),
  };
}

/** Adds the replicas of the reassignments to their topics' lists. Resolves to whether one was missing from `known`. */
async function listReplicas(
  cluster: Cluster,
  reassignments: readonly Reassignment[],
  known: Throttles,
): Promise<boolean> {
  let hasWritten = false;
  for (const [topic, ofTopic] of Map.groupBy(reassignments, (reassignment) => reassignment.topic)) {
    const name = (partition: number) => (id: number) => `${partition}:${id}`;
    const sources = ofTopic.flatMap(({ partition, target, adding, removing }) =>
      [...target.filter((id) => !adding.includes(id)), ...removing].map(name(partition)),
    );
    const copies = ofTopic.flatMap(({ partition, adding }) => adding.map(name(partition)));
    const lists = [sources, copies].flatMap((replicas, side) => {
      const present = new Set(listOf(known.byTopic.get(topic)?.get(THROTTLE_REPLICA_SETTINGS[side]!) ?? ''));
      const all = present.union(new Set(replicas));
      return present.has('*') || all.size === present.size ? [] : [[THROTTLE_REPLICA_SETTINGS[side]!, [...all].join()]];
    });
    if (lists.length === 0) continue;
    await cluster.admin.alterConfigs({ type: 'topic', name: topic }, { set: Object.fromEntries(lists) });
    hasWritten = true;
  }
  return hasWritten;
}

/**
 * Whether a topic's throttled replicas include `partition:broker` pairs, as `throttle` writes them. The value `*` does
 * not count, because only operators set it.
 */
export function listsThrottledReplicas(setting: (name: string) => string | null | undefined): boolean {
  return THROTTLE_REPLICA_SETTINGS.some((name) => setting(name)?.includes(':'));
}

/**
 * Returns the topics that have an active reassignment throttle, among those whose settings this client may describe.
 */
export async function throttledTopics(
  cluster: Cluster,
  topics: readonly string[],
  options: CallOptions,
): Promise<string[]> {
  const [all] = await cluster.admin.describeConfigs([everyBroker], options);
  if (!all?.entries.some(({ name, source }) => source === 'cluster' && THROTTLE_RATE_SETTINGS.includes(name)))
    return [];
  const described = await cluster.admin.describeConfigs(
    topics.map((name) => ({ type: 'topic', name })),
    options,
  );
  return described
    .filter(({ entries }) => listsThrottledReplicas((wanted) => entries.find(({ name }) => name === wanted)?.value))
    .map(({ name }) => name);
}

/**
 * Removes the throttle once no reassignment is running, and restores the rates that `applied` replaced. Without
 * `applied`, the topic settings decide which rates belong to the operator.
 */
export async function clearThrottle(
  cluster: Cluster,
  { applied, ...scope }: ThrottleScope & { readonly applied?: AppliedThrottle | undefined } = {},
): Promise<ClearedThrottle> {
  if ((await cluster.admin.listPartitionReassignments()).length > 0)
    return { removed: [], restored: [], keptRates: [] };
  const throttles = await readThrottles(cluster, scope);
  const ofOperator = applied ? notApplied(throttles, applied) : operatorRates(throttles);
  const replaced = applied?.replaced ?? new Map<string, string>();
  if (replaced.size > 0) await cluster.admin.alterConfigs(everyBroker, { set: Object.fromEntries(replaced) });
  // Remove the rates before the replica lists. Rates without lists would look like an operator's after a crash.
  const removed: RemovedSettings[] = [
    {
      topic: undefined,
      names: THROTTLE_RATE_SETTINGS.filter((name) => throttles.rates.has(name) && !ofOperator.includes(name)),
    },
    ...Array.from(throttles.byTopic)
      .filter(([, lists]) => listsThrottledReplicas((name) => lists.get(name)))
      .map(([topic, lists]) => ({
        topic,
        names: THROTTLE_REPLICA_SETTINGS.filter((name) => lists.get(name)?.includes('*') === false),
      })),
  ].filter(({ names }) => names.length > 0);
  for (const { topic, names } of removed)
    await cluster.admin.alterConfigs(topic === undefined ? everyBroker : { type: 'topic', name: topic }, {
      remove: names,
    });
  const restored = Array.from(replaced, ([name, value]) => `${name}=${value}`);
  return { removed, restored, keptRates: ofOperator.filter((name) => !replaced.has(name)) };
}

/**
 * Returns the rate settings that `throttle` did not set. If the replica lists are gone and a rate has another value,
 * another command has already restored the operator's rate, so that one is included too.
 */
function notApplied(throttles: Throttles, { rate, ownRates }: AppliedThrottle): string[] {
  const isOwn = (name: string) =>
    ownRates.includes(name) && (hasLists(throttles) || Number(throttles.rates.get(name)) === rate);
  return THROTTLE_RATE_SETTINGS.filter((name) => throttles.rates.has(name) && !isOwn(name));
}

function hasLists({ byTopic }: Throttles): boolean {
  return [...byTopic.values()].some((lists) => listsThrottledReplicas((name) => lists.get(name)));
}

/**
 * Returns the rate settings that an operator set. A reassignment always lists its throttled replicas as
 * `partition:broker`, never as `*`. So a rate is an operator's if no topic has such a list, or if a topic has `*` for
 * the same side, leader or follower.
 */
function operatorRates(throttles: Throttles): string[] {
  const topics = [...throttles.byTopic.values()];
  const hasWildcard = (side: number) =>
    topics.some((lists) => lists.get(THROTTLE_REPLICA_SETTINGS[side]!)?.includes('*'));
  return THROTTLE_RATE_SETTINGS.filter(
    (name, side) => throttles.rates.has(name) && (!hasLists(throttles) || hasWildcard(side)),
  );
}

async function readThrottles(cluster: Cluster, { topics }: ThrottleScope): Promise<Throttles> {
  const names = topics ?? (await cluster.admin.metadata({ internal: true })).topics.map(({ name }) => name);
  const resources = [everyBroker, ...names.map((name) => ({ type: 'topic', name }) as const)];
  const described = (await cluster.admin.describeConfigs(resources)).map(({ type, name, entries }) => {
    const [source, wanted] =
      type === 'topic' ? ['topic', THROTTLE_REPLICA_SETTINGS] : ['cluster', THROTTLE_RATE_SETTINGS];
    const set = entries.filter((entry) => entry.source === source && wanted.includes(entry.name));
    return [name, new Map(set.map((entry) => [entry.name, entry.value ?? '']))] as const;
  });
  const byTopic = new Map(described.filter(([name, set]) => name !== '' && set.size > 0));
  return { rates: described.find(([name]) => name === '')?.[1] ?? new Map(), byTopic };
}
