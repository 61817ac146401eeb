import { counted } from '@moldau/core';
import type { ExaminedBroker } from './security-findings.ts';

type Broker = Pick<ExaminedBroker, 'id' | 'settings'>;

/** The internal topics, which brokers create on first use, and the settings of their replication factors. */
const internalTopics = [
  { name: '__consumer_offsets', usedBy: 'consumer groups', setting: 'offsets.topic.replication.factor' },
  { name: '__transaction_state', usedBy: 'transactions', setting: 'transaction.state.log.replication.factor' },
];

/** Node settings that do not fit the cluster or each other, one line for each. `registered` is the number of brokers. */
export function settingsFindings(brokers: readonly Broker[], registered: number, topics: readonly string[]): string[] {
  return [...impossibleTopics(brokers, registered, topics), ...mixedDurability(brokers), ...slowHeartbeats(brokers)];
}

function impossibleTopics(brokers: readonly Broker[], registered: number, topics: readonly string[]): string[] {
  return internalTopics.flatMap(({ name, usedBy, setting }) => {
    const affected = brokers.filter(({ settings }) => Number(settings.get(setting)) > registered);
    if (affected.length === 0 || topics.includes(name)) return [];
    const cause = `${setting} is ${valuesOf(affected, setting)}, but the cluster has ${counted(registered, 'broker')}`;
    return `${usedBy} cannot work, because ${name} cannot be created: ${cause}; start more brokers, or restart with ${setting}=${registered}`;
  });
}

function mixedDurability(brokers: readonly Broker[]): string[] {
  const setting = 'log.durability';
  if (new Set(brokers.flatMap(({ settings }) => settings.get(setting) ?? [])).size < 2) return [];
  return [
    `brokers disagree on ${setting}: it is ${valuesOf(brokers, setting)}. Whether acks=all waits for a flush depends on the partition's leader; start all nodes with the same value`,
  ];
}

/** Finds heartbeat intervals that reach a controller's session timeout. Any controller may become the active one. */
function slowHeartbeats(brokers: readonly Broker[]): string[] {
  const [interval, timeout] = ['broker.heartbeat.interval.ms', 'broker.session.timeout.ms'];
  const controllers = brokers.filter(({ settings }) => settings.get('process.roles')?.includes('controller'));
  return controllers.flatMap((controller) => {
    const timeoutMs = Number(controller.settings.get(timeout));
    const slow = brokers.filter(({ settings }) => Number(settings.get(interval)) >= timeoutMs);
    if (slow.length === 0) return [];
    return `controller ${controller.id} fences healthy brokers while it is active: its ${timeout} is ${timeoutMs}, and ${interval} is ${valuesOf(slow, interval)}; set the interval well below the timeout`;
  });
}

/** Formats a setting's values by broker, such as `fsync on broker 1, 3 and page-cache on broker 2`. */
function valuesOf(brokers: readonly Broker[], setting: string): string {
  const sorted = brokers.toSorted((one, other) => one.id - other.id);
  const byValue = Map.groupBy(sorted, ({ settings }) => settings.get(setting));
  return Array.from(byValue, ([value, its]) => `${value} on broker ${its.map(({ id }) => id).join(', ')}`).join(
    ' and ',
  );
}
