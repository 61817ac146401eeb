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
import { GuardedActor } from '../guarded-actor.ts';
import { ManualTimers } from './manual-timers.ts';
import { type Entry, encodeEntry, TransactionLog } from './transaction-log.ts';
import type { CoordinatorRequest, Marker, Message, Produced, ResponseMessage } from './transaction-messages.ts';

const NO_SETTINGS = new ClusterImage();

export interface PartitionStart {
  readonly partition: 0 | 1;
  readonly leaderEpoch: number;
  readonly entries: readonly Entry[];
  /** The coordinator that this broker believes to be current. */
  readonly coordinator: number;
}

/** `silence` means that requests to the coordinator get no response. */
export type PartitionEvent =
  Produced | ResponseMessage | Marker | { readonly kind: 'coordinator'; readonly index: number } | 'silence' | 'timers';

export interface PartitionView extends PartitionStart {
  /**
   * The produce requests that await verification. `inFlight` lists the requests to the coordinator, each with whether a
   * marker has arrived since it was sent.
   */
  readonly waiting: readonly Produced[];
  readonly inFlight: readonly (readonly [number: number, isOvertaken: boolean])[];
  readonly retries: number;
  readonly lastNumber: number;
  /** The last successful verification, with `!` appended if a marker has arrived since. */
  readonly joined: string;
  /** For each coordinator, the number of the newest stream on which one of its markers has arrived. */
  readonly streams: readonly number[];
  readonly broken: string | undefined;
}

const HERE = 1 as NodeId;
/** Request numbers wrap around at this value, which exceeds the number of requests that can be delayed at once. */
const NUMBERS = 64;
const configuration = defaultConfiguration();

/** A broker that leads one partition, with the production TransactionVerifier, Partition and producer state. */
export class PartitionActor
  extends GuardedActor<PartitionEvent, Message>
  implements Actor<PartitionEvent, Message, PartitionView>
{
  readonly #start: PartitionStart;
  readonly #log: TransactionLog;
  readonly #partition: Partition;
  readonly #verifier: TransactionVerifier;
  readonly #markers: MarkerWriter;
  readonly #timers = new ManualTimers();
  #coordinator: number;
  readonly #waiting: Produced[] = [];
  readonly #inFlight = new Map<number, { isOvertaken: boolean; readonly done: (error: ErrorCode) => void }>();
  #lastNumber: number;
  #joined = '';
  readonly #streams: number[] = [];

  constructor(start: PartitionStart) {
    super();
    const { partition, leaderEpoch, entries, coordinator } = start;
    this.#start = start;
    this.#coordinator = coordinator;
    // Responses meant for the previous leader must not match this leader's request numbers.
    this.#lastNumber = (leaderEpoch * NUMBERS) / 2;
    this.#log = new TransactionLog(entries);
    this.#partition = new Partition(this.#log.asReplicaLog, {
      nodeId: HERE,
      brokerEpoch: 1 as BrokerEpoch,
      lagMaxMs: 1000,
      rejectedBatches: new RejectedBatches(this.#timers, () => 0, 0),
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
    this.#verifier = new TransactionVerifier({
      image: NO_SETTINGS,
      configuration,
      clock: this.#timers,
      timers: this.#timers,
      join: ({ producerId, producerEpoch, version }, _, done) => {
        const type = version === 1 ? 'verifyPartitions' : 'addPartitions';
        this.#sendRequest({ type, producerId, producerEpoch, partitions: [partition], version }, done);
      },
    });
    this.#markers = new MarkerWriter({
      replicas: { partition: () => this.#partition },
      groups: { transactionEnded: () => {} },
      verifier: this.#verifier,
      clock: this.#timers,
    });
  }

  start(): readonly Message[] {
    return [];
  }

  view(): PartitionView {
    return {
      ...this.#start,
      entries: [...this.#log.entries],
      coordinator: this.#coordinator,
      waiting: [...this.#waiting],
      inFlight: Array.from(this.#inFlight, ([number, { isOvertaken }]) => [number, isOvertaken] as const),
      retries: this.#timers.waiting,
      lastNumber: this.#lastNumber,
      joined: this.#joined,
      streams: [...this.#streams],
      broken: this.broken,
    };
  }

  protected take(event: PartitionEvent): void {
    if (event === 'timers') this.#timers.fire();
    else if (event === 'silence') {
      const inFlight = [...this.#inFlight.values()];
      this.#inFlight.clear();
      for (const { done } of inFlight) done(Errors.COORDINATOR_NOT_AVAILABLE);
    } else if (event.kind === 'coordinator') this.#coordinator = event.index;
    else if (event.kind === 'response') {
      const inFlight = this.#inFlight.get(event.number);
      this.#inFlight.delete(event.number);
      inFlight?.done(event.errorCode);
    } else if (event.kind === 'marker') this.#end(event);
    else this.#produce(event);
  }

  #sendRequest(request: CoordinatorRequest, done: (error: ErrorCode) => void): void {
    const number = (this.#lastNumber + 1) % NUMBERS;
    this.#lastNumber = number;
    this.#inFlight.set(number, { isOvertaken: false, done });
    this.outputs.push({ kind: 'request', from: this.#start.partition, to: this.#coordinator, number, request });
  }

  #produce(produced: Produced): void {
    const { producerId, producerEpoch, sequence, transaction, version, from: to, number } = produced;
    this.#waiting.push(produced);
    const respond = (errorCode: ErrorCode) =>
      this.outputs.push({ kind: 'response', to, number, errorCode, producerId: NO_PRODUCER, producerEpoch: -1 });
    this.#verifier.verify({ transactionalId: 'id', producerId, producerEpoch, version }, [this.#partition], (error) => {
      this.#waiting.splice(this.#waiting.indexOf(produced), 1);
      if (error !== Errors.NONE) return void respond(error);
      this.#joined = `${producerId} ${producerEpoch} ${version}`;
      const entry = { producerId, producerEpoch, sequence, transaction };
      this.#log.next = entry;
      const waiter = { isCompleted: false, settled: (_slot: number, outcome: ErrorCode) => void respond(outcome) };
      const batch = encodeEntry(entry, 0 as Offset);
      const append = this.#partition.append(batch, -1, this.#timers.wall(), waiter, 0, version);
      if (append.error !== Errors.NONE) respond(append.error);
      this.#partition.logAdvanced(0 as Instant);
    });
  }

  /** Writes a marker, unless its coordinator has since used a newer stream. */
  #end(message: Marker): void {
    const { from, stream, leaderEpoch, marker } = message;
    if (stream < (this.#streams[from] ?? 0)) return;
    for (let index = this.#streams.length; index <= from; index++) this.#streams[index] = 0;
    this.#streams[from] = stream;
    for (const inFlight of this.#inFlight.values()) inFlight.isOvertaken = true;
    if (!this.#joined.endsWith('!')) this.#joined += '!';
    const { producerId, producerEpoch, committed, version, coordinatorEpoch } = marker;
    this.#log.next = { producerId, producerEpoch, end: committed ? 'commit' : 'abort', coordinatorEpoch };
    const index = {
      topicId: 'topic' as TopicId,
      partition: this.#start.partition,
      leaderEpoch: leaderEpoch as LeaderEpoch,
    };
    this.#markers.write({ ...marker, ...index, transactionVersion: version }, (errorCode) =>
      this.outputs.push({ kind: 'marked', to: from, marker: message, errorCode }),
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
