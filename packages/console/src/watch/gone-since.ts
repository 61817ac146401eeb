import type { BrokerRegistration } from '@moldau/metadata';
import { CachedValue } from '../cache/cached-value.ts';
import type { ConsoleNode } from '../console-node.ts';
import { decisionLogOf } from '../events/decision-log.ts';
import { listEvents } from '../events/list-events.ts';
import { perNode } from '../per-node.ts';

const EVENTS = 50;

/** Caches the time per broker registration. A change of state creates a new registration object. */
const timesOf = perNode((_: ConsoleNode) => new WeakMap<BrokerRegistration, CachedValue<{ time?: number }>>());

/** Returns when each inactive broker was fenced or began to shut down, if the metadata log still has that record. */
export async function goneSince(node: ConsoleNode): Promise<Map<number, number | undefined>> {
  const times = timesOf(node);
  const gone = [...node.image.brokers.values()].filter(({ fenced, shuttingDown }) => fenced || shuttingDown);
  const found = gone.map(async (broker) => {
    if (!times.has(broker))
      times.set(broker, new CachedValue(node, Number.POSITIVE_INFINITY, () => lookUp(node, broker.id)));
    return [broker.id, (await times.get(broker)!.glance())?.time] as const;
  });
  return new Map(await Promise.all(found));
}

async function lookUp(node: ConsoleNode, id: number): Promise<{ time?: number }> {
  const wanted = { limit: EVENTS, mayDescribe: () => false };
  const listed = await listEvents(decisionLogOf(node), node.image, wanted).catch(() => undefined); // the time is optional
  return listed?.events.find(({ kind, broker }) => kind === 'broker' && broker === id) ?? {};
}
