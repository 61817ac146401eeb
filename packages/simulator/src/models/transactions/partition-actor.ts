import { MarkerWriter, TransactionVerifier } from '@moldau/broker';
import {
  type BrokerEpoch,
  defaultConfiguration,
  type ErrorCode,
  Errors,
  type Instant,
  type LeaderEpoch,
  NO_PRODUCER,
  type NodeId,
  type Offset,
  type TopicId,
} from '@moldau/core';
import { ClusterImage, type PartitionRegistration } from '@moldau/metadata';
import { Partition, RejectedBatches } from '@moldau/replication';
import type { Actor } from '../actor-states.ts';
import { LateTimers } from './late-timers.ts';
import { type Entry, encodeEntry, TransactionLog } from './transaction-log.ts';
import type { Answered, Marker, Message, Produced, Question } from './transaction-messages.ts';

const NO_SETTINGS = new ClusterImage();

export interface PartitionStart {
  readonly partition: 0 | 1;
  readonly leaderEpoch: number;
  readonly entries: readonly Entry[];
  /** Whom the broker takes for the coordinator. */
  readonly coordinator: number;
}

/** `silence`: answers of the coordinator do not come. */
export type PartitionEvent =
  | Produced
  | Answered
  | Marker
  | { readonly kind: 'coordinator'; readonly place: number }
  | 'silence'
  | 'timers';

export interface PartitionView extends PartitionStart {
  /** Requests that wait at the gate, and questions to the coordinator with whether a marker came since. */
  readonly waiting: readonly Produced[];
  readonly asked: readonly (readonly [number: number, isOvertaken: boolean])[];
  readonly retries: number;
  readonly lastNumber: number;
  /** What the gate was told last, with whether a marker came since. */
  readonly joined: string;
  /** The newest stream of each coordinator. */
  readonly streams: readonly number[];
  readonly broken: string | undefined;
}

const HERE = 1 as NodeId;
/** More than questions can be late at once. */
const NUMBERS = 64;
const configuration = defaultConfiguration();

/** A broker that leads one partition: the shipped gate, partition and memory of producers. */
export class PartitionActor implements Actor<PartitionEvent, Message, PartitionView> {
  readonly #start: PartitionStart;
  readonly #log: TransactionLog;
  readonly #partition: Partition;
  readonly #gate: TransactionVerifier;
  readonly #markers: MarkerWriter;
  readonly #timers = new LateTimers();
  #coordinator: number;
  readonly #waiting: Produced[] = [];
  readonly #asked = new Map<number, { isOvertaken: boolean; readonly done: (error: ErrorCode) => void }>();
  #lastNumber: number;
  #joined = '';
  readonly #streams: number[] = [];
  #outputs: Message[] = [];
  #broken: string | undefined;

