import type { CallOptions, Cluster } from '@moldau/client';
import { Refusal } from '../refusal.ts';
import type { Move } from './plan-reassignment.ts';

export const RATES = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'];
export const REPLICAS = ['leader.replication.throttled.replicas', 'follower.replication.throttled.replicas'];
const everyBroker = { type: 'broker', name: '' } as const;

/** Bytes a second: a number without its unit would make the copying last for ever. */
export const RATE_MIN = 1000;

/** Settings that `liftThrottle` removed from a topic, or from the defaults of all brokers. */
export interface RemovedSettings {
  readonly topic: string | undefined;
  readonly names: readonly string[];
}

export interface LiftedThrottle {
  readonly removed: readonly RemovedSettings[];
  /** The rates that stay, because no reassignment is known to have set them. */
  readonly keptRates: readonly string[];
}

export interface ThrottleScope {
  /** The topics that may have a throttle, if the caller knows them. Otherwise all topics are described. */
  readonly topics?: readonly string[];
}

/** The throttle settings that are set, by their names. */
interface Throttles {
  readonly rates: ReadonlyMap<string, string>;
  readonly byTopic: ReadonlyMap<string, ReadonlyMap<string, string>>;
}

/** Throws a Refusal if `throttle` would overwrite a rate that an operator set, because it could not be restored. */
export async function checkThrottle(cluster: Cluster, rate: number, scope: ThrottleScope = {}): Promise<void> {
  const throttles = await readThrottles(cluster, scope);
  const name = operatorRates(throttles).find((name) => Number(throttles.rates.get(name)) !== rate);
  if (name === undefined) return;
  const value = throttles.rates.get(name);
  throw new Refusal(
    409,
    'THROTTLE_EXISTS',
    `${name} is ${value} for all brokers`,
    'no reassignment is known to have set it, so it is not overwritten',
    `use that rate as the throttle, or change it first: moldau configs alter broker --set ${name}=${rate}`,
  );
}

/**
 * Limits each broker to sending and receiving `rate` bytes a second for these moves. Resolves to the names of the rates that
 * belong to the reassignment, for `liftThrottle`.
 */
export async function throttle(
  cluster: Cluster,
  moves: readonly Move[],
  rate: number,
  scope: ThrottleScope = {},
): Promise<string[]> {
  const before = await readThrottles(cluster, scope);
  // The lists come first: if this process ends here, they show that the rates are a reassignment's.
  for (const [topic, ofTopic] of Map.groupBy(moves, (move) => move.topic)) {
    const name = (partition: number) => (id: number) => `${partition}:${id}`;
    const sources = ofTopic.flatMap(({ partition, target, adding, removing }) =>
      [...target.filter((id) => !adding.includes(id)), ...removing].map(name(partition)),
    );
    const copies = ofTopic.flatMap(({ partition, adding }) => adding.map(name(partition)));
    const lists = [sources, copies].flatMap((replicas, side) => {
      const present = before.byTopic.get(topic)?.get(REPLICAS[side]!) ?? '';
      if (present.includes('*') || replicas.length === 0) return [];
      return [[REPLICAS[side]!, [...new Set(present.split(',').filter(Boolean).concat(replicas))].join(',')]];
    });
    if (lists.length > 0)
      await cluster.admin.alterConfigs({ type: 'topic', name: topic }, { set: Object.fromEntries(lists) });
  }
  await cluster.admin.alterConfigs(everyBroker, { set: Object.fromEntries(RATES.map((name) => [name, String(rate)])) });
  const ofOperator = operatorRates(before);
  return RATES.filter((name) => !ofOperator.includes(name));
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

/**
 * Removes what reassignments set, once none is running. `ownRates` is the result of `throttle`, if the caller has it;
 * otherwise the settings of the topics show whose the rates are.
 */
export async function liftThrottle(
  cluster: Cluster,
  { ownRates, ...scope }: ThrottleScope & { readonly ownRates?: readonly string[] | undefined } = {},
): Promise<LiftedThrottle> {
  if ((await cluster.admin.listPartitionReassignments()).length > 0) return { removed: [], keptRates: [] };
  const throttles = await readThrottles(cluster, scope);
  const keptRates = ownRates
    ? RATES.filter((name) => throttles.rates.has(name) && !ownRates.includes(name))
    : operatorRates(throttles);
  // The rates go first: if this process ends in between, the lists that are left can still be recognized.
  const removed: RemovedSettings[] = [
    { topic: undefined, names: RATES.filter((name) => throttles.rates.has(name) && !keptRates.includes(name)) },
    ...Array.from(throttles.byTopic)
      .filter(([, lists]) => namesReplicas((name) => lists.get(name)))
      .map(([topic, lists]) => ({ topic, names: REPLICAS.filter((name) => lists.get(name)?.includes('*') === false) })),
  ].filter(({ names }) => names.length > 0);
  for (const { topic, names } of removed)
    await cluster.admin.alterConfigs(topic === undefined ? everyBroker : { type: 'topic', name: topic }, {
      remove: names,
    });
  return { removed, keptRates };
}

/**
 * A reassignment sets rates only together with lists of `partition:broker`, and never sets `*`. So a rate is an operator's
 * if no topic has such a list, or if a topic's `*` depends on it.
 */
function operatorRates({ rates, byTopic }: Throttles): string[] {
  const topics = [...byTopic.values()];
  const hasLists = topics.some((lists) => namesReplicas((name) => lists.get(name)));
  const hasWildcard = (side: number) => topics.some((lists) => lists.get(REPLICAS[side]!)?.includes('*'));
  return RATES.filter((name, side) => rates.has(name) && (!hasLists || hasWildcard(side)));
}

async function readThrottles(cluster: Cluster, { topics }: ThrottleScope): Promise<Throttles> {
  const names = topics ?? (await cluster.admin.metadata({ internal: true })).topics.map(({ name }) => name);
  const resources = [everyBroker, ...names.map((name) => ({ type: 'topic', name }) as const)];
  const described = (await cluster.admin.describeConfigs(resources)).map(({ type, name, entries }) => {
    const [source, wanted] = type === 'topic' ? ['topic', REPLICAS] : ['cluster', RATES];
    const set = entries.filter((entry) => entry.source === source && wanted.includes(entry.name));
    return [name, new Map(set.map((entry) => [entry.name, entry.value ?? '']))] as const;
  });
  const byTopic = new Map(described.filter(([name, set]) => name !== '' && set.size > 0));
  return { rates: described.find(([name]) => name === '')?.[1] ?? new Map(), byTopic };
}
