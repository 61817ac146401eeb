import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Cluster } from '@moldau/client';
import { moldau } from '../../kit/clusters/node-process.ts';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';

/** Turns the balancer on, however full the disk of this machine is. */
const BALANCER_SETTINGS = ['balancer.disk.max.percent=100'];
export const BALANCER_OPTIONS = BALANCER_SETTINGS.flatMap((setting) => ['--set', setting]);

/** The partitions of all topics, including the internal ones. */
export async function partitionsOf(client: Cluster) {
  const { topics } = await client.admin.metadata({ internal: true });
  return topics.flatMap(({ name: topic, partitions }) => partitions.map((partition) => ({ topic, ...partition })));
}

/** Throws if the replicas of any partition change within this time. */
export async function expectNoMove(client: Cluster, ms: number): Promise<void> {
  const layout = async () =>
    (await partitionsOf(client)).map((its) => `${its.topic}-${its.partition} on ${its.replicas}`);
  const before = new Set(await layout());
  for (const end = performance.now() + ms; performance.now() < end; await sleep(500)) {
    const moved = (await layout()).find((line) => !before.has(line));
    if (moved !== undefined) throw new Error(`nothing should move, but now there is ${moved}`);
  }
}

/** What `moldau balance` prints. Throws if its exit code is not 0. */
export async function balanceOutput(cluster: ProcessCluster, ...words: string[]): Promise<string> {
  return (await promisify(execFile)(moldau, ['balance', ...words, '--dir', cluster.directory], { timeout: 450_000 }))
    .stdout;
}
