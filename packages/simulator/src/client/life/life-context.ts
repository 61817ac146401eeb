import type { Admin, Cluster, ConsumerRecord } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { LifeHistory, SeenRecord } from './life-history.ts';
import { LIFE_TOPICS, RESTORED_TOPIC } from './life-topics.ts';

/** What the clients of a life share. */
export interface LifeContext {
  readonly world: ClusterWorld;
  readonly history: LifeHistory;
  readonly random: SeededRandom;
  readonly ports: Ports;
  /** A super user. */
  readonly admin: Admin;
  /** The application's connection. In a run with ACLs, its user has only the permissions that it needs. */
  readonly cluster: Cluster;
  /** The application's connection over gRPC, which a queue needs. */
  readonly grpc: Cluster;
  /** `writing` ends with the run's other workloads, and `reading` when the readers have caught up. */
  phase: 'writing' | 'reading' | 'over';
  /** While it is set, clients that are in the middle of a transaction on the living topic wait for `released`. */
  hold: { readonly released: Promise<void>; readonly waiting: Set<'writer' | 'run'> } | undefined;
}

const POLL_MS = 250;

export function seen({ topic, partition, offset, value }: ConsumerRecord): SeenRecord {
  return { topic, partition, offset, value: String(value) };
}

/** Resolves to false if the condition is not met in time. */
export async function until(
  { world, ports }: LifeContext,
  isMet: () => boolean,
  timeoutMs = Infinity,
): Promise<boolean> {
  for (const deadline = world.scheduler.now + timeoutMs; !isMet(); await sleep(ports, POLL_MS))
    if (world.scheduler.now >= deadline) return false;
  return true;
}

/**
 * Keeps a reader open on the life's topics. It outlasts the deletion of the living topic, and is replaced when it fails,
 * or when the restored topic comes or goes.
 */
export async function keepReading(
  context: LifeContext,
  open: (topics: string[]) => { readonly reading: Promise<unknown>; close(): Promise<unknown> },
): Promise<void> {
  const existing = () => LIFE_TOPICS.filter((name) => context.world.image.topicNamed(name) !== undefined);
  const isGone = (name: string) => name === RESTORED_TOPIC && !existing().includes(name);
  const isOver = () => context.phase === 'over';
  while ((await until(context, () => existing().length > 0 || isOver())) && !isOver()) {
    const topics = existing();
    const { reading, close } = open(topics);
    let hasEnded = false;
    void reading.then(() => (hasEnded = true));
    const isOutdated = () => existing().some((name) => !topics.includes(name)) || topics.some(isGone);
    await until(context, () => hasEnded || isOver() || isOutdated());
    await close();
  }
}
