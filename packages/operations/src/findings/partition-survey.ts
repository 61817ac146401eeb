import type { Cluster, TopicDescription } from '@moldau/client';
import type { ClusterLayout } from '../plan/cluster-layout.ts';
import { sharesRack } from '../plan/shared-rack.ts';
import type { PartitionReplicaState } from '../shapes/index.ts';

type Surveyed = PartitionReplicaState & { readonly partition: number; readonly removing: readonly number[] };

const NAMES_MAX = 5;

/** The partitions that share one problem. Only a few are named, because one cause can affect thousands. */
export class AffectedPartitions {
  count = 0;
  /** The topic of the first affected partition. */
  topic = '';
  /** The brokers whose return would solve the problem. */
  readonly brokers = new Set<number>();
  readonly #names: string[] = [];

  add(topic: string, partition: number, brokers: readonly number[]): void {
    if (this.count++ === 0) this.topic = topic;
    if (this.#names.length < NAMES_MAX) this.#names.push(`${topic}-${partition}`);
    for (const id of brokers) this.brokers.add(id);
  }

  /** For example, `web-0, web-1 and 7 more`. */
  get names(): string {
    return `${this.#names.join(', ')}${this.count > NAMES_MAX ? ` and ${this.count - NAMES_MAX} more` : ''}`;
  }
}

/** Collects the problems of a cluster's partitions, which the caller adds one by one. */
export class PartitionSurvey {
  partitions = 0;
  /** The number of partitions whose preferred replica is in sync but is not the leader. */
  elsewhere = 0;
  moving = 0;
  readonly leaderless = new AffectedPartitions();
  readonly underMinIsr = new AffectedPartitions();
  readonly underReplicated = new AffectedPartitions();
  readonly sharingRack = new AffectedPartitions();
  readonly #brokers: ClusterLayout['brokers'];
  readonly #hasRacks: boolean;

  constructor(brokers: ClusterLayout['brokers']) {
    this.#brokers = brokers;
    this.#hasRacks = brokers.some(({ rack }) => rack !== '');
  }

  /** `minInSync` is the topic's `min.insync.replicas`. */
  add(topic: string, { partition, leader, replicas, isr, adding, removing }: Surveyed, minInSync: number): void {
    this.partitions++;
    if (adding.length + removing.length > 0) this.moving++;
    const missing = replicas.filter((id) => !isr.includes(id) && !adding.includes(id));
    if (leader < 0) this.leaderless.add(topic, partition, replicas);
    else {
      if (isr.length < Math.min(minInSync, replicas.length - adding.length))
        this.underMinIsr.add(topic, partition, missing);
      if (missing.length > 0) this.underReplicated.add(topic, partition, missing);
      if (leader !== replicas[0] && isr.includes(replicas[0]!)) this.elsewhere++;
    }
    if (!this.#hasRacks) return;
    const staying = replicas.filter((id) => !removing.includes(id));
    if (sharesRack(staying, this.#brokers)) this.sharingRack.add(topic, partition, []);
  }
}

/** Surveys topics through the SDK. It fetches `min.insync.replicas` only for topics with replicas outside the ISR. */
export async function surveyTopics(
  cluster: Cluster,
  brokers: ClusterLayout['brokers'],
  topics: readonly TopicDescription[],
): Promise<PartitionSurvey> {
  const short = topics.filter(({ partitions }) => partitions.some(({ isr, replicas }) => isr.length < replicas.length));
  const described = await cluster.admin.describeConfigs(short.map(({ name }) => ({ type: 'topic', name })));
  const needed = new Map(
    described.map(({ name, entries }) => [name, entries.find((entry) => entry.name === 'min.insync.replicas')?.value]),
  );
  const survey = new PartitionSurvey(brokers);
  for (const { name, partitions } of topics)
    for (const partition of partitions) survey.add(name, partition, Number(needed.get(name) ?? 1));
  return survey;
}
