import type { Cluster } from '@moldau/client';

const AT_A_TIME = 500;

export function topicName(index: number): string {
  return `topic-${String(index).padStart(5, '0')}`;
}

export async function createManyTopics({ admin }: Cluster, count: number): Promise<void> {
  for (let from = 0; from < count; from += AT_A_TIME) {
    const topics = Array.from({ length: Math.min(AT_A_TIME, count - from) }, (_, index) => ({
      name: topicName(from + index),
      partitions: 1,
      replicationFactor: 1,
    }));
    for (const { error } of await admin.createTopics(topics)) if (error !== undefined) throw error;
  }
}
