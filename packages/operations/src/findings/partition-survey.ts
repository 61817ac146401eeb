import type { Cluster, TopicDescription } from '@moldau/client';
import type { ClusterLayout } from '../plan/cluster-layout.ts';
import { sharesRack } from '../plan/shared-rack.ts';
import type { PartitionReplicaState } from '../shapes/index.ts';

type Surveyed = PartitionReplicaState & { readonly partition: number; readonly removing: readonly number[] };

const NAMES_MAX = 5;

/** Partitions that have one trouble. A cluster may have thousands of them, for one reason. */
export class AffectedPartitions {
  count = 0;
  /** Of the first. */
  topic = '';
  /** Whose return would end it. */
  readonly brokers = new Set<number>();
  readonly #names: string[] = [];

  add(topic: string, partition: number, brokers: readonly number[]): void {
    if (this.count++ === 0) this.topic = topic;
    if (this.#names.length < NAMES_MAX) this.#names.push(`${topic}-${partition}`);
    for (const id of brokers) this.brokers.add(id);
  }

  /** `web-0, web-1 and 7 more` */
  get names(): string {
    return `${this.#names.join(', ')}${this.count > NAMES_MAX ? ` and ${this.count - NAMES_MAX} more` : ''}`;
  }
}

/** What is wrong with the partitions of a cluster, which are shown to it one by one. */
export class PartitionSurvey {
  partitions = 0;
  /** Led by another replica than their first, which is in sync. */
  elsewhere = 0;
  moving = 0;
  readonly leaderless = new AffectedPartitions();
  readonly refusing = new AffectedPartitions();
  readonly behind = new AffectedPartitions();
  readonly crowded = new AffectedPartitions();
  readonly #brokers: ClusterLayout['brokers'];
  readonly #hasRacks: boolean;

  constructor(brokers: ClusterLayout['brokers']) {
    this.#brokers = brokers;
    this.#hasRacks = brokers.some(({ rack }) => rack !== '');
  }

  /** `minInSync`: the setting of the topic. */
  add(topic: string, { partition, leader, replicas, isr, adding, removing }: Surveyed, minInSync: number): void {
    this.partitions++;
    if (adding.length + removing.length > 0) this.moving++;
    const missing = replicas.filter((id) => !isr.includes(id) && !adding.includes(id));
    if (leader < 0) this.leaderless.add(topic, partition, replicas);
    else {
      if (isr.length < Math.min(minInSync, replicas.length - adding.length))
        this.refusing.add(topic, partition, missing);
      if (missing.length > 0) this.behind.add(topic, partition, missing);
      if (leader !== replicas[0] && isr.includes(replicas[0]!)) this.elsewhere++;
    }
    if (!this.#hasRacks) return;
    const staying = replicas.filter((id) => !removing.includes(id));
    if (sharesRack(staying, this.#brokers)) this.crowded.add(topic, partition, []);
  }
}

/** For a client, which has to ask how many replicas a topic needs in sync. It asks only where some are missing. */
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
