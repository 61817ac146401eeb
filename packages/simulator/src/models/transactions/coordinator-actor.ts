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
  type Logger,
  NO_PRODUCER,
  type NodeId,
  type Offset,
  type ProducerId,
  type Timestamp,
} from '@moldau/core';
import { type TransactionRecord, transactionRecords } from '@moldau/kafka-protocol';
import type { Actor } from '../actor-states.ts';
import { LateTimers } from './late-timers.ts';
import type { Answered, Asked, Marked, Marker, Message, Question } from './transaction-messages.ts';

export type Known = TransactionRecord['value'];

export interface CoordinatorStart {
  /** Among all that there were. */
  readonly place: number;
  /** What the log says when it begins. */
  readonly known: Known;
  /** Of both partitions. */
  readonly leaderEpochs: readonly number[];
}

/**
 * `deposed`: another one leads, and this one has not heard; `over`: now it has. `silence`: answers to markers do not come, so the
 * streams break. `patience`: an open transaction has been so for too long.
 */
export type CoordinatorEvent =
  | Asked
  | Marked
  | { readonly kind: 'moved'; readonly leaderEpochs: readonly number[] }
  | 'deposed'
  | 'over'
  | 'silence'
  | 'timers'
  | 'patience';

export interface CoordinatorView {
  readonly place: number;
  readonly state: 'leads' | 'deposed' | 'over';
  readonly known: Known;
  readonly leaderEpochs: readonly number[];
  readonly stream: number;
  /** Markers without an answer, and such as are to be sent again. */
  readonly unanswered: readonly string[];
  readonly again: readonly string[];
  readonly broken: string | undefined;
}

export const ID = 'id';
const TOPIC = 'topic';
const HERE = 1 as NodeId;
const LATER = 1e9 as Instant;
const configuration = defaultConfiguration();
export const QUIET: Logger = { debug() {}, info() {}, warn() {}, error() {}, child: () => QUIET };

/** The shipped coordinator of one transactional id, and what has its markers written. Decisions are committed at once. */
export class CoordinatorActor implements Actor<CoordinatorEvent, Message, CoordinatorView> {
  readonly #start: CoordinatorStart;
  readonly #shard: TransactionShard;
  readonly #rounds: MarkerSender;
  readonly #timers = new LateTimers();
  #leaderEpochs: readonly number[];
  #state: CoordinatorView['state'] = 'leads';
  #known: Known;
  #stream = 0;
  readonly #unanswered = new Map<string, { readonly name: string; answered(error?: ErrorCode): void }>();
  readonly #again = new Set<string>();
  #outputs: Message[] = [];
  #broken: string | undefined;

