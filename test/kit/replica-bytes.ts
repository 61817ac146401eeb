import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { baseOffset, batchBytes, HEADER_BYTES, nextOffset } from '../../packages/records/src/index.ts';
import { until } from './until.ts';

/** Provides the data directory of each node. */
interface Directories {
  node(id: number): { readonly dir: string };
}

/**
 * Waits until all replicas of a topic are in sync, then compares their files below the high watermark byte by byte.
 * Resolves to the number of bytes compared; throws when two differ.
 */
export async function compareReplicas(cluster: Directories, client: Cluster, topic: string): Promise<number> {
  const partitions = await inSync(client, topic);
  let compared = 0;
  for (const { partition, highWatermark, replicas } of partitions) {
    if (highWatermark === 0) continue; // a replica has no directory before its first record
    const stored = (id: number) => readReplica(join(cluster.node(id).dir, `${topic}-${partition}`), highWatermark);
    const [first, ...others] = await until(`the segments of ${topic}-${partition} reach ${highWatermark}`, () =>
      replicas.map(({ id }) => ({ id, bytes: stored(id).committed })),
    );
    for (const other of others)
      if (!first!.bytes.equals(other.bytes))
        throw new Error(
          `${topic}-${partition} below ${highWatermark}: nodes ${first!.id} (${first!.bytes.length} bytes) and ${other.id} (${other.bytes.length}) differ`,
        );
    compared += first!.bytes.length * replicas.length;
  }
  return compared;
}

/**
 * Waits until all replicas of all partitions are in sync, and resolves to the leaders' descriptions. The ISR and the high
 * watermark come from the same response, because a node that was isolated may still have an old ISR in its metadata.
 */
export async function inSync(client: Cluster, topic: string) {
  return until(`all replicas of ${topic} are in sync`, async () => {
    const { topics } = await client.admin.metadata({ topics: [topic] });
    const { partitions } = topics[0]!;
    const described = await client.admin.describeReplicas(partitions.map(({ partition }) => ({ topic, partition })));
    for (const { partition, replicas, error } of described) {
      if (error !== undefined) throw error;
      const lagging = replicas.filter(({ inSync }) => !inSync).map(({ id }) => id);
      if (lagging.length > 0) throw new Error(`partition ${partition} lacks ${lagging}`);
    }
    return described;
  });
}

/**
 * Returns the names of a replica's segments in offset order. Throws while the log cleaner swaps segments, because some
 * records are then in no `.log` file.
 */
export function segmentNames(directory: string): string[] {
  const names = readdirSync(directory);
  if (names.some((name) => name.endsWith('.swap'))) throw new Error(`the log cleaner swaps segments in ${directory}`);
  return names.filter((name) => name.endsWith('.log')).sort();
}

/** Returns a replica's batches, and those below the high watermark. Throws while its write of those is deferred. */
export function readReplica(directory: string, highWatermark: number): { all: Buffer; committed: Buffer } {
  const segments = segmentNames(directory);
  const bytes = Buffer.concat(segments.map((name) => readFileSync(join(directory, name))));
  let [end, next] = [0, Number.parseInt(segments.at(-1)!, 10)];
  for (; end + HEADER_BYTES <= bytes.length && baseOffset(bytes, end) < highWatermark; end += batchBytes(bytes, end))
    next = Math.max(next, nextOffset(bytes, end));
  if (next < highWatermark) throw new Error(`${directory} ends at offset ${next}`);
  return { all: bytes, committed: bytes.subarray(0, end) };
}
