import { Errors } from '@moldau/core';
import { openKafkaClient } from '../../../packages/cli/src/client/open-kafka-client.ts';
import type { KafkaNodes } from './apache-kafka.ts';

const MOVE_TIMEOUT_MS = 5000;

/** Makes another replica the leader of each partition that the node leads. That moves its coordinators too. */
export async function moveKafkaLeaders(kafka: KafkaNodes, from: number): Promise<boolean> {
  const { bootstrap } = kafka.nodes[from - 1]!;
  const timeoutMs = MOVE_TIMEOUT_MS;
  const client = openKafkaClient({ bootstrapServers: [bootstrap], requestTimeoutMs: timeoutMs });
  try {
    const topics = Array.from((await client.metadata(null)).topics.values(), ({ name, partitions }) => ({
      name,
      partitions: partitions
        .filter(({ leaderId }) => leaderId === from)
        .map(({ partition, replicas }) => ({
          partitionIndex: partition,
          replicas: [...replicas.filter((id) => id !== from), from],
        })),
    }));
    const connection = await client.shared(bootstrap);
    await connection.request('alterPartitionReassignments', { topics, timeoutMs });
    const elected = await connection.request('electLeaders', { electionType: 0, topicPartitions: null, timeoutMs });
    const results = elected.replicaElectionResults.flatMap(({ partitionResult }) => partitionResult);
    return results.some(({ errorCode }) => errorCode === Errors.NONE);
  } finally {
    client.close();
  }
}
