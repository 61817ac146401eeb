import { CommandFailure } from '../command-failure.ts';
import type { Cluster, Voters } from './cluster-file.ts';

/** The one that the directory has, else the one `given`, else the one that all machines with these voters come to, else a new one. */
export async function clusterIdOf(
  given: string | undefined,
  former: Cluster | undefined,
  voters: Voters | undefined,
): Promise<string> {
  if (given !== undefined && !/^[\w-]{22}$/.test(given))
    throw new CommandFailure('usage', `--cluster-id ${given}: it has 22 characters, as moldau doctor prints them`);
  if (given !== undefined && former !== undefined && given !== former.clusterId)
    throw new CommandFailure(
      'refused',
      `the directory holds nodes of cluster ${former.clusterId}, not of ${given}; take another --dir`,
    );
  const known = former?.clusterId ?? given;
  if (known !== undefined) return known;
  return typeof voters === 'object' ? (await import('@moldau/metadata')).quorumClusterId(voters) : await newClusterId();
}

/** 22 characters of base64url, as Kafka's ids; it would be taken for an option with a dash in front. */
async function newClusterId(): Promise<string> {
  const { randomBytes } = await import('node:crypto');
  const id = randomBytes(16).toString('base64url');
  return id.startsWith('-') ? newClusterId() : id;
}
