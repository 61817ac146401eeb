import { Errors, sleep } from '@moldau/core';
import { fail } from '../../checks/violation.ts';
import { type QueueClient, RETRY_MS } from './queue-client.ts';
import { QueueSession } from './queue-session.ts';

const MEMBER = 'resetting';
const PAUSE_MS = 1500;

/**
 * An operator who resets and deletes a share group of its own on one partition, and reads it in between. Leaders keep the
 * previous state in memory, yet a new session must never receive a record from before the reset (Q3).
 */
export class QueueResets {
  readonly name = 'Q3 a new session begins after the reset';
  compared = 0;
  isStopped = false;
  readonly #client: QueueClient;
  readonly #topic: string;
  readonly #committedTo: () => number;
  /** The lowest offset of a reset without a response, which may take effect at any later time. */
  #doubtful = Number.POSITIVE_INFINITY;

  constructor(client: QueueClient, topic: string, committedTo: () => number) {
    this.#client = client;
    this.#topic = topic;
    this.#committedTo = committedTo;
    void this.#run();
  }

  async #run(): Promise<void> {
    const { ports, brokers } = this.#client;
    for (; !this.isStopped; await sleep(ports, PAUSE_MS)) {
      if (ports.random.integer(4) === 0) await this.#deleteGroup();
      const offset = Math.max(this.#committedTo() - ports.random.integer(30), 0);
      if (await this.#reset(offset)) await Promise.all(brokers.map((broker) => this.#read(broker, offset)));
      else await sleep(ports, RETRY_MS);
    }
  }

  async #deleteGroup(): Promise<void> {
    const request = { groupsNames: [this.#client.groupId] };
    await this.#client.toCoordinator('deleteGroups', request, ({ results }) => results[0]!.errorCode);
  }

  async #reset(startOffset: number): Promise<boolean> {
    const topics = [{ topicName: this.#topic, partitions: [{ partitionIndex: 0, startOffset }] }];
    const request = { groupId: this.#client.groupId, topics };
    const response = await this.#client.toCoordinator('alterShareGroupOffsets', request, ({ errorCode }) => errorCode);
    if (response === undefined) this.#doubtful = Math.min(this.#doubtful, startOffset);
    return response?.responses[0]?.partitions[0]?.errorCode === Errors.NONE;
  }

  /** Acquires some records and leaves them unfinished, so that the leader has some to deliver after the next reset. */
  async #read(broker: string, startOffset: number): Promise<void> {
    const session = new QueueSession(this.#client, broker, MEMBER);
    const led = await this.#client.ledBy(session.connection, broker, [this.#topic]);
    const partitions = led.filter(({ partition }) => partition === 0);
    const exchange = partitions.length === 0 ? undefined : await session.fetch(partitions, []);
    for (const { offset } of exchange?.records ?? []) {
      this.compared++;
      if (offset < Math.min(startOffset, this.#doubtful))
        fail(this, `${broker} delivers offset ${offset} after a reset to ${startOffset}`);
    }
    session.drop();
  }
}
