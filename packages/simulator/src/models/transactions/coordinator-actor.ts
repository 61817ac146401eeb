import { MarkerSender } from '@moldau/broker';
import {
  type Caller,
  type Moment,
  type TransactionCalls,
  type TransactionInput,
  TransactionShard,
} from '@moldau/coordinator';
import {
  defaultConfiguration,
  type ErrorCode,
  Errors,
  type Instant,
  type LeaderEpoch,
  NO_PRODUCER,
  type NodeId,
  type Offset,
  type ProducerId,
  silentLogger,
  type Timestamp,
} from '@moldau/core';
import { type TransactionRecord, transactionRecords } from '@moldau/kafka-protocol';
import type { Actor } from '../actor-states.ts';
import { GuardedActor } from '../guarded-actor.ts';
import { ManualTimers } from './manual-timers.ts';
import type {
  CoordinatorRequest,
  Marked,
  Marker,
  Message,
  RequestMessage,
  ResponseMessage,
} from './transaction-messages.ts';

export type Known = TransactionRecord['value'];

export interface CoordinatorStart {
  /** The position in the sequence of coordinators, which is also the coordinator epoch. */
  readonly index: number;
  /** The transaction state in the log when the coordinator starts. */
  readonly known: Known;
  /** The leader epochs of both partitions. */
  readonly leaderEpochs: readonly number[];
}

/**
 * `deposed`: another coordinator has taken over, but this one does not know yet. `over`: it learns of the takeover.
 * `silence`: its markers get no response, so its streams break. `timeout`: the open transaction times out.
 */
export type CoordinatorEvent =
  | RequestMessage
  | Marked
  | { readonly kind: 'moved'; readonly leaderEpochs: readonly number[] }
  | 'deposed'
  | 'over'
  | 'silence'
  | 'timers'
  | 'timeout';

export interface CoordinatorView {
  readonly index: number;
  readonly state: 'leads' | 'deposed' | 'over';
  readonly known: Known;
  readonly leaderEpochs: readonly number[];
  readonly stream: number;
  /** The markers that await a response (`pendingMarkers`), and those that must be sent again (`again`). */
  readonly pendingMarkers: readonly string[];
  readonly again: readonly string[];
  readonly broken: string | undefined;
}

export const ID = 'id';
const TOPIC = 'topic';
const HERE = 1 as NodeId;
const LATER = 1e9 as Instant;
const configuration = defaultConfiguration();

