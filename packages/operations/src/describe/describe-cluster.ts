import type { Cluster, ConfigResource, QuorumMember } from '@moldau/client';
import type { Quorum, Settings } from '../shapes/index.ts';

export async function describeQuorum(cluster: Cluster): Promise<Quorum> {
  const { clusterId, leaderId, leaderEpoch, highWatermark, voters, observers } = await cluster.admin.describeQuorum();
  const end = voters.find(({ id }) => id === leaderId)?.logEndOffset ?? highWatermark;
  const row = ({ id, directoryId, logEndOffset, lastCaughtUpMs, address }: QuorumMember) => {
    return {
      id,
      directoryId,
      logEndOffset,
      lag: Math.max(0, end - logEndOffset),
      lastCaughtUpMs,
      ...(address && { address }),
    };
  };
  return { clusterId, leaderId, leaderEpoch, highWatermark, voters: voters.map(row), observers: observers.map(row) };
}

/** Returns the settings that are explicitly set, or with `all` every setting. Throws a MoldauError. */
export async function describeSettings(cluster: Cluster, resource: ConfigResource, all: boolean): Promise<Settings> {
  const [description] = await cluster.admin.describeConfigs([resource]);
  if (description?.error !== undefined) throw description.error;
  return { ...resource, entries: (description?.entries ?? []).filter(({ source }) => all || source !== 'default') };
}
