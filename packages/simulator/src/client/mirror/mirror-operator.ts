import type { Admin } from '@moldau/client';
import { Errors, type Ports, sleep } from '@moldau/core';
import type { MirroredTopic, MirrorTruth } from '../../checks/mirror/partition-truth.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { SourceScript } from '../../source/source-script.ts';
import { SOURCE_GROUPS, SOURCE_TOPIC_PATTERN, SOURCE_TOPICS } from '../../source/source-topics.ts';
import { attempt } from '../attempt.ts';
import { isLifeTopic } from '../life/life-topics.ts';
import { LocalGroup } from './local-group.ts';
import { MirrorProcedures } from './mirror-procedures.ts';
import { OperatorShell } from './operator-shell.ts';

export interface MirrorOperatorOptions {
  /** The mean pause between two tasks. */
  readonly pauseMs: number;
  readonly start: 'earliest' | 'latest';
  /** In bytes per second, or 0 for no limit. */
  readonly maxRate: number;
}

export interface MirrorOperatorParts extends MirrorTruth {
  readonly ports: Ports;
  readonly admin: Admin;
  readonly script: SourceScript;
  readonly random: SeededRandom;
  /** Called before a command that may discard what was written to the topic here. */
  beforeDiscarding(topic: string): void;
}

const MIRROR = 'old';
/** The pause between two steps of a procedure, and the longest one between two verifications. */
const STEP_MS = 700;
const VERIFY_MS = 3000;
/** No topic is promoted before this time, so that each run has copied for a while. */
const PROMOTIONS_FROM_MS = 20_000;

/** Creates a mirror, and then runs random commands on its topics through the SDK, whatever the state of the cluster. */
export class MirrorOperator {
  /** The topics for which missed deletions were accepted. */
  readonly forced = new Set<string>();
  readonly #parts: MirrorOperatorParts;
  readonly #options: MirrorOperatorOptions;
  readonly #shell: OperatorShell;
  readonly #procedures: MirrorProcedures;
  readonly #group: LocalGroup;
  readonly #deleted = new Set<MirroredTopic['topicId']>();
  #isStopped = false;

  constructor(parts: MirrorOperatorParts, options: MirrorOperatorOptions) {
    this.#parts = parts;
    this.#options = options;
    this.#shell = new OperatorShell(parts.world, parts.random.fork('shell'));
    this.#procedures = new MirrorProcedures(parts, this.#shell);
    this.#group = new LocalGroup(parts, this.#shell);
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
    void this.#verify();
    while (!this.#isStopped) {
      await sleep(ports, random.between(0, 2 * pauseMs));
      const faulty = this.topics.filter(isFaulty);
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
    if (reason !== 'diverged') await this.#procedures.verify(topic, true);
    // A deletion that timed out may have taken effect meanwhile.
    if (this.#deleted.has(topic.topicId) && !this.#parts.world.image.topics.has(topic.topicId)) return;
    if (mayFailOver) await this.failOver(topic);
    else if (reason === 'diverged') await this.#resync(topic);
    else if (reason === 'recreated' || (reason === 'deletions-missed' && random.chance(0.3))) {
      this.#parts.beforeDiscarding(name);
      this.#deleted.add(topic.topicId);
      await attempt(admin.deleteTopics([name]));
    } else {
      if (reason === 'deletions-missed') this.forced.add(name);
      await attempt(admin.resumeMirror(mirror, { topics: [name], force: reason === 'deletions-missed' }));
    }
  }

  failOver(topic: MirroredTopic): Promise<void> {
    return this.#procedures.failOver(topic);
  }

  /** Stops the source's producers and consumers, as the manual says, and promotes the topic. */
  promote(topic: MirroredTopic): Promise<void> {
    const { script, random } = this.#parts;
    script.quiesce(topic.name);
    // A group that was reset here is behind the source for good, which only `force` gets past.
    return this.#procedures.promote(topic, {
      force: this.#isStopped || random.chance(0.7),
      hasDryRun: random.chance(0.3),
    });
  }

  /** Lets the group of this cluster read the topic to its end. */
  read(topic: MirroredTopic): Promise<void> {
    return this.#group.read(topic);
  }

  /** A second operator verifies the topics meanwhile. */
  async #verify(): Promise<void> {
    const { ports, world } = this.#parts;
    const random = this.#parts.random.fork('verifier');
    const procedures = new MirrorProcedures(this.#parts, new OperatorShell(world, random.fork('shell')));
    while (!this.#isStopped) {
      await sleep(ports, random.between(0, VERIFY_MS));
      if (this.topics.length > 0) await procedures.verify(random.pick(this.topics), random.chance(0.5));
    }
  }

  async #resync(topic: MirroredTopic): Promise<void> {
    const { ports, random } = this.#parts;
    const isRead = random.chance(0.7);
    if (isRead) await this.read(topic);
    await this.#procedures.resync(topic);
    if (isRead) await sleep(ports, STEP_MS).then(() => this.read(topic));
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
      promoted: Array.from({ length: 6 }, () => () => this.#failBack(topic)),
    };
    return random.pick<() => Promise<unknown>>([...always, ...tasks[state]])();
  }

  /**
   * Makes a promoted topic a copy again, resyncs it and promotes it. What was written here since is not on the source,
   * so it has diverged, unless no record is left to show that.
   */
  async #failBack(promoted: MirroredTopic): Promise<void> {
    const { ports, random, script } = this.#parts;
    const { name, topicId } = promoted;
    const mirror = `back.${promoted.mirror}.${name}`;
    this.#parts.beforeDiscarding(name);
    script.resume(name);
    if (name !== SOURCE_TOPICS.compacted && random.chance(0.5)) await this.#empty(promoted);
    await this.#procedures.adopt(promoted, mirror);
    for (let steps = 0; steps < 3 && !this.#isStopped; steps++) {
      await sleep(ports, STEP_MS);
      const topic = this.topics.find((each) => each.topicId === topicId && each.mirror === mirror);
      if (topic?.state !== 'mirroring') return;
      await (isFaulty(topic) ? this.repair(topic) : this.promote(topic));
    }
  }

  /** Deletes all records, as retention does in a cluster that is out of use for long. */
  async #empty({ name, partitions }: MirroredTopic): Promise<void> {
    await this.#shell.run(async ({ client }) => {
      const connected = client();
      await connected.metadata([name]);
      for (const { partition } of partitions) {
        const leader = connected.leaderOf(name, partition);
        if (leader === undefined) continue;
        const request = {
          topics: [{ name, partitions: [{ partitionIndex: partition, offset: -1 }] }],
          timeoutMs: 1000,
        };
        const response = await (await connected.shared(leader.address)).request('deleteRecords', request);
        if (response.topics[0]!.partitions[0]!.errorCode === Errors.NONE) this.#parts.world.observed('mirror emptied');
      }
    });
  }
}

function isFaulty({ partitions }: MirroredTopic): boolean {
  return partitions.some(({ mirror }) => mirror?.fault);
}
