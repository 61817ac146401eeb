import { sleep, type TopicPartition } from '@moldau/core';
import { RemoteChecks } from '../../checks/remote/remote-checks.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import { FAULTS_END, type Party } from '../../run/party.ts';
import { TRANSACTIONAL_TOPIC } from '../transaction/transactional-topic.ts';
import { ARCHIVE_TOPIC, ArchiveOperator } from './archive-operator.ts';
import { FullStore } from './full-store.ts';
import { HistoryReader } from './history-reader.ts';
import { LeaderClient } from './leader-client.ts';
import { RestoreDrill } from './restore-drill.ts';

export interface RemoteOptions {
  /** The configs that turn tiered storage on. */
  readonly configs: Readonly<Record<string, string>>;
  /** The topics of other workloads that are tiered. They keep all their records. */
  readonly lastingTopics: readonly string[];
  /** When the configs are set on those topics, which have records by then. */
  readonly enableAtMs: number;
  /** The mean pause between two changes of the archive topic. */
  readonly pauseMs: number;
  /** From this time on, the store is full until the cluster has deleted what has expired. */
  readonly fullAtMs?: number | undefined;
}

const REST_CHECK_MS = 500;
const LEADERS_BACK_MS = 1000;

/** Tiers the main topic and the transactional one, reads their history, and operates a third topic. */
export class RemoteWorkload implements Party {
  /** The last garbage goes with a periodic sweep, perhaps after the longest back-off. */
  readonly settlingMs = 60_000;
  readonly #world: ClusterWorld;
  readonly #random: SeededRandom;
  readonly #options: RemoteOptions;
  readonly #checks: RemoteChecks;
  readonly #reader: HistoryReader;
  readonly #restore = { name: 'a restore has all uploaded records', compared: 0 };
  readonly #fullStore: FullStore | undefined;
  #operator: ArchiveOperator | undefined;
  #leftover: { readonly at: number; readonly what: string | undefined } | undefined;

  constructor(world: ClusterWorld, random: SeededRandom, options: RemoteOptions) {
    this.#world = world;
    this.#random = random;
    this.#options = options;
    this.#checks = new RemoteChecks(world, (topic) => topic === ARCHIVE_TOPIC || options.lastingTopics.includes(topic));
    this.#reader = new HistoryReader(world.image, this.#checks, (place) => this.#localStartOf(place));
    if (options.fullAtMs !== undefined)
      this.#fullStore = new FullStore(world, this.#checks, random.fork('full store'), options.fullAtMs);
  }

  get checks(): readonly { readonly name: string; readonly compared: number }[] {
    return [this.#checks, this.#reader.fetches, this.#reader.searches, this.#restore];
  }

  get provesEnough(): boolean {
    return this.#reader.fetches.compared > 0 && this.#reader.searches.compared > 0;
  }

  start(): void {
    const world = this.#world;
    const { configs, enableAtMs, pauseMs } = this.#options;
    world.addClient().start((ports) => {
      const newClient = () => new LeaderClient(ports, world.addresses);
      const operator = new ArchiveOperator(ports, world, newClient(), configs);
      this.#operator = operator;
      void operator.operate(pauseMs);
      void operator.write();
      if (this.#fullStore !== undefined)
        void sleep(ports, FAULTS_END + LEADERS_BACK_MS)
          .then(() => operator.freeSpace())
          .then(() => this.#fullStore!.awaitDeletions());
      void this.#reader.run(ports, newClient(), ARCHIVE_TOPIC, false);
      for (const topic of this.#options.lastingTopics) {
        void sleep(ports, enableAtMs).then(() => operator.enable(topic));
        void this.#reader.run(ports, newClient(), topic, true);
      }
    });
  }

  stop(): void {
    this.#reader.isStopped = true;
    if (this.#operator !== undefined) this.#operator.isStopped = true;
  }

  /** After `stop`: describes what is unfinished, or returns undefined. At rest the store has no garbage (TS4). */
  get waitsFor(): string | undefined {
    const { image, scheduler } = this.#world;
    if (this.#operator?.busyWith !== undefined)
      return `the archive's task '${this.#operator.busyWith}' has not completed`;
    if (this.#fullStore?.isFull) return 'the store is full';
    const { dueDeletions } = image.remote;
    if (dueDeletions.length > 0) return `the prefixes ${dueDeletions} are not deleted`;
    // This is called after every event, and the search takes long.
    if (this.#leftover === undefined || scheduler.now - this.#leftover.at >= REST_CHECK_MS)
      this.#leftover = { at: scheduler.now, what: this.#checks.leftover };
    return this.#leftover.what;
  }

  /** All committed batches of a partition of the transactional topic. */
  readonly transactionalLog = (partition: number): Buffer => {
    const { id } = this.#world.image.topicNamed(TRANSACTIONAL_TOPIC)!;
    return Buffer.concat(this.#checks.historyOf(id, partition)!.batches);
  };

  /** Restores the store into a standby cluster. */
  async finish(): Promise<void> {
    const drill = new RestoreDrill(this.#world, this.#checks.lostTopics(), this.#random.fork('restore'));
    this.#restore.compared = await drill.run();
  }

  #localStartOf({ topic, partition }: TopicPartition): number {
    const found = this.#world.image.topicNamed(topic);
    if (found === undefined) return 0;
    const leader = this.#world.members[found.partitions[partition]!.leader - 1];
    return leader?.running?.node.logs.get(found.id, partition)?.startOffset ?? 0;
  }
}
