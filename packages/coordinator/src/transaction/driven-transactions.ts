import {
  type Configuration,
  defaultConfiguration,
  Errors,
  type Instant,
  type LeaderEpoch,
  NO_PRODUCER,
  type Offset,
  type ProducerId,
  type Timestamp,
} from '@moldau/core';
import { type TransactionRecord, transactionRecords } from '@moldau/kafka-protocol';
import type { Caller, Moment } from '../runtime/coordinator-shard.ts';
import type { ProducerIdentity } from './transaction.ts';
import type {
  MarkerRound,
  TransactionCallName,
  TransactionCalls,
  TransactionDecision,
  TransactionInput,
} from './transaction-calls.ts';
import { TransactionShard } from './transaction-shard.ts';

const START = 1_700_000_000_000;
const TIMEOUT_MS = 60_000;

/** For tests: a transaction coordinator whose every decision is committed at once, in virtual time. */
export class DrivenTransactions {
  readonly configuration: Configuration;
  readonly log: TransactionRecord[] = [];
  /** Not complete yet, the newest last. */
  readonly rounds: MarkerRound[] = [];
  shard: TransactionShard;
  now = 1_000 as Instant;
  /** Too few replicas are in sync: no record is taken. */
  refuses = false;
  /** No producer id is at hand. */
  lacksIds = false;
  #epoch = 0;
  #ids = 100;
  #callers = 0;
  readonly #answers = new Map<Caller, unknown>();

  constructor(configuration: Partial<Configuration> = {}) {
    this.configuration = defaultConfiguration(configuration);
    this.shard = this.#takeOver();
  }

  call<Name extends TransactionCallName>(
    type: Name,
    request: TransactionCalls[Name]['request'],
  ): TransactionCalls[Name]['response'] {
    const caller = this.#callers++ as Caller;
    const input = { type, request, caller } as unknown as TransactionInput;
    this.#answers.set(caller, { errorCode: Errors.COORDINATOR_NOT_AVAILABLE });
    this.#perform(this.shard.decide(input, this.#moment));
    return this.#answers.get(caller) as TransactionCalls[Name]['response'];
  }

  /** `producer`: as it believes to be. */
  init(transactionalId: string, producer: ProducerIdentity = { producerId: NO_PRODUCER, producerEpoch: -1 }) {
    return this.call('initProducerId', { transactionalId, timeoutMs: TIMEOUT_MS, ...producer });
  }

  add(transactionalId: string, producer: ProducerIdentity, version: 1 | 2 = 2, topic = 'topic'): number {
    const partitions = [{ topic, partitionIds: [0] }];
    return this.call('addPartitions', { transactionalId, ...identity(producer), partitions, version }).errorCode;
  }

  end(transactionalId: string, producer: ProducerIdentity, committed: boolean, version: 1 | 2 = 2) {
    return this.call('endTransaction', { transactionalId, ...identity(producer), committed, version });
  }

  /** All partitions have acknowledged the oldest markers. */
  complete(): MarkerRound {
    const round = this.rounds.shift()!;
    this.call('completeTransaction', round);
    return round;
  }

  state(transactionalId: string): string {
    return this.call('describeTransaction', { transactionalId }).transactionState;
  }

  pass(ms: number): void {
    const end = (this.now + ms) as Instant;
    for (let next = this.shard.nextDeadline(); next !== undefined && next <= end; next = this.shard.nextDeadline()) {
      this.now = Math.max(next, this.now) as Instant;
      this.#perform(this.shard.tick(this.#moment));
    }
    this.now = end;
  }

  /** Another broker takes over: it knows what the log says. */
  failOver(): void {
    this.rounds.length = 0;
    this.shard = this.#takeOver();
  }

  #takeOver(): TransactionShard {
    const shard = new TransactionShard({
      configuration: this.configuration,
      coordinatorEpoch: ++this.#epoch as LeaderEpoch,
      newProducerId: () => (this.lacksIds ? undefined : (this.#ids++ as ProducerId)),
      writeMarkers: (round) => this.rounds.push(round),
    });
    for (const [offset, record] of this.log.entries()) {
      const { key, value } = transactionRecords.encode(record);
      const reread = transactionRecords.decode(key, value)!;
      shard.replay({ type: 'record', record: reread, offset: offset as Offset, producerId: NO_PRODUCER });
    }
    shard.lead(this.#moment);
    return shard;
  }

  get #moment(): Moment {
    const wall = (START + this.now) as Timestamp;
    return { now: this.now, wall, retentionTime: wall };
  }

  #perform({ records, whenCommitted }: TransactionDecision): void {
    if (records.length > 0 && this.refuses) return;
    for (const record of records) {
      const offset = this.log.push(record) as Offset;
      this.shard.replay({ type: 'record', record, offset, producerId: NO_PRODUCER });
    }
    for (const effect of whenCommitted)
      if (effect.type === 'response') this.#answers.set(effect.caller, effect.reply);
      else if (effect.type === 'work') effect.begin();
  }
}

function identity({ producerId, producerEpoch }: ProducerIdentity): ProducerIdentity {
  return { producerId, producerEpoch };
}
