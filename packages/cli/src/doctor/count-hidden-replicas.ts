import { type Cluster, MoldauError, type TopicDescription } from '@moldau/client';

/** New topics and reassignments make the counts differ for a moment, so a difference must be seen this often. */
const SAMPLES = 3;

/**
 * Counts the replicas of topics that this client may not describe. `topics` are the others. It resolves to undefined
 * if the client may not describe the nodes. Any other failure counts as none, because its cause is reported elsewhere.
 */
export async function countHiddenReplicas(
  { admin }: Cluster,
  topics: readonly TopicDescription[],
  timeoutMs: number,
): Promise<number | undefined> {
  let fewest = Number.POSITIVE_INFINITY;
  try {
    for (let sample = 0; sample < SAMPLES; sample++) {
      const { nodes } = await admin.describeNodes({ timeoutMs });
      const visible = sample === 0 ? topics : (await admin.metadata({ internal: true, timeoutMs })).topics;
      const replicas = visible.flatMap(({ partitions }) => partitions.flatMap((partition) => partition.replicas));
      const count = nodes.reduce((sum, node) => sum + node.replicas, 0) - replicas.length;
      if (count <= 0) return 0;
      fewest = Math.min(fewest, count);
    }
    return fewest;
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    return error.error === 'CLUSTER_AUTHORIZATION_FAILED' ? undefined : 0;
  }
}
