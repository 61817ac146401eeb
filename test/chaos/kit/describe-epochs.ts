import type { Cluster } from '@moldau/client';

/** Returns a description that changes with every broker registration, and every election in the quorum or the topic. */
export async function describeEpochs(client: Cluster, topic: string): Promise<string> {
  const { leaderEpoch } = await client.admin.describeQuorum();
  const { brokers, topics } = await client.admin.metadata({ topics: [topic] });
  const partitions = topics[0]!.partitions.map(({ leader, leaderEpoch }) => `${leader}@${leaderEpoch}`);
  const epochs = brokers.map(({ id, epoch, state }) => `${id}@${epoch} ${state}`).sort();
  return `quorum ${leaderEpoch}, brokers ${epochs}, leaders ${partitions}`;
}
