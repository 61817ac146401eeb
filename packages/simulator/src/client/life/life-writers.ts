import { MoldauError, type Producer } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import { readOnlyReason } from '@moldau/metadata';
import { fail } from '../../checks/violation.ts';
import { attempt } from '../attempt.ts';
import { ApplicationAbort } from '../transaction/application-abort.ts';
import type { LifeContext } from './life-context.ts';
import { decoded, type LifePartition, labelOf, type SeenRecord } from './life-history.ts';
import { LIFE_TOPICS, LIVING_TOPIC } from './life-topics.ts';

const WRITE_PAUSE_MS = 1200;
const TRANSACTION_PAUSE_MS = 2200;
const TIMEOUTS = { requestTimeoutMs: 3000, deliveryTimeoutMs: 15_000 };
const KEYS = 4;
/** The errors with which `transaction` reports that it does not know the outcome of a commit. */
const UNDECIDED: readonly string[] = ['PRODUCER_FENCED', 'REQUEST_TIMED_OUT'];
const IN_ORDER = { name: 'I2 a living topic keeps the order of a producer' };

/** An idempotent producer and a transactional one. Both write to all partitions that are writable at the time. */
export class LifeWriters {
  readonly #context: LifeContext;
  readonly #producer: Producer;
  /** The last record that each partition has acknowledged to the idempotent producer. */
  readonly #last = new Map<LifePartition, { readonly number: number; readonly offset: number }>();
  #count = 0;

  /** The idempotent producer has a machine of its own, whose connections break so that it must retry. */
  constructor(context: LifeContext, ports: Ports, machine: string) {
    const { world, history, random } = context;
    this.#context = context;
    this.#producer = world.connect({ bootstrap: world.addresses }, ports, 'topic ids').producer(TIMEOUTS);
    this.#producer.on('error', () => {});
    history.listeners.push((partition, record) => {
      if (!decoded(record).startsWith('single') || !random.chance(this.#last.has(partition) ? 0.04 : 0.7)) return;
      const leader = world.members[(world.image.partition(partition.topicId, partition.partition)?.leader ?? 0) - 1];
      if (leader && world.network.breakConnections(machine, leader.machine.name) > 0) world.observed('response lost');
    });
  }

  /** A partition that is new gets the next record. */
  async writeSingles(): Promise<void> {
    const { ports, random } = this.#context;
    const written = new Set<LifePartition>();
    for (; this.#context.phase === 'writing'; await sleep(ports, random.between(0, 2 * WRITE_PAUSE_MS))) {
      const writable = this.#writable();
      if (writable.length === 0) continue;
      const target = writable.find((each) => !written.has(each)) ?? random.pick(writable);
      written.add(target);
      void this.write(target, 1 + random.integer(3));
    }
  }

  /** Resolves to whether all records were acknowledged. */
  async write(target: LifePartition, count: number): Promise<boolean> {
    const sends = Array.from({ length: count }, async () => {
      const record = this.#next('single', target);
      const number = this.#count;
      const { offset } = (await attempt(this.#producer.send(record))) ?? {};
      if (offset === undefined) return false;
      const partition = this.#context.history.acknowledged({ ...record, offset });
      if (partition === undefined) return true;
      const last = this.#last.get(partition) ?? { number: -1, offset: -1 };
      if (number > last.number !== offset > last.offset)
        fail(IN_ORDER, `${labelOf(partition)} has record ${number} at ${offset}, and ${last.number} at ${last.offset}`);
      this.#last.set(partition, { number, offset });
      return true;
    });
    return (await Promise.all(sends)).every(Boolean);
  }

  async writeTransactions(): Promise<void> {
    const { ports, random, cluster } = this.#context;
    let producer: Producer | undefined;
    for (; this.#context.phase === 'writing'; await sleep(ports, random.between(0, 2 * TRANSACTION_PAUSE_MS))) {
      if (this.#writable().length === 0) continue;
      producer ??= cluster.producer({ ...TIMEOUTS, transactionalId: 'ticket writer', transactionTimeoutMs: 10_000 });
      if ((await this.#transact(producer))?.error !== 'PRODUCER_FENCED') continue;
      await attempt(producer.close({ timeoutMs: 0 }));
      producer = undefined;
    }
  }

  /** Sends two or three batches, one after the other. Returns the SDK's error, if there is one. */
  async #transact(producer: Producer): Promise<MoldauError | undefined> {
    const { random, history } = this.#context;
    const values: string[] = [];
    const written: SeenRecord[] = [];
    let hasReturned = false;
    try {
      await producer.transaction(async (transaction) => {
        for (let left = 2 + random.integer(2); left > 0 && this.#writable().length > 0; left--) {
          const record = this.#next('transacted', random.pick(this.#writable()));
          values.push(record.value);
          written.push({ ...record, offset: (await transaction.send(record)).offset });
          const { hold } = this.#context;
          if (record.topic === LIVING_TOPIC && hold?.waiting.add('writer')) await hold.released;
        }
        if (random.chance(0.5)) throw new ApplicationAbort('after its sends');
        hasReturned = true;
      });
    } catch (error) {
      if (!(error instanceof MoldauError || error instanceof ApplicationAbort)) throw error;
      const failure = error instanceof MoldauError ? error : undefined;
      if (!hasReturned || !UNDECIDED.includes(failure!.error)) for (const value of values) history.aborted(value);
      return failure;
    }
    for (const record of written) if (record.offset >= 0) history.acknowledged(record);
    return undefined;
  }

  #writable(): LifePartition[] {
    const { history, world } = this.#context;
    return history.partitionsOf(...LIFE_TOPICS).filter(({ topicId }) => !readOnlyReason(world.image, topicId));
  }

  /** Keys repeat only until the topic is tiered, so that compaction excuses no later loss. */
  #next(kind: string, { topic, topicId, partition }: LifePartition): Omit<SeenRecord, 'offset'> & { key: string } {
    const { world, random } = this.#context;
    const value = `${kind} ${++this.#count}`;
    const repeats = !world.image.remote.topics.has(topicId) && random.chance(0.6);
    return { topic, partition, key: repeats ? `key ${random.integer(KEYS)}` : value, value };
  }
}