  constructor(start: PartitionStart) {
    const { partition, leaderEpoch, entries, coordinator } = start;
    this.#start = start;
    this.#coordinator = coordinator;
    // Answers to the leader before are none of this one.
    this.#lastNumber = (leaderEpoch * NUMBERS) / 2;
    this.#log = new TransactionLog(entries);
    this.#partition = new Partition(this.#log.asReplicaLog, {
      nodeId: HERE,
      brokerEpoch: 1 as BrokerEpoch,
      lagMaxMs: 1000,
      rejectedBatches: new RejectedBatches(this.#timers, 0),
      peers: {
        eligible: () => true,
        epochOf: () => 1 as BrokerEpoch,
        lastContact: () => 0 as Instant,
        takesGaps: () => true,
      },
      preferredReadReplica: () => undefined,
      scheduleIsrProposal: () => {},
      onLeadershipChange: () => {},
    });
    this.#partition.lead(registration(partition, leaderEpoch), 1, 0 as Instant);
    this.#gate = new TransactionVerifier({
      image: NO_SETTINGS,
      configuration,
      clock: this.#timers,
      timers: this.#timers,
      join: ({ producerId, producerEpoch, version }, _, done) => {
        const type = version === 1 ? 'verifyPartitions' : 'addPartitions';
        this.#ask({ type, producerId, producerEpoch, partitions: [partition], version }, done);
      },
    });
    this.#markers = new MarkerWriter({
      replicas: { partition: () => this.#partition },
      groups: { transactionEnded: () => {} },
      verifier: this.#gate,
      clock: this.#timers,
    });
  }

  start(): readonly Message[] {
    return [];
  }

  handle(event: PartitionEvent): readonly Message[] {
    this.#outputs = [];
    try {
      this.#take(event);
    } catch (error) {
      this.#broken = (error as Error).message;
    }
    return this.#outputs;
  }

  view(): PartitionView {
    return {
      ...this.#start,
      entries: [...this.#log.entries],
      coordinator: this.#coordinator,
      waiting: [...this.#waiting],
      asked: Array.from(this.#asked, ([number, { isOvertaken }]) => [number, isOvertaken] as const),
      retries: this.#timers.waiting,
      lastNumber: this.#lastNumber,
      joined: this.#joined,
      streams: [...this.#streams],
      broken: this.#broken,
    };
  }

  #take(event: PartitionEvent): void {
    if (event === 'timers') this.#timers.ring();
    else if (event === 'silence') {
      const asked = [...this.#asked.values()];
      this.#asked.clear();
      for (const { done } of asked) done(Errors.COORDINATOR_NOT_AVAILABLE);
    } else if (event.kind === 'coordinator') this.#coordinator = event.place;
    else if (event.kind === 'answered') {
      const asked = this.#asked.get(event.number);
      this.#asked.delete(event.number);
      asked?.done(event.errorCode);
    } else if (event.kind === 'marker') this.#end(event);
    else this.#produce(event);
  }

  #ask(question: Question, done: (error: ErrorCode) => void): void {
    const number = (this.#lastNumber + 1) % NUMBERS;
    this.#lastNumber = number;
    this.#asked.set(number, { isOvertaken: false, done });
    this.#outputs.push({ kind: 'asked', from: this.#start.partition, to: this.#coordinator, number, question });
  }

  #produce(produced: Produced): void {
    const { producerId, producerEpoch, sequence, transaction, version, from: to, number } = produced;
    this.#waiting.push(produced);
    const answer = (errorCode: ErrorCode) =>
      this.#outputs.push({ kind: 'answered', to, number, errorCode, producerId: NO_PRODUCER, producerEpoch: -1 });
    this.#gate.verify({ transactionalId: 'id', producerId, producerEpoch, version }, [this.#partition], (error) => {
      this.#waiting.splice(this.#waiting.indexOf(produced), 1);
      if (error !== Errors.NONE) return void answer(error);
      this.#joined = `${producerId} ${producerEpoch} ${version}`;
      const entry = { producerId, producerEpoch, sequence, transaction };
      this.#log.next = entry;
      const waiter = { isCompleted: false, settled: (_slot: number, outcome: ErrorCode) => void answer(outcome) };
      const batch = encodeEntry(entry, 0 as Offset);
      const append = this.#partition.append(batch, -1, this.#timers.wall(), waiter, 0, version);
      if (append.error !== Errors.NONE) answer(append.error);
      this.#partition.logAdvanced(0 as Instant);
    });
  }

  /** Former streams of a coordinator are shut out. */
  #end(message: Marker): void {
    const { from, stream, leaderEpoch, marker } = message;
    if (stream < (this.#streams[from] ?? 0)) return;
    for (let place = this.#streams.length; place <= from; place++) this.#streams[place] = 0;
    this.#streams[from] = stream;
    for (const asked of this.#asked.values()) asked.isOvertaken = true;
    if (!this.#joined.endsWith('!')) this.#joined += '!';
    const { producerId, producerEpoch, committed, version, coordinatorEpoch } = marker;
    this.#log.next = { producerId, producerEpoch, end: committed ? 'commit' : 'abort', coordinatorEpoch };
    const place = {
      topicId: 'topic' as TopicId,
      partition: this.#start.partition,
      leaderEpoch: leaderEpoch as LeaderEpoch,
    };
    this.#markers.write({ ...marker, ...place, transactionVersion: version }, (errorCode) =>
      this.#outputs.push({ kind: 'marked', to: from, marker: message, errorCode }),
    );
    this.#partition.logAdvanced(0 as Instant);
  }
}

function registration(partition: number, leaderEpoch: number): PartitionRegistration {
  const alone = { replicas: [HERE], isr: [HERE], leader: HERE };
  const others = { elr: [], lastKnownElr: [], inDoubt: [], adding: [], removing: [] };
  const epochs = { leaderEpoch, partitionEpoch: 0, leaderRecoveryState: 'recovered' };
  return { topicId: 'topic', partition, ...alone, ...others, ...epochs } as unknown as PartitionRegistration;
}
