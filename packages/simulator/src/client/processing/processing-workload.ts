import type { Producer } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import { CommittedBatches } from '../../checks/partition/committed-batches.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { Party } from '../../run/party.ts';
import { ClusterClient } from '../cluster-client.ts';
import { createTopic } from '../create-topic.ts';
import { NO_ROLLING } from '../pipeline/pipeline-names.ts';
import { OBSERVED_TOPICS, ProcessingHistory } from './processing-history.ts';
import { ProcessingHost, type ProcessingHostOptions, TIMEOUTS } from './processing-host.ts';
import {
  drawInput,
  drawProductInput,
  expectedLines,
  expectedProductLines,
  type ProductInput,
  type ShopInput,
} from './shop-model.ts';
import { ORDERS, PAYMENTS, PRICES, RESULTS, SALES, TOTALS_CHANGELOG } from './shop-topology.ts';

export interface ProcessingOptions extends ProcessingHostOptions {
  readonly hosts: number;
  readonly tasks: number;
}

/** The library creates the other changelogs, whose segments are too long for a run to compact them. */
const OFTEN_COMPACTED = { 'cleanup.policy': 'compact', 'segment.ms': '8000' };

/** A topology of the stream processing library on several hosts, and the producer of its input. */
export class ProcessingWorkload implements Party {
  readonly checks: ProcessingHistory['checks'];
  readonly #world: ClusterWorld;
  readonly #tasks: number;
  readonly #input: readonly ShopInput[];
  readonly #productInput: readonly ProductInput[];
  readonly #history: ProcessingHistory;
  readonly #hosts: readonly ProcessingHost[];

  constructor(world: ClusterWorld, random: SeededRandom, options: ProcessingOptions) {
    this.#world = world;
    this.#tasks = options.tasks;
    this.#input = drawInput(random.fork('input'), options.tasks);
    this.#productInput = drawProductInput(random.fork('product input'));
    this.#history = new ProcessingHistory([...expectedLines(this.#input), ...expectedProductLines(this.#productInput)]);
    this.checks = this.#history.checks;
    this.#hosts = Array.from({ length: options.hosts }, (_, index) => {
      return new ProcessingHost(world, random.fork(`host ${index}`), options, this.#history);
    });
    world.monitor.addChecks(undefined, ({ topicName, partition }) =>
      OBSERVED_TOPICS.includes(topicName) ? [new CommittedBatches(this.#history.follow(topicName, partition))] : [],
    );
  }

  start(): void {
    this.#world.addClient().start(async (ports) => {
      const create = (name: string, partitions: number, own: Record<string, string>) => {
        const spec = {
          name,
          partitions,
          replicationFactor: 3,
          configs: new Map(Object.entries({ ...own, 'min.insync.replicas': '2' })),
        };
        return new Promise((resolve) => createTopic(new ClusterClient(ports, this.#world.addresses), spec, resolve));
      };
      await Promise.all([
        ...[SALES, PAYMENTS, ORDERS, PRICES].map(({ name }) => create(name, this.#tasks, NO_ROLLING)),
        create(RESULTS.name, 1, NO_ROLLING),
        create(TOTALS_CHANGELOG, this.#tasks, OFTEN_COMPACTED),
      ]);
      for (const host of this.#hosts) host.start();
      const producer = this.#world.connect({ bootstrap: this.#world.addresses, ...TIMEOUTS }, ports).producer();
      await Promise.all([this.#writeInput(ports, producer), this.#writeProductInput(ports, producer)]);
    });
  }

  get waitsFor(): string | undefined {
    const { waitsFor } = this.#history;
    return waitsFor && [waitsFor, ...this.#hosts.map(({ status }) => status)].join('; ');
  }

  readAll(): void {
    this.#history.checkAtRest(this.#tasks);
  }

  /** A send that fails ends the run: the delivery timeout is longer than all faults together. */
  async #writeInput(ports: Ports, producer: Producer): Promise<void> {
    const { scheduler } = this.#world;
    for (const { topic, partition, key, sendAt, id, time, action } of this.#input) {
      await sleep(ports, Math.max(sendAt - scheduler.now, 0));
      const value = JSON.stringify({ id, time, action });
      void producer.send({ topic: topic.name, partition, key, value, headers: [['id', String(id)]] }).then(() => {});
    }
  }

  /** SP9 exempts a record that is acknowledged after a later one, so each send waits for the one before it. */
  async #writeProductInput(ports: Ports, producer: Producer): Promise<void> {
    for (const { topic, key, sendAt, id, time, product } of this.#productInput) {
      await sleep(ports, Math.max(sendAt - this.#world.scheduler.now, 0));
      await producer.send({ topic: topic.name, key, value: JSON.stringify({ id, time, product }) });
    }
  }
}
