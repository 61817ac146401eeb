import type { Admin } from '@moldau/client';
import type { Ports } from '@moldau/core';
import type { MirrorTopic, TopicImage } from '@moldau/metadata';
import type { MirrorChecks } from '../../checks/mirror/mirror-checks.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { SourceCluster } from '../../source/source-cluster.ts';
import type { SourceScript } from '../../source/source-script.ts';
import { SOURCE_GROUPS, SOURCE_TOPIC_PATTERN, SOURCE_TOPICS } from '../../source/source-topics.ts';
import { attempt } from '../attempt.ts';
import { isLifeTopic } from '../life/life-topics.ts';
import { sleep } from '../sleep.ts';

export interface MirrorOperatorOptions {
  /** The mean pause between two tasks. */
  readonly pauseMs: number;
  readonly start: 'earliest' | 'latest';
  /** In bytes per second, or 0 for no limit. */
  readonly maxRate: number;
}

export interface MirrorOperatorParts {
  readonly world: ClusterWorld;
  readonly ports: Ports;
  readonly admin: Admin;
  readonly source: SourceCluster;
  readonly script: SourceScript;
  readonly checks: MirrorChecks;
  readonly random: SeededRandom;
  /** Called before a command that may discard what was written to the topic here. */
  beforeDiscarding(topic: string): void;
}

export type MirroredTopic = MirrorTopic & TopicImage;

const MIRROR = 'old';
const PROMOTE_MS = 8000;
/** No topic is promoted before this time, so that each run has copied for a while. */
const PROMOTIONS_FROM_MS = 20_000;

/** Creates a mirror, and then runs random commands on its topics through the SDK, whatever the state of the cluster. */
export class MirrorOperator {
  /** The topics for which missed deletions were accepted. */
  readonly forced = new Set<string>();
  readonly #parts: MirrorOperatorParts;
  readonly #options: MirrorOperatorOptions;
  /** The ids of the topics for which a failover was requested. It may take effect long after its call has failed. */
  readonly #failedOver = new Set<string>();
  readonly #adopted = new Set<string>();
  #isStopped = false;

  constructor(parts: MirrorOperatorParts, options: MirrorOperatorOptions) {
    this.#parts = parts;
    this.#options = options;
  }

  /** The mirror topics according to the committed metadata. */
  get topics(): MirroredTopic[] {
    const { image } = this.#parts.world;
    const all = Array.from(image.mirrors.topics(), (topic) => ({ ...topic, ...image.topics.get(topic.topicId)! }));
    return all.filter(({ name }) => !isLifeTopic(name));
  }

  /** Resolves after `stop`, when the last task has ended. */
  async run(): Promise<void> {
    const { admin, source, random, ports, world } = this.#parts;
    const { pauseMs, start, maxRate } = this.#options;
    const mirror = { name: MIRROR, bootstrapServers: source.addresses, topics: [SOURCE_TOPIC_PATTERN] };
    while (this.topics.length === 0) {
      const change = world.image.mirrors.all.has(MIRROR)
        ? admin.alterMirror(MIRROR, {})
        : admin.createMirror({ ...mirror, start, maxRate, replicationFactor: 3 });
      await attempt(change);
      await sleep(ports, 300);
    }
    while (!this.#isStopped) {
      await sleep(ports, random.between(0, 2 * pauseMs));
      const faulty = this.topics.filter(({ partitions }) => partitions.some(({ mirror }) => mirror?.fault));
      if (faulty.length > 0 && random.chance(0.6)) await this.repair(random.pick(faulty));
      else if (this.topics.length > 0) await attempt(this.#task(random.pick(this.topics)));
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Does what the message of the topic's fault advises. */
  async repair(topic: MirroredTopic): Promise<void> {
    const { admin, random } = this.#parts;
    const { mirror, name, partitions } = topic;
    const reason = partitions.find((each) => each.mirror?.fault)?.mirror?.fault?.reason;
    const mayFailOver = name !== SOURCE_TOPICS.lasting && random.chance(reason === 'diverged' ? 0.1 : 0.3);
    if (mayFailOver) await this.failOver(topic);
    else if (reason === 'diverged') await attempt(admin.resyncMirror(mirror, name));
    else if (reason === 'recreated' || (reason === 'deletions-missed' && random.chance(0.3))) {
      this.#parts.beforeDiscarding(name);
      await attempt(admin.deleteTopics([name]));
    } else {
      if (reason === 'deletions-missed') this.forced.add(name);
      await attempt(admin.resumeMirror(mirror, { topics: [name], force: reason === 'deletions-missed' }));
    }
  }

  async failOver({ mirror, name, topicId, partitions }: MirroredTopic): Promise<void> {
    this.#failedOver.add(topicId);
    for (const { partition } of partitions) this.#parts.checks.historyOf(topicId, partition)!.quietEnd = undefined;
    if (await attempt(this.#parts.admin.failOverMirror(mirror, { topics: [name] })))
      this.#parts.world.observed('mirror failed over');
  }

  /** Stops the source's producers, as the manual says, and promotes the topic. */
  async promote({ mirror, name, topicId, partitions }: MirroredTopic): Promise<void> {
    const { admin, script, checks, world, random } = this.#parts;
    const ends = script.quiesce(name);
    for (const { partition } of this.#failedOver.has(topicId) ? [] : partitions)
      checks.historyOf(topicId, partition)!.quietEnd = ends[partition];
    // A group that was reset here is behind the source for good, which only `force` gets past.
    const force = random.chance(0.7);
    const result = await attempt(admin.promoteMirror(mirror, { topics: [name], timeoutMs: PROMOTE_MS, force }));
    if (result?.promoted.length) world.observed('mirror promoted');
  }

  #task(topic: MirroredTopic): Promise<unknown> {
    const { admin, random, world } = this.#parts;
    const { mirror, name, state, partitions } = topic;
    const { partition } = random.pick(partitions);
    const topics = [name];
    const mayPromote = name !== SOURCE_TOPICS.lasting && world.scheduler.now > PROMOTIONS_FROM_MS;
    const replicas = random.shuffle(world.brokerIds).slice(0, 3);
    const always = [
      () => admin.alterPartitionReassignments([{ topic: name, partition, replicas }]),
      () => admin.electLeaders({ partitions: [{ topic: name, partition }] }),
      () => admin.alterGroupOffsets(SOURCE_GROUPS[1], [{ topic: name, partition, offset: 0 }]),
    ];
    const promotions = [() => this.failOver(topic), () => this.failOver(topic), () => this.promote(topic)];
    const tasks = {
      mirroring: [() => admin.pauseMirror(mirror, { topics }), ...(mayPromote ? promotions : [])],
      paused: [() => admin.resumeMirror(mirror, { topics }), () => admin.resumeMirror(mirror, { topics })],
      promoted: [() => this.#failBack(topic), () => this.#failBack(topic)],
    };
    return random.pick<() => Promise<unknown>>([...always, ...tasks[state]])();
  }

  /** Makes a promoted topic a copy again. What was written here since is not on the source, so it has diverged. */
  async #failBack({ name }: MirroredTopic): Promise<void> {
    const { admin, source, world } = this.#parts;
    if (this.#adopted.has(name)) return;
    this.#adopted.add(name);
    this.#parts.beforeDiscarding(name);
    const mirror = { name: `back.${name}`, bootstrapServers: source.addresses, topics: [name], groups: [] };
    await admin.createMirror({ ...mirror, replicationFactor: 3 }, { adopt: true });
    world.observed('mirror adopted');
  }
}