/** The production coordinator of one transactional id with its marker sender. Records are committed immediately. */
export class CoordinatorActor
  extends GuardedActor<CoordinatorEvent, Message>
  implements Actor<CoordinatorEvent, Message, CoordinatorView>
{
  readonly #start: CoordinatorStart;
  readonly #shard: TransactionShard;
  readonly #rounds: MarkerSender;
  readonly #timers = new ManualTimers();
  #leaderEpochs: readonly number[];
  #state: CoordinatorView['state'] = 'leads';
  #known: Known;
  #stream = 0;
  readonly #pending = new Map<string, { readonly name: string; onResponse(error?: ErrorCode): void }>();
  readonly #again = new Set<string>();

  constructor(start: CoordinatorStart) {
    super();
    this.#start = start;
    this.#known = start.known;
    this.#leaderEpochs = start.leaderEpochs;
    const { index } = start;
    const partitionsOf = () => this.#leaderEpochs.map((leaderEpoch) => ({ leader: HERE, leaderEpoch }));
    this.#rounds = new MarkerSender({
      stoppedParts: { track: () => ({ stopped() {}, resumed() {}, clear() {} }) as never },
      nodeId: HERE,
      brokerEpoch: () => 0,
      image: { topicNamed: () => ({ id: TOPIC, partitions: partitionsOf() }) } as never,
      // This writer may also call `onResponse` without an error code, which simulates a broken stream.
      writer: { write: (marker, onResponse) => this.#write(marker, onResponse as (error?: ErrorCode) => void) },
      transport: undefined as never,
      clock: this.#timers,
      timers: this.#timers,
      logger: silentLogger,
    });
    this.#shard = new TransactionShard({
      configuration,
      coordinatorEpoch: index as LeaderEpoch,
      newProducerId: () => (index + 1) as ProducerId,
      writeMarkers: (round) => this.#rounds.begin(round, () => this.#decide('completeTransaction', round)),
    });
  }

  start(): readonly Message[] {
    if (this.#known !== null)
      this.#replay(transactionRecords.make('TransactionLog', { transactionalId: ID }, this.#known));
    this.#shard.lead(moment(0 as Instant));
    return this.outputs;
  }

  view(): CoordinatorView {
    return {
      index: this.#start.index,
      state: this.#state,
      known: this.#known,
      leaderEpochs: this.#leaderEpochs,
      stream: this.#stream,
      pendingMarkers: [...this.#pending.keys()].sort(),
      again: [...this.#again].sort(),
      broken: this.broken,
    };
  }

  protected take(event: CoordinatorEvent): void {
    if (event === 'deposed') this.#state = 'deposed';
    else if (event === 'over') {
      this.#state = 'over';
      this.#rounds.close();
      this.#pending.clear();
      this.#again.clear();
    } else if (event === 'timers') this.#timers.fire();
    else if (event === 'timeout') this.#perform(this.#shard.tick(moment(LATER)), () => {});
    else if (event === 'silence') {
      this.#stream++;
      const waiting = [...this.#pending.values()];
      this.#pending.clear();
      for (const { name, onResponse } of waiting) this.#settle(name, undefined, onResponse);
    } else if (event.kind === 'moved') this.#leaderEpochs = event.leaderEpochs;
    else if (event.kind === 'marked') {
      const key = JSON.stringify(event.marker);
      const waiting = this.#pending.get(key);
      this.#pending.delete(key);
      if (waiting !== undefined) this.#settle(waiting.name, event.errorCode, waiting.onResponse);
    } else this.#handleRequest(event);
  }

  #handleRequest({ from: to, number, request: body }: RequestMessage): void {
    const respond = (reply: Partial<ResponseMessage> & Pick<ResponseMessage, 'errorCode'>) => {
      const { errorCode, producerId = NO_PRODUCER, producerEpoch = -1 } = reply;
      this.outputs.push({ kind: 'response', to, number, errorCode, producerId, producerEpoch });
    };
    if (this.#state === 'over') return respond({ errorCode: Errors.NOT_COORDINATOR });
    const { type, ...request } = requestOf(body);
    this.#decide(type, request as never, respond);
  }

  #decide<Name extends CoordinatorRequest['type'] | 'completeTransaction'>(
    type: Name,
    request: TransactionCalls[Name]['request'],
    respond: (reply: ResponseMessage) => void = () => {},
  ): void {
    const input = { type, request, caller: 0 as Caller } as unknown as TransactionInput;
    this.#perform(this.#shard.decide(input, moment(0 as Instant)), respond);
  }

  /**
   * Applies a decision. If the coordinator is deposed, responses that need a write or a leadership check become
   * NOT_COORDINATOR.
   */
  #perform(decision: ReturnType<TransactionShard['decide']>, respond: (reply: ResponseMessage) => void): void {
    const { records, whenCommitted } = decision;
    for (const record of records) this.#replay(record);
    const isLost = this.#state !== 'leads' && records.length > 0;
    for (const effect of whenCommitted)
      if (effect.type === 'response') {
        const isTrue = !isLost && (this.#state === 'leads' || effect.proven !== true);
        respond((isTrue ? effect.reply : { errorCode: Errors.NOT_COORDINATOR }) as ResponseMessage);
      } else if (effect.type === 'work' && !isLost) effect.begin();
  }

  /** Replays the record after encoding and decoding it, as another coordinator would read it. */
  #replay(written: TransactionRecord): void {
    const { key, value } = transactionRecords.encode(written);
    const record = transactionRecords.decode(key, value)!;
    this.#known = record.value;
    this.#shard.replay({ type: 'record', record, offset: 0 as Offset, producerId: NO_PRODUCER });
  }

  #write(
    {
      partition,
      leaderEpoch,
      ...marker
    }: Parameters<ConstructorParameters<typeof MarkerSender>[0]['writer']['write']>[0],
    onResponse: (error?: ErrorCode) => void,
  ): void {
    const { producerId, producerEpoch, committed, transactionVersion, coordinatorEpoch } = marker;
    const version = transactionVersion === 2 ? 2 : 1;
    const message: Marker = {
      kind: 'marker',
      from: this.#start.index,
      partition,
      leaderEpoch,
      stream: this.#stream,
      marker: { producerId, producerEpoch, committed, version, coordinatorEpoch: coordinatorEpoch as LeaderEpoch },
    };
    const name = `${partition} ${producerId} ${producerEpoch} ${committed}`;
    this.#again.delete(name);
    this.#pending.set(JSON.stringify(message), { name, onResponse });
    this.outputs.push(message);
  }

  #settle(name: string, error: ErrorCode | undefined, onResponse: (error?: ErrorCode) => void): void {
    if (error !== Errors.NONE) this.#again.add(name);
    onResponse(error);
  }
}

function requestOf(body: CoordinatorRequest) {
  if (body.type === 'initProducerId') return { ...body, transactionalId: ID, timeoutMs: 1000 };
  if (body.type === 'endTransaction') return { ...body, transactionalId: ID };
  return { ...body, transactionalId: ID, partitions: [{ topic: TOPIC, partitionIds: body.partitions }] };
}

function moment(now: Instant): Moment {
  return { now, wall: 0 as Timestamp, retentionTime: 0 as Timestamp };
}
