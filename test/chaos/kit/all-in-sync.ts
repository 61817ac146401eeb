import type { Cluster } from '@moldau/client';
import { until } from '../../kit/until.ts';

const TIMEOUT_MS = 180_000;
const POLL_MS = 200;

/** Resolves when every replica of every topic is in its ISR. */
export async function allInSync({ admin }: Cluster): Promise<void> {
  const isInSync = async () => {
    const { topics } = await admin.metadata({ internal: true });
    return topics.every(({ partitions }) => partitions.every(({ isr, replicas }) => isr.length === replicas.length));
  };
  await until('all replicas are in sync', isInSync, TIMEOUT_MS, POLL_MS);
}
