import { connect } from '@moldau/client';
import { Errors } from '@moldau/core';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { KafkaConversation } from '../kit/protocol/kafka-conversation.ts';
import { percentile } from '../kit/statistics.ts';
import { until } from '../kit/until.ts';

/** Partitions per topic. Each group reads one topic. */
const PARTITIONS = 10;
const TOPICS_AT_ONCE = 50;
const SCRAPES = 7;
const NEWEST_WITH_NAMES = 9;

/** Times both metrics pages of the first node, in a three-node cluster with one group per ten partitions. */
export async function measureMetrics(partitions: number): Promise<string> {
  const topics = Array.from({ length: Math.ceil(partitions / PARTITIONS) }, (_, number) => `topic-${number}`);
  const cluster = await ProcessCluster.up();
  try {
    await using client = await connect({ bootstrap: cluster.bootstrap });
    for (let first = 0; first < topics.length; first += TOPICS_AT_ONCE) {
      const some = topics.slice(first, first + TOPICS_AT_ONCE);
      const made = await Promise.all(some.map((name) => client.admin.createTopic({ name, partitions: PARTITIONS })));
      for (const { error } of made) if (error !== undefined) throw error;
    }
    await commitAll(cluster, topics);
    const page = async (path: string) => (await fetch(`http://${cluster.nodes[0]!.http}${path}`)).text();
    const lags = async () => (await page('/metrics/cluster')).match(/^kafka_consumergroup_lag\{/gm)?.length;
    await until('each partition has a lag', async () => (await lags()) === topics.length * PARTITIONS, 90_000, 1000);
    const lines = [`${topics.length * PARTITIONS} partitions of three replicas, ${topics.length} groups`];
    for (const path of ['/metrics/cluster', '/metrics'])
      lines.push(
        `${path}: ${await timed(
          () => page(path),
          () => page('/livez'),
        )}`,
      );
    return lines.join('\n');
  } finally {
    await cluster.close();
  }
}

async function commitAll({ nodes }: ProcessCluster, topics: readonly string[]): Promise<void> {
  const conversations = await Promise.all(nodes.map(({ port }) => KafkaConversation.open(port)));
  const coordinatorKeys = topics.map((topic) => `readers-of-${topic}`);
  const partitions = Array.from({ length: PARTITIONS }, (_, partitionIndex) => ({
    partitionIndex,
    committedOffset: 0,
    committedMetadata: null,
  }));
  for (const [index, groupId] of coordinatorKeys.entries())
    await until(`${groupId} has committed`, async () => {
      const { coordinators } = await conversations[0]!.request('findCoordinator', {
        keyType: 0,
        coordinatorKeys: [groupId],
      });
      const request = { groupId, memberId: '', topics: [{ name: topics[index]!, partitions }] };
      const response = await conversations[coordinators[0]!.nodeId - 1]?.request(
        'offsetCommit',
        request,
        NEWEST_WITH_NAMES,
      );
      return response?.topics[0]?.partitions.every(({ errorCode }) => errorCode === Errors.NONE);
    });
  for (const conversation of conversations) conversation.close();
}

/** `probe` runs repeatedly during the scrapes. Its latency shows how long the node's event loop is blocked. */
async function timed(scrape: () => Promise<string>, probe: () => Promise<unknown>): Promise<string> {
  const time = async (work: () => Promise<unknown>, times: number[]) => {
    const start = performance.now();
    await work();
    times.push(performance.now() - start);
  };
  const [scrapes, probes]: [number[], number[]] = [[], []];
  const probing = (async () => {
    while (scrapes.length < SCRAPES) await time(probe, probes);
  })();
  while (scrapes.length < SCRAPES) await time(scrape, scrapes);
  await probing;
  const text = await scrape();
  const ms = (times: readonly number[], part: number) => `${percentile(times, part).toFixed(0)} ms`;
  const size = `${text.match(/^\w/gm)?.length} series, ${(text.length / 1e6).toFixed(1)} MB`;
  return `${size}, median ${ms(scrapes, 0.5)}, longest ${ms(scrapes, 1)}; /livez meanwhile p99 ${ms(probes, 0.99)}`;
}
