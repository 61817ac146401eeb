import type { Cluster, Consumer, ConsumerRecord } from '@moldau/client';
import { MoldauError, type Ports, sleep } from '@moldau/core';
import { AUDITOR_GROUP, INPUT_TOPIC } from './pipeline-names.ts';

/** The mean simulated processing time of one batch. */
const WORK_MS = 1000;

/** A group member that commits without transactions, in each way that the SDK offers. It never seeks. */
export class Auditor {
  readonly #ports: Ports;
  readonly #client: Cluster;
  readonly #consumer: Consumer;
  #isClosed = false;

  constructor(ports: Ports, client: Cluster) {
    this.#ports = ports;
    this.#client = client;
    this.#consumer = this.#client.consumer({ group: AUDITOR_GROUP, topics: [INPUT_TOPIC], from: 'beginning' });
    void this.#run();
  }

  async close(timeoutMs: number): Promise<void> {
    this.#isClosed = true;
    await this.#client.close({ timeoutMs });
  }

  async #run(): Promise<void> {
    while (!this.#isClosed) {
      try {
        for await (const records of this.#consumer.batches()) await this.#audit(records);
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        this.#ports.logger.info('audit failed', { error: error.message });
      }
    }
  }

  async #audit(records: readonly ConsumerRecord[]): Promise<void> {
    const { random, logger } = this.#ports;
    const way = (['commit()', 'commit(offsets)', 'commitLater', 'automatic'] as const)[random.integer(4)];
    const last = records.at(-1)!;
    logger.info('auditing', { way, input: records.map(({ partition, offset }) => `${partition}:${offset}`).join(' ') });
    await sleep(this.#ports, random.next() * 2 * WORK_MS);
    if (way === 'commit()') await this.#consumer.commit();
    if (way === 'commitLater') this.#consumer.commitLater(last);
    if (way === 'commit(offsets)')
      await this.#consumer.commit([{ topic: last.topic, partition: last.partition, offset: last.offset + 1 }]);
  }
}
