import { Cluster } from '@moldau/client';
import type { Ports } from '@moldau/core';
import type { CommittedHistory } from '../../checks/remote/committed-history.ts';
import { RemoteChecks } from '../../checks/remote/remote-checks.ts';
import { ViolationError } from '../../checks/violation.ts';
import { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { ClusterOptions } from '../../cluster/node-options.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import { sleep } from '../sleep.ts';
import { LeaderClient } from './leader-client.ts';

/** What a topic had when its cluster was lost. */
export interface LostTopic {
  readonly remoteId: string;
  readonly partitions: readonly { readonly history: CommittedHistory; readonly remoteEnd: number }[];
}

export const RESTORE_CHECK = 'a restore has all uploaded records';
const DRILL_MS = 60_000;
/** With a tiny cache, each batch is a download of its own. */
const BATCH_MS = 50;

/** Restores topics from a copy of the store into an empty cluster, and reads them. Returns the number of batches. */
export async function drillRestore(
  random: SeededRandom,
  { settings, tieringLimits }: Pick<ClusterOptions, 'settings' | 'tieringLimits'>,
  objects: ReadonlyMap<string, Buffer>,
  topics: readonly LostTopic[],
): Promise<number> {
  const world = new ClusterWorld(random, { nodes: 1, voters: 1, settings, tieringLimits });
  for (const [key, bytes] of objects) world.store.objects.set(key, bytes);
  new RemoteChecks(world, () => false);
  world.startAll();
  let batches: number | undefined;
  world.addClient().start(async (ports) => {
    while (world.waitsFor !== undefined) await sleep(ports, 100);
    batches = await restoreAndRead(ports, world.addresses, topics);
  });
  const stored = topics.flatMap(({ partitions }) => partitions.flatMap(({ history }) => history.batches));
  await world.scheduler.runUntil(DRILL_MS + BATCH_MS * stored.length, () => batches !== undefined);
  if (batches === undefined)
    throw new ViolationError({ check: RESTORE_CHECK, what: 'the restored topics cannot be read' });
  return batches;
}

async function restoreAndRead(
  ports: Ports,
  bootstrap: readonly string[],
  topics: readonly LostTopic[],
): Promise<number> {
  const { storage } = new Cluster({ bootstrap }, ports).admin;
  const client = new LeaderClient(ports, bootstrap);
  let count = 0;
  for (const { remoteId, partitions } of topics) {
    const restored = await storage.restore(remoteId, { replicationFactor: 1 });
    for (const { partition, endOffset } of restored.partitions) {
      const { history, remoteEnd } = partitions[partition]!;
      const batches = await client.read({ topic: restored.name, partition }, 0, endOffset);
      count += batches.length;
      if (endOffset >= remoteEnd && Buffer.concat(batches).equals(Buffer.concat(history.between(0, endOffset))))
        continue;
      const what = `${restored.name}-${partition} is restored up to ${endOffset} of ${remoteEnd}, or with other records`;
      throw new ViolationError({ check: RESTORE_CHECK, what });
    }
  }
  return count;
}