  constructor(start: CoordinatorStart) {
    this.#start = start;
    this.#known = start.known;
    this.#leaderEpochs = start.leaderEpochs;
    const { place } = start;
    const partitionsOf = () => this.#leaderEpochs.map((leaderEpoch) => ({ leader: HERE, leaderEpoch }));
    this.#rounds = new MarkerSender({
      nodeId: HERE,
      brokerEpoch: () => 0,
      image: { topicNamed: () => ({ id: TOPIC, partitions: partitionsOf() }) } as never,
      // A stream would also say that no answer will come.
      writer: { write: (marker, answered) => this.#write(marker, answered as (error?: ErrorCode) => void) },
      transport: undefined as never,
      clock: this.#timers,
      timers: this.#timers,
      logger: QUIET,
    });
    this.#shard = new TransactionShard({
      configuration,
      coordinatorEpoch: place as LeaderEpoch,
      newProducerId: () => (place + 1) as ProducerId,
      writeMarkers: (round) => this.#rounds.begin(round, () => this.#decide('completeTransaction', round)),
    });
  }

  start(): readonly Message[] {
    if (this.#known !== null)
      this.#replay(transactionRecords.make('TransactionLog', { transactionalId: ID }, this.#known));
    this.#shard.lead(moment(0 as Instant));
    return this.#outputs;
  }

  handle(event: CoordinatorEvent): readonly Message[] {
    this.#outputs = [];
    try {
      this.#take(event);
    } catch (error) {
      this.#broken = (error as Error).message;
    }
    return this.#outputs;
  }

  view(): CoordinatorView {
    return {
      place: this.#start.place,
      state: this.#state,
      known: this.#known,
      leaderEpochs: this.#leaderEpochs,
      stream: this.#stream,
      unanswered: [...this.#unanswered.keys()].sort(),
      again: [...this.#again].sort(),
      broken: this.#broken,
    };
  }

  #take(event: CoordinatorEvent): void {
    if (event === 'deposed') this.#state = 'deposed';
    else if (event === 'over') {
      this.#state = 'over';
      this.#rounds.close();
      this.#unanswered.clear();
      this.#again.clear();
    } else if (event === 'timers') this.#timers.ring();
    else if (event === 'patience') this.#perform(this.#shard.tick(moment(LATER)), () => {});
    else if (event === 'silence') {
      this.#stream++;
      const waiting = [...this.#unanswered.values()];
      this.#unanswered.clear();
      for (const { name, answered } of waiting) this.#settle(name, undefined, answered);
    } else if (event.kind === 'moved') this.#leaderEpochs = event.leaderEpochs;
    else if (event.kind === 'marked') {
      const key = JSON.stringify(event.marker);
      const waiting = this.#unanswered.get(key);
      this.#unanswered.delete(key);
      if (waiting !== undefined) this.#settle(waiting.name, event.errorCode, waiting.answered);
    } else this.#asked(event);
  }

  #asked({ from: to, number, question }: Asked): void {
    const answer = (reply: Partial<Answered> & Pick<Answered, 'errorCode'>) => {
      const { errorCode, producerId = NO_PRODUCER, producerEpoch = -1 } = reply;
      this.#outputs.push({ kind: 'answered', to, number, errorCode, producerId, producerEpoch });
    };
    if (this.#state === 'over') return answer({ errorCode: Errors.NOT_COORDINATOR });
    const { type, ...request } = requestOf(question);
    this.#decide(type, request as never, answer);
  }

  #decide<Name extends Question['type'] | 'completeTransaction'>(
    type: Name,
    request: TransactionCalls[Name]['request'],
    answer: (reply: Answered) => void = () => {},
  ): void {
    const input = { type, request, caller: 0 as Caller } as unknown as TransactionInput;
    this.#perform(this.#shard.decide(input, moment(0 as Instant)), answer);
  }

  /** Of a deposed coordinator nothing is committed any more, and it cannot prove anything. */
  #perform(decision: ReturnType<TransactionShard['decide']>, answer: (reply: Answered) => void): void {
    const { records, whenCommitted } = decision;
    for (const record of records) this.#replay(record);
    const isLost = this.#state !== 'leads' && records.length > 0;
    for (const effect of whenCommitted)
      if (effect.type === 'response') {
        const isTrue = !isLost && (this.#state === 'leads' || effect.proven !== true);
        answer((isTrue ? effect.reply : { errorCode: Errors.NOT_COORDINATOR }) as Answered);
      } else if (effect.type === 'work' && !isLost) effect.begin();
  }

  /** As another coordinator would read it. */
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
    answered: (error?: ErrorCode) => void,
  ): void {
    const { producerId, producerEpoch, committed, transactionVersion, coordinatorEpoch } = marker;
    const version = transactionVersion === 2 ? 2 : 1;
    const message: Marker = {
      kind: 'marker',
      from: this.#start.place,
      partition,
      leaderEpoch,
      stream: this.#stream,
      marker: { producerId, producerEpoch, committed, version, coordinatorEpoch: coordinatorEpoch as LeaderEpoch },
    };
    const name = `${partition} ${producerId} ${producerEpoch} ${committed}`;
    this.#again.delete(name);
    this.#unanswered.set(JSON.stringify(message), { name, answered });
    this.#outputs.push(message);
  }

  #settle(name: string, error: ErrorCode | undefined, answered: (error?: ErrorCode) => void): void {
    if (error !== Errors.NONE) this.#again.add(name);
    answered(error);
  }
}

function requestOf(question: Question) {
  if (question.type === 'initProducerId') return { ...question, transactionalId: ID, timeoutMs: 1000 };
  if (question.type === 'endTransaction') return { ...question, transactionalId: ID };
  return { ...question, transactionalId: ID, partitions: [{ topic: TOPIC, partitionIds: question.partitions }] };
}

function moment(now: Instant): Moment {
  return { now, wall: 0 as Timestamp, retentionTime: 0 as Timestamp };
}
