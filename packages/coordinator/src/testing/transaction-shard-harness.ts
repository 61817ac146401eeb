import {
  type Configuration,
  defaultConfiguration,
  Errors,
  type Instant,
  instantAfter,
  type LeaderEpoch,
  NO_PRODUCER,
  type Offset,
  type ProducerId,
  type Timestamp,
} from '@moldau/core';
import { type TransactionRecord, transactionRecords } from '@moldau/kafka-protocol';
import type { Caller, Moment } from '../runtime/coordinator-shard.ts';
import type { ProducerIdentity } from '../transaction/transaction.ts';
import type {
  MarkerRound,
  TransactionCallName,
  TransactionCalls,
  TransactionDecision,
  TransactionInput,
} from '../transaction/transaction-calls.ts';
import { TransactionShard } from '../transaction/transaction-shard.ts';

const START = 1_700_000_000_000;
const TIMEOUT_MS = 60_000;

/** A transaction shard whose decisions commit at once, in virtual time. */
export class TransactionShardHarness {
  readonly configuration: Configuration;
  readonly log: TransactionRecord[] = [];
  /** Markers that are not acknowledged yet, oldest first. */
  readonly rounds: MarkerRound[] = [];
  shard: TransactionShard;
  now = 1_000 as Instant;
  /** Rejects all appends, as when too few replicas are in sync. */
  rejectsAppends = false;
  /** Simulates that no new producer id is available. */
  lacksIds = false;
  #epoch = 0;
  #ids = 100;
  #firstProducerId: number | undefined;
  #callers = 0;
  readonly #responses = new Map<Caller, unknown>();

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
    this.#responses.set(caller, { errorCode: Errors.COORDINATOR_NOT_AVAILABLE });
    this.#perform(this.shard.decide(input, this.#moment));
    return this.#responses.get(caller) as TransactionCalls[Name]['response'];
  }

  /** `producer` is the id and epoch that the client sends. */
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

  /** Acknowledges the oldest markers on behalf of all their partitions. */
  complete(): MarkerRound {
    const round = this.rounds.shift()!;
    this.call('completeTransaction', round);
    return round;
  }

  state(transactionalId: string): string {
    return this.call('describeTransaction', { transactionalId }).transactionState;
  }

  advance(ms: number): void {
    const end = instantAfter(this.now, ms);
    for (let next = this.shard.nextDeadline(); next !== undefined && next <= end; next = this.shard.nextDeadline()) {
      this.now = Math.max(next, this.now) as Instant;
      this.#perform(this.shard.tick(this.#moment));
    }
    this.now = end;
  }

  /** Loads a new shard from the log. */
  failOver(): void {
    this.rounds.length = 0;
    this.shard = this.#takeOver();
  }

  /** Loads a new shard after a recovery of the quorum, from which on the producer ids begin at `firstProducerId`. */
  recover(firstProducerId: number): void {
    this.#ids = this.#firstProducerId = firstProducerId;
    this.failOver();
  }

  #takeOver(): TransactionShard {
    const shard = new TransactionShard({
      configuration: this.configuration,
      coordinatorEpoch: ++this.#epoch as LeaderEpoch,
      newProducerId: () => (this.lacksIds ? undefined : (this.#ids++ as ProducerId)),
      firstProducerId: this.#firstProducerId,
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
    if (records.length > 0 && this.rejectsAppends) return;
    for (const record of records) {
      const offset = this.log.push(record) as Offset;
      this.shard.replay({ type: 'record', record, offset, producerId: NO_PRODUCER });
    }
    for (const effect of whenCommitted)
      if (effect.type === 'response') this.#responses.set(effect.caller, effect.reply);
      else if (effect.type === 'work') effect.begin();
  }
}

function identity({ producerId, producerEpoch }: ProducerIdentity): ProducerIdentity {
  return { producerId, producerEpoch };
}
