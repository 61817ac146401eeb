import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { until } from './until.ts';

/** Provides the data directory of each node. */
interface Directories {
  node(id: number): { readonly dir: string };
}

const LENGTH_AT = 8;
/** The size of a batch's base offset and length fields, which the length does not include. */
const FRAME = 12;

/**
 * Waits until all replicas of a topic are in sync, then compares their files below the high watermark byte by byte.
 * Resolves to the number of bytes compared; throws when two differ.
 */
export async function compareReplicas(cluster: Directories, client: Cluster, topic: string): Promise<number> {
  const partitions = await inSync(client, topic);
  let compared = 0;
  for (const { partition, highWatermark, replicas } of partitions) {
    if (highWatermark === 0) continue; // a replica has no directory before its first record
    const [first, ...others] = replicas.map(({ id }) => ({
      id,
      bytes: bytesBelow(join(cluster.node(id).dir, `${topic}-${partition}`), highWatermark),
    }));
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

/** Returns a replica's batches below the high watermark, concatenated across its segments. */
function bytesBelow(directory: string, highWatermark: number): Buffer {
  const segments = readdirSync(directory).filter((name) => name.endsWith('.log'));
  const bytes = Buffer.concat(segments.sort().map((name) => readFileSync(join(directory, name))));
  let end = 0;
  while (end + FRAME <= bytes.length && Number(bytes.readBigInt64BE(end)) < highWatermark)
    end += FRAME + bytes.readInt32BE(end + LENGTH_AT);
  return bytes.subarray(0, end);
}
