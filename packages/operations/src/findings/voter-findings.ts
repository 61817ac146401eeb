import { type Cluster, MoldauError } from '@moldau/client';
import { roleNotes, voterNotes } from '../describe/describe-nodes.ts';

/** Why a change of the voters or of a node's roles waits. A cluster that cannot describe its nodes has no such finding. */
export async function voterFindings(cluster: Cluster): Promise<string[]> {
  try {
    const described = await cluster.admin.describeNodes({ timeoutMs: 5_000 });
    return [...voterNotes(described), ...described.nodes.flatMap(roleNotes)];
  } catch (error) {
    if (error instanceof MoldauError) return [];
    throw error;
  }
}
