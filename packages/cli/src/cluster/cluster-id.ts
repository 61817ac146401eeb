import { CommandFailure } from '../command-failure.ts';
import type { Cluster, Voters } from './cluster-file.ts';

/** Returns the directory's cluster id, else `given`, else the id derived from a list of voters, else a random one. */
export async function clusterIdOf(
  given: string | undefined,
  existing: Cluster | undefined,
  voters: Voters | undefined,
): Promise<string> {
  if (given !== undefined && !/^[\w-]{22}$/.test(given))
    throw new CommandFailure(
      'usage',
      `--cluster-id ${given}: expected a cluster id of 22 characters, as moldau doctor prints it`,
    );
  if (given !== undefined && existing !== undefined && given !== existing.clusterId)
    throw new CommandFailure(
      'rejected',
      `the directory belongs to cluster ${existing.clusterId}, not to ${given}; choose another --dir`,
    );
  const known = existing?.clusterId ?? given;
  if (known !== undefined) return known;
  return typeof voters === 'object' ? (await import('@moldau/metadata')).quorumClusterId(voters) : await newClusterId();
}

/** Returns 22 base64url characters, as in Kafka. A leading dash is avoided, because it would look like an option. */
async function newClusterId(): Promise<string> {
  const { randomBytes } = await import('node:crypto');
  const id = randomBytes(16).toString('base64url');
  return id.startsWith('-') ? newClusterId() : id;
}
